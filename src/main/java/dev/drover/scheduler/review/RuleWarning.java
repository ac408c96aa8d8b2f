package dev.drover.scheduler.review;

import org.jspecify.annotations.Nullable;

/**
 * Says that edited rules did not have the effect in a decision that their author expects.
 *
 * @param rule the name of the rule; null if a rule is missing
 * @param kind equal for those warnings about a rule that differ only in their example
 */
public record RuleWarning(@Nullable String rule, String kind, String text, String hint) {
  @Override
  public String toString() {
    return "%s%nhint: %s".formatted(text, hint);
  }
}
