package dev.drover.simulator.exploration;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.Role;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.scenario.Scenario;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sequences of faults after which the same things differ.
 *
 * @param faults describes each of the sequences
 * @param changes the most important first
 * @param before how the first sequence runs in the baseline
 * @param after how it runs after the change
 */
public record Difference(
    List<String> faults, List<Change> changes, Replay before, Replay after, Causes causes) {
  static final Comparator<Difference> WORST_FIRST =
      Comparator.comparing(Difference::verdict)
          .thenComparing(difference -> difference.mainChange().level(), Comparator.reverseOrder())
          .thenComparing(difference -> difference.after.sequence.count())
          .thenComparing(Difference::extent, Comparator.reverseOrder());

  /** How a sequence runs on one side. */
  public static final class Replay {
    private final FaultSequence simulated;
    private final FaultSequence sequence;
    private final Map<String, Map<String, Role>> services;
    private final Set<PlannedActions.Name> actions;
    private final Finding.@Nullable Saved saved;

    /**
     * Describes an outcome.
     *
     * @param simulated the faults without the waits and races that followed them
     */
    Replay(FaultSequence simulated, Outcome outcome) {
      this(
          simulated,
          outcome.sequence(),
          outcome.servicesAfter(),
          outcome.actions().performed(),
          null);
    }

    private Replay(
        FaultSequence simulated,
        FaultSequence sequence,
        Map<String, Map<String, Role>> services,
        Set<PlannedActions.Name> actions,
        Finding.@Nullable Saved saved) {
      this.simulated = simulated;
      this.sequence = sequence;
      this.services = services;
      this.actions = actions;
      this.saved = saved;
    }

    FaultSequence simulated() {
      return simulated;
    }

    /** Returns the faults, with the waits after them. */
    public FaultSequence sequence() {
      return sequence;
    }

    /** Returns the scenario file; null unless one reproduces the outcome. */
    public Finding.@Nullable Saved saved() {
      return saved;
    }

    public Replay savedAs(String file, String command) {
      return new Replay(simulated, sequence, services, actions, new Finding.Saved(file, command));
    }

    /** Whether a scenario performs the same actions, and ends with the same placement. */
    public boolean isReproducedBy(Scenario scenario, TransitionPlanner planner) {
      List<StepReport> steps = ScenarioSimulator.run(planner, scenario);
      return steps.get(steps.size() - 1).servicesAfter().equals(services)
          && PlannedActions.of(steps).performed().containsAll(actions);
    }
  }

  /**
   * The changed rules and settings behind a difference.
   *
   * @param isCertain whether its main change needs each of them. Otherwise they are only those that
   *     could not be ruled out
   */
  public record Causes(List<Cause> all, boolean isCertain) {
    static final Causes UNKNOWN = new Causes(List.of(), false);
  }

  public Change mainChange() {
    return changes.get(0);
  }

  /** Adds up the changes that are of the same gravity as the main one. */
  private long extent() {
    return changes.stream()
        .filter(change -> change.verdict() == verdict() && change.level() == mainChange().level())
        .mapToLong(Change::extent)
        .sum();
  }

  /** Returns the verdict on its main change. */
  public Change.Verdict verdict() {
    return mainChange().verdict();
  }

  /**
   * Whether it is a new violation, lasting outage or fencing, or harms a healthy service at once.
   */
  boolean isDangerous() {
    Harm.Level least = needsNoFault() ? Harm.Level.DEGRADED : Harm.Level.FENCING;
    return verdict() == Change.Verdict.WORSE && mainChange().level().compareTo(least) >= 0;
  }

  public boolean needsNoFault() {
    return after.sequence.count() == 0;
  }

  Difference with(Causes found) {
    return new Difference(faults, changes, before, after, found);
  }

  public Difference with(Replay newBefore, Replay newAfter) {
    return new Difference(faults, changes, newBefore, newAfter, causes);
  }
}
