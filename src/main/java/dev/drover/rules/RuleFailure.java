package dev.drover.rules;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.drools.core.common.ReteEvaluator;
import org.drools.core.phreak.RuleAgendaItem;
import org.jspecify.annotations.Nullable;
import org.kie.api.runtime.KieSession;
import org.kie.api.runtime.rule.ConsequenceException;
import org.kie.api.runtime.rule.Match;

/**
 * Describes an error of Java or Drools that ended a decision while rules ran.
 *
 * @param rule the name of the rule; empty if it is unknown
 * @param found the condition that failed, or the error of a conclusion
 * @param expected what the rule should do instead
 */
record RuleFailure(String rule, String found, String expected) {
  /** The message of Drools about a condition, with the names of its rules. */
  private static final Pattern CONDITION_ERROR =
      Pattern.compile("(?s)Error evaluating constraint '(.*)' in \\[Rule \"([^\"]+)\"");

  /** What {@code ConditionRewriter} puts around a condition of an accumulate. */
  private static final Pattern RESULT_GUARD =
      Pattern.compile("(?s)^(?:(\\S+) == \\1 && )+\\((.*)\\)$");

  private static final String LESS_MEMORY =
      "rules that need less memory; a rule that joins facts without a field in common needs most";

  /**
   * Finds the rule that caused an error.
   *
   * @param lastMatch the match that fired last; null if none did
   */
  static RuleFailure of(Throwable failure, KieSession session, @Nullable Match lastMatch) {
    if (failure instanceof OutOfMemoryError) {
      return new RuleFailure(
          currentRule(failure, session, lastMatch), describe(failure), LESS_MEMORY);
    }
    for (Throwable error = failure; error != null; error = error.getCause()) {
      if (error instanceof ConsequenceException conclusion) {
        Match match = conclusion.getMatch();
        return new RuleFailure(
            match.getRule().getName(),
            describe(failure) + " for " + match.getObjects(),
            "a conclusion without an error");
      }
      Matcher condition = CONDITION_ERROR.matcher(String.valueOf(error.getMessage()));
      if (condition.find()) {
        return new RuleFailure(
            condition.group(2),
            RESULT_GUARD.matcher(condition.group(1)).replaceFirst("$2"),
            "a condition without an error, but it threw `" + describe(failure) + "`");
      }
    }
    return new RuleFailure(
        currentRule(failure, session, lastMatch), describe(failure), "rules without an error");
  }

  /** Returns the rule whose conclusion failed, or whose conditions were being evaluated. */
  private static String currentRule(
      Throwable failure, KieSession session, @Nullable Match lastMatch) {
    boolean hasFired =
        Stream.of(failure.getStackTrace())
            .anyMatch(frame -> frame.getMethodName().equals("fireActivation"));
    if (hasFired && lastMatch != null) {
      return lastMatch.getRule().getName();
    }
    return runningRule(session);
  }

  /** Returns the rule whose conditions a session is evaluating; empty if it is unknown. */
  static String runningRule(KieSession session) {
    RuleAgendaItem next = ((ReteEvaluator) session).getActivationsManager().peekNextRule();
    return next == null ? "" : next.getRule().getName();
  }

  /** Describes the first cause of an error, without what Drools wraps around it. */
  private static String describe(Throwable failure) {
    Throwable error = failure;
    while (error.getCause() != null) {
      error = error.getCause();
    }
    String type = error.getClass().getSimpleName();
    return error.getMessage() == null ? type : type + ": " + error.getMessage();
  }
}
