package dev.drover.simulator.exploration;

import dev.drover.model.config.Configuration;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFingerprint;
import dev.drover.rules.source.StageNames;
import dev.drover.simulator.exploration.Difference.Causes;
import dev.drover.simulator.exploration.SequenceRunner.Detail;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Finds the changed rules and settings that cause a difference. It takes each of them away in turn,
 * and tries the faults again: a rule is disabled on both sides, and a setting is reverted.
 */
public final class CauseFinder {
  /** Both sides, in which one rule or setting no longer differs. */
  private record Experiment(SettledCluster before, SettledCluster after) {}

  private record Suspect(Cause cause, Supplier<Experiment> experiment) {}

  private final ComparedSide baseline;
  private final ComparedSide changed;
  private final Deadline deadline;
  private final List<Suspect> suspects = new ArrayList<>();
  private final Map<Cause, Experiment> experiments = new HashMap<>();

  /**
   * Lists what differs between two sides.
   *
   * @param time how long all experiments may take
   */
  public CauseFinder(ComparedSide baseline, ComparedSide changed, Duration time) {
    this.baseline = baseline;
    this.changed = changed;
    deadline = Deadline.after(time);
    addRules();
    addSettings();
  }

  private void addRules() {
    Map<String, RuleDescription> former = decidingRules(baseline);
    for (RuleDescription rule : decidingRules(changed).values()) {
      RuleDescription original = former.remove(rule.name());
      if (original == null) {
        addRule(Cause.Kind.ADDED_RULE, rule, changed);
      } else if (isEdited(original, rule)) {
        addRule(Cause.Kind.EDITED_RULE, rule, changed);
      }
    }
    former.values().forEach(rule -> addRule(Cause.Kind.REMOVED_RULE, rule, baseline));
  }

  private static boolean isEdited(RuleDescription original, RuleDescription rule) {
    return !original.equals(rule) && !RuleFingerprint.of(original).equals(RuleFingerprint.of(rule));
  }

  private static Map<String, RuleDescription> decidingRules(ComparedSide side) {
    Map<String, RuleDescription> byName = new LinkedHashMap<>();
    side.rules().engine().catalogue().rules().stream()
        .filter(rule -> !StageNames.onlyReports(rule.stage()))
        .forEach(rule -> byName.put(rule.name(), rule));
    return byName;
  }

  private void addRule(Cause.Kind kind, RuleDescription rule, ComparedSide owner) {
    suspects.add(
        new Suspect(
            new Cause(kind, rule.name(), owner.rules().positionOf(rule)),
            () ->
                new Experiment(
                    baseline.settle(deadline, rules -> rules.withDisabled(rule)),
                    changed.settle(deadline, rules -> rules.withDisabled(rule)))));
  }

  private void addSettings() {
    for (ChangedSetting setting :
        ChangedSetting.between(baseline.configuration(), changed.configuration())) {
      Configuration reverted = setting.reverted();
      suspects.add(
          new Suspect(
              new Cause(Cause.Kind.SETTING, setting.description(), null),
              () ->
                  new Experiment(
                      baseline.settle(deadline),
                      new ComparedSide(changed.start().withConfiguration(reverted), changed.rules())
                          .settle(deadline))));
    }
  }

  /** Returns a difference with the causes of its main change. */
  public Difference explain(Difference difference) {
    List<Cause> all = suspects.stream().map(Suspect::cause).toList();
    if (all.size() <= 1) {
      return difference.with(new Causes(all, !all.isEmpty()));
    }
    List<Cause> needed = new ArrayList<>();
    List<Cause> untested = new ArrayList<>();
    for (Suspect suspect : suspects) {
      try {
        if (!remainsWithout(suspect, difference)) {
          needed.add(suspect.cause);
        }
      } catch (RuntimeException undecided) {
        // The time is up, or other rules or settings depend on the one that was taken away.
        untested.add(suspect.cause);
      }
    }
    if (!needed.isEmpty()) {
      return difference.with(new Causes(List.copyOf(needed), true));
    }
    // If each of two rules suffices, neither is needed.
    return difference.with(new Causes(untested.isEmpty() ? all : List.copyOf(untested), false));
  }

  private boolean remainsWithout(Suspect suspect, Difference difference) {
    Experiment experiment =
        experiments.computeIfAbsent(suspect.cause, unseen -> suspect.experiment.get());
    return repeat(difference, experiment).stream()
        .flatMap(outcomes -> outcomes.findChanges().stream())
        .anyMatch(difference.mainChange()::resembles);
  }

  private List<OutcomePair> repeat(Difference difference, Experiment experiment) {
    if (difference.needsNoFault()) {
      return List.of(
          new OutcomePair(experiment.before.runWithoutFault(), experiment.after.runWithoutFault()));
    }
    return OutcomePair.of(
        experiment.before.run(difference.before().simulated(), 1, Detail.OUTCOME),
        experiment.after.run(adapt(difference, experiment.after), 1, Detail.OUTCOME));
  }

  /** A reverted setting can take away what a fault hits, or bring it back. */
  private FaultSequence adapt(Difference difference, SettledCluster reverted) {
    FaultAdapter target = new FaultAdapter(reverted.configuration());
    FaultAdapter former = new FaultAdapter(baseline.configuration());
    FaultAdapter present = new FaultAdapter(changed.configuration());
    List<Fault> faults = new ArrayList<>();
    for (Fault fault : difference.after().simulated().faults()) {
      Fault original = difference.before().simulated().faults().get(faults.size());
      faults.add(
          fault.events().isEmpty() && fault.kind() != Fault.Kind.RETURN
              ? target.adapt(original, former)
              : target.adapt(fault, present));
    }
    return new FaultSequence(faults);
  }
}
