package dev.drover.rules.source;

import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Recognizes the built-in rules of one release by their fingerprints.
 *
 * @param fingerprints those of each rule by its current name: one of the released text, and one of
 *     that text with the current names of facts
 */
public record Release(String version, Map<String, Set<String>> fingerprints) {
  private static final int FINGERPRINT_LENGTH = 10;
  private static final Pattern TOKEN =
      Pattern.compile(RuleSourceText.COMMENT_OR_QUOTED + "|[\\w$]+|\\S");

  /** Each rule of a copy is compared with every release, some of them several times. */
  private static final Map<RuleDescription, String> FINGERPRINTS_BY_RULE =
      Collections.synchronizedMap(new WeakHashMap<>());

  /** Describes the release that this program is. */
  static Release current(List<RuleDescription> builtIn) {
    return new Release(
        "this release",
        builtIn.stream()
            .collect(
                Collectors.toMap(
                    RuleDescription::name,
                    rule -> Set.of(fingerprint(rule)),
                    (one, other) -> one)));
  }

  /**
   * Computes a short hash of a rule's stage, conditions and conclusions. Its name, comments, white
   * space, the names of its variables and the spelling of its tasks do not count.
   */
  public static String fingerprint(RuleDescription rule) {
    return FINGERPRINTS_BY_RULE.computeIfAbsent(rule, Release::computeFingerprint);
  }

  private static String computeFingerprint(RuleDescription rule) {
    Map<String, String> variables = new HashMap<>();
    String code =
        RuleSourceText.tokens(TaskConstants.inline(rule.text()), TOKEN)
            .skip(2) // the keyword and the name
            .map(
                token ->
                    token.startsWith("$")
                        ? variables.computeIfAbsent(token, unused -> "$" + variables.size())
                        : token)
            .collect(Collectors.joining(" "));
    return RuleFolder.hash(rule.stage() + " " + code, List.of()).substring(0, FINGERPRINT_LENGTH);
  }

  /** Returns whether this release has a rule as it is written. */
  public boolean contains(RuleDescription rule) {
    return fingerprints.getOrDefault(rule.currentName(), Set.of()).contains(fingerprint(rule));
  }
}
