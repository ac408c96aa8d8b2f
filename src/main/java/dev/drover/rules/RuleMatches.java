package dev.drover.rules;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Says what a rule matches among some facts, or why it matches nothing.
 *
 * @param matches at most {@link RuleMatcher#MAX_MATCHES}
 * @param miss null if there is a match
 */
public record RuleMatches(List<Match> matches, @Nullable Miss miss) {
  /** The facts that satisfy some conditions, and the variables that these bind. */
  public record Match(List<Object> facts, Map<String, @Nullable Object> variables) {}

  /**
   * The first condition that is not true.
   *
   * @param condition its position, from 0
   * @param isNegated whether it fails because the closest facts exist
   * @param absentTypes the types in the condition of which there is no fact
   * @param before a match of the earlier conditions
   */
  public record Miss(
      int condition,
      boolean isNegated,
      List<String> absentTypes,
      Match before,
      List<Candidate> closest) {}

  /**
   * A fact that comes close to a condition.
   *
   * @param fact null for the result of an {@code accumulate}
   */
  public record Candidate(@Nullable Object fact, List<FailedTest> failedTests) {}

  /** A part of a condition that is false, with the values that it reads. */
  public record FailedTest(String text, Map<String, @Nullable Object> values) {}
}
