package dev.drover.rules.migration;

import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFingerprint;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Recognizes the built-in rules of one release by their fingerprints.
 *
 * @param fingerprints those of each rule by its current name: one of the released text, and one of
 *     that text with the current names of facts
 */
record Release(String version, Map<String, Set<String>> fingerprints) {
  /** Describes the release that this program is. */
  static Release current(List<RuleDescription> builtIn) {
    return new Release(
        "this release",
        builtIn.stream()
            .collect(
                Collectors.toMap(
                    RuleDescription::name,
                    rule -> Set.of(RuleFingerprint.of(rule)),
                    (one, other) -> one)));
  }

  /** Returns whether this release has a rule as it is written. */
  boolean contains(RuleDescription rule) {
    return fingerprints
        .getOrDefault(FormerRuleNames.currentName(rule), Set.of())
        .contains(RuleFingerprint.of(rule));
  }

  /** Returns whether some rules have at least half of the names of this release. */
  boolean isCopiedBy(List<RuleDescription> rules) {
    long copied =
        rules.stream().map(FormerRuleNames::currentName).filter(fingerprints::containsKey).count();
    return 2 * copied >= fingerprints.size();
  }
}
