package dev.drover.rules.source;

import dev.drover.format.Prose;
import dev.drover.format.ShellCommand;
import dev.drover.format.SpellingSuggestion;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.PolicyManifest.Change;
import dev.drover.rules.source.PolicyManifest.Entry;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Holds a user's own rules, and the manifest that says which built-in rules they do without.
 *
 * @param ownRules the files of the policy's directory; there may be none
 */
public record Policy(PolicyManifest manifest, RuleFolder ownRules) {
  /** Begins the names of a policy's files among the built-in ones, which may have the same path. */
  static final String FILE_PREFIX = "policy/";

  /** Ends the name of a stored rule if a later release has given its name to a built-in rule. */
  private static final String NAME_SUFFIX = " (policy)";

  /** A directory with more rules of the same names is a copy of the built-in rules. */
  private static final int MAX_REPORTED_CLASHES = 20;

  /**
   * Reads a directory if it has a manifest.
   *
   * @throws InvalidRulesException if a file in it cannot be read
   */
  public static Optional<Policy> read(Path folder) {
    return read(folder, Map.of());
  }

  /** Like {@link #read(Path)}, with the texts that an editor has not saved yet. */
  public static Optional<Policy> read(Path folder, Map<String, String> unsaved) {
    return PolicyManifest.read(folder.resolve(PolicyManifest.FILE_NAME))
        .map(manifest -> new Policy(manifest, RuleFolder.readFiles(folder).withTexts(unsaved)));
  }

  /** Returns whether a path is the directory of a policy. */
  public static boolean isAt(Path folder) {
    return PolicyManifest.read(folder.resolve(PolicyManifest.FILE_NAME)).isPresent();
  }

  /**
   * Returns the rules that decide: the policy's own, and the built-in ones that its manifest does
   * not name. Every rule keeps its line.
   *
   * @param problems receives the mistakes of the policy; the result is usable despite them
   */
  public RuleFolder extend(RuleFolder builtIn, Consumer<RuleProblem> problems) {
    manifest.problems().forEach(problems);
    RuleCatalogue known = RuleCatalogue.of(builtIn);
    Set<String> builtInNames =
        known.rules().stream().map(RuleDescription::name).collect(Collectors.toSet());
    List<RuleDescription> own = RuleCatalogue.of(ownRules).rules();
    Map<String, Change> changes = findChanges(known, own, problems);
    Set<String> activeNames = new HashSet<>(builtInNames);
    activeNames.removeAll(changes.keySet());
    reportClashes(own, builtInNames, changes, problems);

    List<RuleFile> files = new ArrayList<>();
    for (RuleFile file : builtIn.files()) {
      files.add(changes.isEmpty() ? file : RuleCatalogue.withoutRules(file, changes::containsKey));
    }
    for (RuleFile file : ownRules.files()) {
      String text =
          RuleCatalogue.withEditedRules(
                  file,
                  rule ->
                      activeNames.contains(rule.name())
                          ? rule.textWithName(rule.name() + NAME_SUFFIX)
                          : rule.text())
              .text();
      files.add(new RuleFile(file.stage(), FILE_PREFIX + file.name(), file.displayPath(), text));
    }
    files.sort(RuleFile.BY_STAGE);
    return new RuleFolder(ownRules.path(), List.copyOf(files));
  }

  /**
   * Returns a policy that has the same effect as this one, and none of the mistakes that another
   * release of the built-in rules can cause.
   */
  public Policy adaptTo(RuleFolder builtIn, Consumer<RuleProblem> warnings) {
    List<RuleProblem> problems = new ArrayList<>();
    RuleFolder merged = extend(builtIn, problems::add);
    if (problems.isEmpty()) {
      return this;
    }
    problems.forEach(warnings);
    RuleCatalogue known = RuleCatalogue.of(builtIn);
    List<Entry> entries =
        manifest.entries().stream().filter(entry -> !findRules(entry, known).isEmpty()).toList();
    List<RuleFile> files =
        merged.files().stream()
            .filter(file -> file.name().startsWith(FILE_PREFIX))
            .map(file ->
                RuleFile.of(
                    file.name().substring(FILE_PREFIX.length()), file.displayPath(), file.text()))
            .toList();
    return new Policy(
        PolicyManifest.parse(
            PolicyManifest.write(entries, manifest.guarded()), manifest.displayPath()),
        new RuleFolder(ownRules.path(), files));
  }

