package dev.drover.rules.upgrade;

import dev.drover.format.Prose;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.rules.compiler.CurrentFactNames;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.PolicyManifest.Change;
import dev.drover.rules.source.PolicyManifest.Entry;
import dev.drover.rules.source.Release;
import dev.drover.rules.source.ReleaseHistory;
import dev.drover.rules.source.RetiredRules;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Converts a whole copy of the built-in rules into a policy with the same edits.
 *
 * <p>A rule that is as in any release is dropped, an edited one replaces the built-in rule, a
 * deleted one is disabled, and an added one is kept. If several rules have become one built-in
 * rule, an edit of one of them keeps all of them.
 */
public final class CopyConversion {
  private final ReleaseHistory history;
  private final Release origin;

  /** The rules of the copy as they are written, by the same rules with current names of facts. */
  private final Map<RuleDescription, RuleDescription> writtenRules = new LinkedHashMap<>();

  private final Set<RuleDescription> keptRules = new HashSet<>();
  private final List<Entry> entries = new ArrayList<>();
  private final List<String> changedSince = new ArrayList<>();

  /**
   * Holds a converted copy.
   *
   * @param origin the version that the copy was made of
   * @param files the files of the policy by path, with its manifest
   * @param added the names of the rules that the user wrote
   * @param changedSince the built-in rules that the user has edited, and a later release as well
   */
  public record Result(
      String origin,
      Map<String, String> files,
      List<Entry> entries,
      List<String> added,
      List<String> changedSince) {}

  private CopyConversion(RuleFolder copy, RuleFolder translated, List<RuleDescription> builtIn) {
    List<RuleDescription> written = RuleCatalogue.of(copy).rules();
    List<RuleDescription> current = RuleCatalogue.of(translated).rules();
    for (int i = 0; i < written.size(); i++) {
      writtenRules.put(current.get(i), written.get(i));
    }
    history = ReleaseHistory.endingWith(builtIn);
    origin = history.findOrigin(written);
  }

  /**
   * Converts a copy as it is written.
   *
   * @throws InvalidRulesException if it is no copy of the built-in rules of any release
   */
  public static Result convert(RuleFolder copy, RuleFolder builtIn) {
    List<RuleDescription> builtInRules = RuleCatalogue.of(builtIn).rules();
    RuleFolder translated = CurrentFactNames.applyTo(copy);
    CopyConversion conversion = new CopyConversion(copy, translated, builtInRules);
    conversion.requireCopy(copy);
    List<String> added = conversion.compareWith(builtInRules);
    Map<String, String> files = KeptFiles.extract(translated, conversion.keptRules, builtIn);
    files.put(PolicyManifest.FILE_NAME, PolicyManifest.write(conversion.entries));
    return new Result(
        conversion.origin.version(), files, conversion.entries, added, conversion.changedSince);
  }

  private void requireCopy(RuleFolder copy) {
    long copied =
        writtenRules.keySet().stream()
            .filter(rule -> origin.fingerprints().containsKey(rule.currentName()))
            .count();
    if (2 * copied < origin.fingerprints().size()) {
      String path = copy.path().toString();
      throw new InvalidRulesException(
          RuleProblem.of(
              path.isEmpty() ? "the cluster's rules" : path,
              new Prose(copied + " built-in rules"),
              "a copy with most of the built-in rules",
              "to add your own rules to the built-in ones, create an empty file `policy.yaml` in their directory"));
    }
  }

  /** Finds the rules to keep and the entries of the manifest, and returns the added rules. */
  private List<String> compareWith(List<RuleDescription> builtIn) {
    Map<String, List<RuleDescription>> bySuccessor = new LinkedHashMap<>();
    for (RuleDescription rule : writtenRules.keySet()) {
      bySuccessor
          .computeIfAbsent(history.successorOf(rule.currentName()), name -> new ArrayList<>())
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
    // The manifest names the retired rule, which members of earlier releases know, too.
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
    List<String> names = copied.stream().map(RuleDescription::currentName).toList();
    boolean isEdited =
        copied.stream()
            .anyMatch(rule -> history.releases().stream().noneMatch(each -> isIn(each, rule)));
    boolean isDeleted =
        !names.containsAll(originalNames) && copied.stream().allMatch(rule -> isIn(origin, rule));
    if (!isEdited && !isDeleted) {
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

  private boolean isIn(Release release, RuleDescription rule) {
    return release.contains(rule) || release.contains(writtenRules.getOrDefault(rule, rule));
  }
}
