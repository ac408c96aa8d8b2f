package dev.drover.cli.common;

import dev.drover.format.PrintableText;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.scheduler.Scheduler;
import dev.drover.scheduler.review.DecisionFacts;
import dev.drover.scheduler.review.DecisionReviewer;
import dev.drover.scheduler.review.RuleWarning;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects the warnings about what a user's rules do in the decisions of a command. Thread-safe.
 */
public final class ObservedRules {
  private static final Comparator<RuleWarning> BY_TEXT = Comparator.comparing(RuleWarning::text);

  /** One example for each rule and kind, which does not depend on the order of the decisions. */
  private final Map<List<String>, RuleWarning> warnings = new ConcurrentHashMap<>();

  /** The rules of which a conclusion has lasted until the end of a decision. */
  private final Set<String> concludingRules = ConcurrentHashMap.newKeySet();

  /** Returns a scheduler whose decisions are observed, unless its rules are the built-in ones. */
  public Scheduler observe(Scheduler scheduler) {
    if (!scheduler.hasOwnRules()) {
      return scheduler;
    }
    DecisionReviewer reviewer = new DecisionReviewer(scheduler.rules());
    return scheduler.observedBy(decision -> add(decision, reviewer));
  }

  /** Like {@link #observe(Scheduler)}, for rules that are still loading. */
  public Supplier<Scheduler> observe(Supplier<Scheduler> loading) {
    return () -> observe(loading.get());
  }

  private void add(DecisionFacts decision, DecisionReviewer reviewer) {
    decision.conclusions().forEach(conclusion -> concludingRules.add(conclusion.rule()));
    for (RuleWarning warning : reviewer.review(decision)) {
      warnings.merge(
          List.of(String.valueOf(warning.rule()), warning.kind()),
          warning,
          BinaryOperator.minBy(BY_TEXT));
    }
  }

  /** Returns whether a warning with this first line will be printed. */
  public boolean hasWarning(String text) {
    return warnings.values().stream().anyMatch(warning -> warning.text().equals(text));
  }

  /** Drops the warnings about a rule. */
  public void forget(@Nullable String rule) {
    warnings.values().removeIf(warning -> rule != null && rule.equals(warning.rule()));
  }

  public List<String> warnings() {
    return warnings.values().stream()
        .sorted(BY_TEXT)
        .map(warning -> PrintableText.of(warning.toString()))
        .toList();
  }

  /** Prints the warnings, and returns their number. */
  public int print(PrintWriter err) {
    warnings().forEach(warning -> Diagnostics.warning(err, warning));
    return warnings.size();
  }

  /** Returns whether a conclusion of a rule has lasted until the end of a decision. */
  boolean hasConcluded(RuleDescription rule) {
    return concludingRules.contains(rule.name());
  }
}
