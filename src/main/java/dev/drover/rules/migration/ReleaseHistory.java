package dev.drover.rules.migration;

import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleResources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Knows the built-in rules of all releases, in order to tell a user's edits from the changes of
 * later releases.
 *
 * @param releases oldest first; the last one is this program
 * @param successors for each rule that is no longer built in, the rule that took over its work
 */
record ReleaseHistory(List<Release> releases, Map<String, String> successors) {
  /**
   * A table with tabs that {@code src/test/releases/fingerprint-rules} generates. Its columns are a
   * rule's name, its successor, and its fingerprints in each release.
   */
  private static final String RESOURCE = "migration/released-rules.tsv";

  private static final int FIRST_RELEASE_COLUMN = 2;

  /** Reads the earlier releases, and adds the current one. */
  static ReleaseHistory endingWith(List<RuleDescription> builtIn) {
    List<String[]> rows =
        RuleResources.read(RESOURCE).lines().map(line -> line.split("\t", -1)).toList();
    String[] header = rows.get(0);
    List<String[]> rules = rows.subList(1, rows.size());
    List<Release> releases = new ArrayList<>();
    for (int column = FIRST_RELEASE_COLUMN; column < header.length; column++) {
      Map<String, Set<String>> fingerprints = new HashMap<>();
      for (String[] rule : rules) {
        if (!rule[column].isEmpty()) {
          fingerprints.put(
              FormerRuleNames.currentName(rule[0]), Set.of(rule[column].split(",", -1)));
        }
      }
      releases.add(new Release(header[column], fingerprints));
    }
    releases.add(Release.current(builtIn));
    Map<String, String> successors = new HashMap<>();
    rules.stream()
        .filter(rule -> !rule[1].isEmpty())
        .forEach(rule -> successors.put(rule[0], FormerRuleNames.currentName(rule[1])));
    return new ReleaseHistory(List.copyOf(releases), successors);
  }

  /** Returns the release that a copy was made of: the oldest one that has most of its rules. */
  Release findOrigin(List<RuleDescription> copy) {
    Release origin = releases.get(0);
    long mostRules = 0;
    for (Release release : releases) {
      long rules = copy.stream().filter(release::contains).count();
      if (rules > mostRules) {
        origin = release;
        mostRules = rules;
      }
    }
    return origin;
  }

  /** Returns the last release before this one. */
  Release previous() {
    return releases.get(releases.size() - 2);
  }

  /** Returns a release, and those that followed it. */
  List<Release> since(Release first) {
    return releases.subList(releases.indexOf(first), releases.size());
  }

  /** Returns the name of the built-in rule that does the work of a rule today. */
  String successorOf(String currentName) {
    return successors.getOrDefault(currentName, currentName);
  }
}
