package dev.drover.rules.migration;

import dev.drover.format.PackagedText;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A built-in rule as one release has it. Only hashes of its text are packaged, because the text of
 * early releases has another licence.
 *
 * @param clauses the {@link RuleClause#hash} of each clause
 */
record RuleVersion(String release, Set<String> fingerprints, List<String> clauses) {
  /**
   * A table with tabs that {@code src/test/releases/fingerprint-rules} generates. Its columns are
   * the fingerprint of a released rule, and the hashes of its clauses.
   */
  private static final String RESOURCE = "/dev/drover/rules/migration/released-clauses.tsv";

  private static final Map<String, String> CLAUSES_BY_FINGERPRINT =
      PackagedText.readPairs(RuleVersion.class, RESOURCE);

  /** Returns the version of a built-in rule in a release; empty if that lacks the rule. */
  static Optional<RuleVersion> find(RuleDescription builtIn, Release release) {
    Set<String> fingerprints = release.fingerprints().getOrDefault(builtIn.name(), Set.of());
    Optional<List<String>> clauses =
        release.contains(builtIn)
            ? Optional.of(clausesOf(builtIn))
            : fingerprints.stream()
                .filter(CLAUSES_BY_FINGERPRINT::containsKey)
                .sorted()
                .findFirst()
                .map(CLAUSES_BY_FINGERPRINT::get)
                .map(row -> List.of(row.split(" ", -1)));
    return clauses.map(hashes -> new RuleVersion(release.version(), fingerprints, hashes));
  }

  static List<String> clausesOf(RuleDescription rule) {
    return RuleClause.split(rule).stream().map(RuleClause::hash).toList();
  }

  /** Counts the terms that only this version has, or only a rule. */
  int distanceTo(RuleDescription rule) {
    return termsOf(clauses).size() + termsOf(clausesOf(rule)).size() - 2 * countSharedTerms(rule);
  }

  /** Returns whether a rule has at least half of the terms of this version. */
  boolean resembles(RuleDescription rule) {
    return 2 * countSharedTerms(rule) >= termsOf(clauses).size();
  }

  private int countSharedTerms(RuleDescription rule) {
    List<String> unmatched = new ArrayList<>(termsOf(clauses));
    int all = unmatched.size();
    termsOf(clausesOf(rule)).forEach(unmatched::remove);
    return all - unmatched.size();
  }

  private static List<String> termsOf(List<String> clauses) {
    return clauses.stream().flatMap(RuleClause::termsOf).toList();
  }
}
