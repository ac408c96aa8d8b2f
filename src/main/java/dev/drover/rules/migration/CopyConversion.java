package dev.drover.rules.migration;

import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.rules.migration.MigratedRules.ConvertedCopy;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.PolicyManifest.Change;
import dev.drover.rules.source.PolicyManifest.Entry;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StageNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Converts a whole copy of the built-in rules into a policy with the same edits.
 *
 * <p>A rule that is as in the copied release or a later one is dropped, an edited one replaces the
 * built-in rule, a deleted one is disabled, and an added one is kept. If several rules have become
 * one built-in rule, an edit of one of them keeps all of them.
 */
final class CopyConversion {
  private final ReleaseHistory history;
  private final Release origin;

  /** The rules of the copy as they are written, by the same rules with current names of facts. */
  private final Map<RuleDescription, RuleDescription> writtenRules = new LinkedHashMap<>();

  private final Set<RuleDescription> keptRules = new HashSet<>();
  private final List<Entry> entries = new ArrayList<>();
  private final List<String> changedSince = new ArrayList<>();

  /** The built-in rules of the reporting stages that the copy lacks, which have always run. */
  private final Set<String> suppliedRules;

  /**
   * Holds a converted copy.
   *
   * @param files the files of the policy by path, with its manifest, which may name retired rules
   */
  record Result(Map<String, String> files, ConvertedCopy copy) {}

  private CopyConversion(
      RuleFolder copy, ReleaseHistory history, Release origin, List<RuleDescription> builtIn) {
    this.history = history;
    this.origin = origin;
    List<String> stages = copy.stages();
    suppliedRules =
        builtIn.stream()
            .filter(rule -> StageNames.onlyReports(rule.stage()) && !stages.contains(rule.stage()))
            .map(RuleDescription::name)
            .collect(Collectors.toSet());
  }

  /** Converts a copy as it is written; empty if it is no copy of the rules of any release. */
  static Optional<Result> convert(RuleFolder copy, RuleFolder builtIn) {
    List<RuleDescription> builtInRules = RuleCatalogue.of(builtIn).rules();
    List<RuleDescription> written = RuleCatalogue.of(copy).rules();
    ReleaseHistory history = ReleaseHistory.endingWith(builtInRules);
    Release origin = history.findOrigin(written);
    if (!origin.isCopiedBy(written)) {
      return Optional.empty();
    }
    CopyConversion conversion = new CopyConversion(copy, history, origin, builtInRules);
    RuleFolder translated = conversion.translateEditedFiles(copy);
    List<RuleDescription> current = RuleCatalogue.of(translated).rules();
    for (int i = 0; i < written.size(); i++) {
      conversion.writtenRules.put(current.get(i), written.get(i));
    }
    List<String> added = conversion.compareWith(builtInRules);
    Map<String, String> files = KeptFiles.extract(translated, conversion.keptRules, builtIn);
    files.put(PolicyManifest.FILE_NAME, PolicyManifest.write(conversion.entries));
    return Optional.of(
        new Result(
            files,
            new ConvertedCopy(
                origin.version(), conversion.entries, added, conversion.changedSince)));
  }

  /** A rule in which the user has only replaced some former names does not count as edited. */
  private RuleFolder translateEditedFiles(RuleFolder copy) {
    FactRenamer renamer = new FactRenamer(FormerFactNames.all(), copy);
    Set<String> edited =
        RuleCatalogue.of(copy).rules().stream()
            .filter(rule -> !origin.contains(rule))
            .map(RuleDescription::file)
            .collect(Collectors.toSet());
    return new RuleFolder(
        copy.path(),
        copy.files().stream()
            .map(file -> edited.contains(file.name()) ? renamer.rename(file) : file)
            .toList());
  }

  /** Finds the rules to keep and the entries of the manifest, and returns the added rules. */
  private List<String> compareWith(List<RuleDescription> builtIn) {
    Map<String, List<RuleDescription>> bySuccessor = new LinkedHashMap<>();
    for (RuleDescription rule : writtenRules.keySet()) {
      bySuccessor
          .computeIfAbsent(
              history.successorOf(FormerRuleNames.currentName(rule)), name -> new ArrayList<>())
          .add(rule);
    }
    Map<String, List<String>> originalNames =
        origin.fingerprints().keySet().stream()
            .collect(Collectors.groupingBy(history::successorOf));
    for (RuleDescription rule : builtIn) {
      compare(
          rule.name(),
          !origin.contains(rule),
          bySuccessor.getOrDefault(rule.name(), List.of()),
          originalNames.getOrDefault(rule.name(), List.of()));
      bySuccessor.remove(rule.name());
    }
    for (String name : RetiredRules.names()) {
      compare(
          name,
          true,
          bySuccessor.getOrDefault(name, List.of()),
          originalNames.getOrDefault(name, List.of()));
      bySuccessor.remove(name);
    }
    List<RuleDescription> added = bySuccessor.values().stream().flatMap(List::stream).toList();
    keptRules.addAll(added);
    return added.stream().map(RuleDescription::name).toList();
  }

  /**
   * Compares one built-in or retired rule with the copy.
   *
   * @param hasChanged whether a release after the copied one has changed the rule
   * @param copied the rules that do its work in the copy
   * @param originalNames the rules that did its work in the release that was copied
   */
  private void compare(
      String name, boolean hasChanged, List<RuleDescription> copied, List<String> originalNames) {
    List<String> names = copied.stream().map(FormerRuleNames::currentName).toList();
    boolean isEdited =
        copied.stream()
            .anyMatch(rule -> history.since(origin).stream().noneMatch(each -> isIn(each, rule)));
    boolean isDeleted =
        !names.containsAll(originalNames) && copied.stream().allMatch(rule -> isIn(origin, rule));
    if ((!isEdited && !isDeleted) || (copied.isEmpty() && isSupplied(name))) {
      return;
    }
    keptRules.addAll(copied);
    Change change = names.contains(name) ? Change.REPLACE : Change.DISABLE;
    String reason = (copied.isEmpty() ? "deleted" : "edited") + " in a copy of " + origin.version();
    if (!copied.isEmpty() && hasChanged) {
      changedSince.add(name);
      reason += "; the built-in rule has changed since";
    }
    entries.add(new Entry(change, name, reason, TextPosition.START));
  }

  private boolean isSupplied(String name) {
    return suppliedRules.contains(name)
        || RetiredRules.ownSuccessorsOf(name).stream().anyMatch(suppliedRules::contains);
  }

  private boolean isIn(Release release, RuleDescription rule) {
    return release.contains(rule) || release.contains(writtenRules.getOrDefault(rule, rule));
  }
}
