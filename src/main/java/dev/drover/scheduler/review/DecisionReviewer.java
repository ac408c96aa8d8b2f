package dev.drover.scheduler.review;

import dev.drover.model.config.Secrets;
import dev.drover.model.fact.CurrentTime;
import dev.drover.rules.Conclusion;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.source.FactCatalogue;
import dev.drover.rules.source.NumberRead;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.StageNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the warnings about what a user's rules did in a decision. Instances are thread-safe. */
public final class DecisionReviewer {
  /** Loaded when a user's rule first concludes something. */
  private static final class Facts {
    static final FactCatalogue CATALOGUE = FactCatalogue.load();
  }

  private static final class LazyMask implements Supplier<FactMask> {
    private final DecisionFacts decision;
    private @Nullable FactMask mask;

    LazyMask(DecisionFacts decision) {
      this.decision = decision;
    }

    @Override
    public FactMask get() {
      if (mask == null) {
        mask = new FactMask(decision);
      }
      return mask;
    }
  }

  private final RuleEngine rules;
  private final Map<String, RuleDescription> ownRules = new HashMap<>();
  private final List<NumberRead> numberReads = new ArrayList<>();

  public DecisionReviewer(RuleEngine rules) {
    this.rules = rules;
    for (RuleDescription rule : rules.ownRules()) {
      if (!StageNames.onlyReports(rule.stage())) {
        ownRules.put(rule.name(), rule);
        numberReads.addAll(NumberRead.findIn(rule));
      }
    }
  }

  /** Returns the warnings, with one example of each kind for each rule. */
  public List<RuleWarning> review(DecisionFacts decision) {
    // A mask reads all facts. Most decisions have no warning, and need none.
    Supplier<FactMask> mask = new LazyMask(decision);
    Set<List<String>> reported = new HashSet<>();
    return Stream.of(
            decision.gaps().stream().map(DecisionReviewer::describe),
            reviewConclusions(decision, mask),
            numberReads.stream().flatMap(read -> reviewRead(read, decision, mask).stream()))
        .flatMap(warnings -> warnings)
        .sorted(Comparator.comparing(RuleWarning::text))
        .filter(warning -> reported.add(List.of(String.valueOf(warning.rule()), warning.kind())))
        .toList();
  }

  private static RuleWarning describe(RuleGap gap) {
    String line = gap.toProblem().line();
    return new RuleWarning(
        null,
        gap.fact() + gap.consequence(),
        line,
        "`drover rules facts %s` lists the built-in rules that conclude it; cover each case of those that you have edited or disabled"
            .formatted(gap.fact()));
  }

  private Stream<RuleWarning> reviewConclusions(DecisionFacts decision, Supplier<FactMask> mask) {
    IgnoredConclusions ignored = new IgnoredConclusions(decision);
    OverriddenConclusions overridden = new OverriddenConclusions(decision);
    List<RuleWarning> warnings = new ArrayList<>();
    for (Conclusion conclusion : decision.conclusions()) {
      RuleDescription rule = ownRules.get(conclusion.rule());
      Object fact = conclusion.fact();
      if (rule != null && fact.getClass().getPackage().equals(CurrentTime.class.getPackage())) {
        checkStage(fact, rule)
            .or(() -> ignored.check(fact))
            .or(() -> overridden.check(conclusion, mask))
            .ifPresent(objection -> warnings.add(describe(rule, fact, objection, mask.get())));
      }
    }
    return warnings.stream();
  }

  private static Optional<Objection> checkStage(Object fact, RuleDescription rule) {
    return Facts.CATALOGUE
        .find(fact.getClass().getSimpleName())
        .map(description -> description.contract().concludedUntil())
        .filter(StageNames.ALL::contains)
        .filter(last -> StageNames.ALL.indexOf(last) < StageNames.ALL.indexOf(rule.stage()))
        .map(last ->
            Objection.of(
                "Drover reads such facts for the last time after the stage `%s`".formatted(last),
                "move the rule to `%s`".formatted(last)));
  }

  private RuleWarning describe(
      RuleDescription rule, Object fact, Objection objection, FactMask mask) {
    return new RuleWarning(
        rule.name(),
        fact.getClass().getSimpleName() + objection.kind(),
        "%s: the rule `%s` concludes `%s`, which does not take effect: %s"
            .formatted(
                rules.positionOf(rule),
                rule.name(),
                mask.writeBriefly(fact),
                mask.maskText(objection.reason())),
        mask.maskText(objection.hint()));
  }

  private Optional<RuleWarning> reviewRead(
      NumberRead read, DecisionFacts decision, Supplier<FactMask> mask) {
    return UnreadableNumbers.find(read, decision)
        .map(text -> mask.get().maskText(Secrets.maskValue(read.name(), text)))
        .map(text ->
            new RuleWarning(
                read.rule().name(),
                read.name(),
                "%s: the rule `%s` reads `%s` as %s, but its value is `%s`"
                    .formatted(
                        rules.positionOf(read.rule()),
                        read.rule().name(),
                        read.name(),
                        read.form().description(),
                        text),
                read.fact() == null
                    ? "correct the option; if such text is expected, add a condition on `option(\"%s\")`"
                        .formatted(read.name())
                    : "correct the value; if such text is expected, add a condition such as `value != \"%s\"`"
                        .formatted(text)));
  }
}