  /** Returns what the manifest does with each built-in rule, by the rule's name. */
  private Map<String, Change> findChanges(
      RuleCatalogue builtIn, List<RuleDescription> own, Consumer<RuleProblem> problems) {
    Set<String> ownNames = own.stream().map(RuleDescription::name).collect(Collectors.toSet());
    Map<String, Change> changes = new HashMap<>();
    for (Entry entry : manifest.entries()) {
      String name = entry.rule();
      List<String> names = findRules(entry, builtIn);
      if (names.isEmpty()) {
        problems.accept(
            manifest.problemAt(entry, "the name of a built-in rule", suggestName(name, builtIn)));
      } else if (names.stream().anyMatch(changes::containsKey)) {
        problems.accept(manifest.problemAt(entry, "each rule once", "remove one of its entries"));
      } else if (entry.change() == Change.REPLACE && !ownNames.contains(name)) {
        problems.accept(
            manifest.problemAt(
                entry,
                "a rule that the policy replaces by one of the same name",
                "copy the rule with `drover rules edit --rules %s %s`, or list the name under `disable`"
                    .formatted(ShellCommand.quote(folderName()), ShellCommand.quote(name))));
      } else {
        names.forEach(rule -> changes.put(rule, entry.change()));
      }
    }
    return changes;
  }

  /** Stored rules have no directory. */
  private String folderName() {
    String folder = ownRules.path().toString();
    return folder.isEmpty() ? "DIR" : folder;
  }

  /** Returns the built-in rules of an entry: one by its name, or all of a disabled check. */
  private static List<String> findRules(Entry entry, RuleCatalogue builtIn) {
    String name = entry.rule();
    return builtIn.rules().stream()
        .filter(rule ->
            rule.name().equals(name)
                || (entry.change() == Change.DISABLE && rule.checkIds().contains(name)))
        .map(RuleDescription::name)
        .toList();
  }

  private static String suggestName(String name, RuleCatalogue builtIn) {
    Set<String> builtInNames = new HashSet<>(builtIn.checkIds());
    if (builtInNames.contains(name)) {
      return "list the id of a check under `disable`, and give your own check a rule with another name";
    }
    builtIn.rules().forEach(rule -> builtInNames.add(rule.name()));
    List<String> longer = builtInNames.stream().filter(known -> known.contains(name)).toList();
    return (longer.size() == 1
            ? Optional.of(longer.get(0))
            : SpellingSuggestion.closest(name, builtInNames))
        .map(SpellingSuggestion::didYouMean)
        .orElse("run `drover rules` to list the built-in rules, or remove the entry");
  }

  /** Reports own rules that have the name of a built-in rule without replacing it. */
  private void reportClashes(
      List<RuleDescription> own,
      Set<String> builtInNames,
      Map<String, Change> changes,
      Consumer<RuleProblem> problems) {
    List<RuleDescription> clashes =
        own.stream()
            .filter(rule -> builtInNames.contains(rule.name()))
            .filter(rule -> changes.get(rule.name()) != Change.REPLACE)
            .toList();
    if (clashes.size() > MAX_REPORTED_CLASHES) {
      String folder = ownRules.path().toString();
      problems.accept(
          RuleProblem.of(
              folder,
              new Prose(clashes.size() + " rules with the names of built-in rules"),
              "only your own rules in a policy",
              "to convert a copy of the built-in rules, remove `%s` and run `drover policy upgrade %s`"
                  .formatted(PolicyManifest.FILE_NAME, ShellCommand.quote(folder))));
      return;
    }
    for (RuleDescription rule : clashes) {
      problems.accept(
          new RuleProblem(
              ownRules.displayPath(rule.file()),
              rule.line(),
              0,
              null,
              rule.name(),
              "a name that no built-in rule has",
              "to replace the built-in rule, list its name under `replace` in `%s`; otherwise rename your rule"
                  .formatted(PolicyManifest.FILE_NAME)));
    }
  }
}
