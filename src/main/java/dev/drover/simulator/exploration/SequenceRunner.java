package dev.drover.simulator.exploration;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.task.Task;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.Violation;
import dev.drover.simulator.cluster.MachineSnapshot;
import dev.drover.simulator.cluster.SimulatedCheckRunner.ActiveCheck;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.Step;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Simulates sequences of faults, each from the beginning of a scenario. It is not thread-safe. */
final class SequenceRunner {
  /** How long the cluster may wait after the last fault before it counts as settled. */
  static final Duration MAX_WAIT = Duration.ofHours(2);

  private static final int MAX_WAITS = 10;

  /** What is needed of the end of a sequence. */
  enum Detail {
    /** Its entry, if the table may show it. */
    TABLE,
    /** Its whole outcome, for a comparison. */
    OUTCOME
  }

  /**
   * What a sequence led to.
   *
   * @param machines their state in the end
   * @param fingerprint identifies the final state; null if no further fault is to be tried there
   * @param duringStep the faults that could also have affected the last step
   * @param whileIdle the faults that can follow
   * @param entry null unless the table may show the sequence, and the cluster has settled
   * @param outcome null unless it was requested, and the cluster has settled
   */
  record Trial(
      FaultSequence sequence,
      List<Violation> violations,
      MachineSnapshot machines,
      @Nullable String fingerprint,
      List<Fault> duringStep,
      List<Fault> whileIdle,
      FaultTable.@Nullable Entry entry,
      @Nullable Outcome outcome) {}

  /** Separate from the other decisions, so that a long sequence does not displace these. */
  private final TransitionPlanner setupPlanner;

  private final TransitionPlanner planner;
  private final Scenario start;
  private final FaultCatalogue catalogue;
  private final List<Expectation> invariants;

  /** Decides what no later sequence repeats, so that these decisions do not fill the memory. */
  private final TransitionPlanner uncachedPlanner;

  private TransitionPlanner presentPlanner;

  SequenceRunner(
      TransitionPlanner planner,
      Scenario start,
      FaultCatalogue catalogue,
      List<Expectation> invariants) {
    this.setupPlanner = new DecisionCache(planner, start.cluster().configuration());
    this.planner = new DecisionCache(planner, start.cluster().configuration());
    this.uncachedPlanner = planner;
    this.presentPlanner = planner;
    this.start = start;
    this.catalogue = catalogue;
    this.invariants = invariants;
  }

  /**
   * Simulates a sequence, the waits after it, and the other outcomes of its fencing race.
   *
   * @param continues whether to list the faults that can be added
   */
  List<Trial> run(FaultSequence faults, boolean continues, Detail detail) {
    ScenarioSimulator simulator = createSimulator();
    List<StepReport> setup = start.steps().stream().map(simulator::runUnchecked).toList();
    presentPlanner = planner;
    List<Step> steps = faults.steps();
    steps.subList(0, steps.size() - 1).forEach(simulator::runUnchecked);

    simulator.takeIgnoredPairObstacles();
    List<Trial> trials = new ArrayList<>();
    List<FaultSequence> races = new ArrayList<>();
    List<StepReport> reports = new ArrayList<>();
    for (FaultSequence sequence = faults; sequence != null; ) {
      StepObserver observer = new StepObserver(catalogue, continues ? simulator::machines : null);
      simulator.observeActions(observer);
      steps = sequence.steps();
      StepReport report = simulator.runUnchecked(steps.get(steps.size() - 1));
      reports.add(report);
      presentPlanner = continues ? planner : uncachedPlanner;
      Fault.Kind latest = sequence.faults().get(sequence.faults().size() - 1).kind();
      if (latest != Fault.Kind.FENCING_RACE && latest != Fault.Kind.NETWORK_LOSS) {
        for (Fault race : catalogue.raceOutcomes(observer, report)) {
          races.add(sequence.plus(race));
        }
      }
      List<Violation> violations = Violation.findAll(report, invariants);
      Optional<Fault> wait =
          violations.isEmpty() ? findWait(simulator, faults, reports) : Optional.empty();
      Supplier<FaultTable.Entry> effects =
          () ->
              FaultTable.Entry.of(
                  faults,
                  setup,
                  reports,
                  violations,
                  EndState.of(simulator, faults, report),
                  planner);
      FaultTable.Entry entry =
          wait.isEmpty() && detail == Detail.TABLE ? findEntry(faults, report, effects) : null;
      Outcome outcome =
          wait.isEmpty() && detail == Detail.OUTCOME
              ? Outcome.of(sequence, effects.get(), violations, reports)
              : null;
      MachineSnapshot machines = simulator.machines();
      if (continues && violations.isEmpty()) {
        trials.add(
            new Trial(
                sequence,
                violations,
                machines,
                StateFingerprint.of(report, machines, simulator.activeFaults()),
                catalogue.duringStep(observer, sequence),
                catalogue.whileIdle(simulator, sequence),
                entry,
                outcome));
      } else {
        trials.add(
            new Trial(sequence, violations, machines, null, List.of(), List.of(), entry, outcome));
      }
      sequence = wait.map(sequence::plus).orElse(null);
    }
    races.forEach(race -> trials.addAll(run(race, continues, detail)));
    return trials;
  }

  private ScenarioSimulator createSimulator() {
    presentPlanner = setupPlanner;
    return new ScenarioSimulator((state, now) -> presentPlanner.plan(state, now), start);
  }

  private FaultTable.@Nullable Entry findEntry(
      FaultSequence faults, StepReport last, Supplier<FaultTable.Entry> effects) {
    if (FaultTable.shows(faults, catalogue)) {
      return effects.get();
    }
    List<Outage> withoutEligibleNode = LostEligibleNodes.findAll(last);
    return withoutEligibleNode.isEmpty() ? null : effects.get().withOnly(withoutEligibleNode);
  }

  /**
   * Simulates the steps of the scenario, and the waits after them.
   *
   * @param known the violations in the steps of the scenario
   */
  Outcome runWithoutFault(List<Violation> known) {
    ScenarioSimulator simulator = createSimulator();
    List<StepReport> reports = new ArrayList<>();
    start.steps().forEach(step -> reports.add(simulator.runUnchecked(step)));
    presentPlanner = uncachedPlanner;
    int lastStep = reports.size() - 1;
    FaultSequence none = FaultSequence.EMPTY;
    FaultSequence waits = none;
    List<Violation> violations = known;
    while (violations.isEmpty()) {
      Optional<Fault> wait = findWait(simulator, none, reports.subList(lastStep, reports.size()));
      if (wait.isEmpty()) {
        break;
      }
      waits = waits.plus(wait.get());
      StepReport report = simulator.runUnchecked(none.plus(wait.get()).steps().get(0));
      reports.add(report);
      violations = Violation.findAll(report, invariants);
    }
    EndState end = EndState.of(simulator, none, reports.get(reports.size() - 1));
    FaultTable.Entry entry =
        FaultTable.Entry.of(none, List.of(), reports, violations, end, planner);
    return Outcome.of(waits, entry, violations, reports);
  }

  /** Returns the violations in any of these steps, which replace those of the scenario. */
  List<Violation> findViolations(List<Step> steps, List<Expectation> checked) {
    ScenarioSimulator simulator = new ScenarioSimulator(planner, start);
    List<Violation> violations = new ArrayList<>();
    steps.forEach(
        step -> violations.addAll(Violation.findAll(simulator.runUnchecked(step), checked)));
    return violations;
  }

  /** Returns a wait after which a monitor or a rule has reacted; empty if time changes nothing. */
  private Optional<Fault> findWait(
      ScenarioSimulator simulator, FaultSequence faults, List<StepReport> reports) {
    StepReport last = reports.get(reports.size() - 1);
    Duration left = MAX_WAIT.minus(Duration.between(reports.get(0).endTime(), last.endTime()));
    if (reports.size() > MAX_WAITS || left.toSeconds() <= 0) {
      return Optional.empty();
    }
    if (faults.kinds().contains(Fault.Kind.FAILING_SWITCHOVER)) {
      // The move is tried again whenever its failures expire, which would count as one long outage.
      return Optional.empty();
    }
    List<ActiveCheck> checks = simulator.activeChecks();
    Predicate<ActiveCheck> willFail =
        faults.kinds().contains(Fault.Kind.SLOW_PROGRESS)
            ? SlowProgress::willFail
            : ActiveCheck::isUnhealthy;
    Optional<Duration> wait =
        faults.last().filter(fault -> fault.kind().concernsChecks()).isPresent()
            ? findCheckFailure(checks.stream().filter(willFail).toList(), reports, left)
            : simulator
                .nextMonitorChange(last.endTime().plus(left))
                .or(simulator::lastResetTime)
                .map(time -> Duration.between(last.endTime(), time))
                .or(() ->
                    findPlanChange(last, left, checks.stream().anyMatch(ActiveCheck::isRising)));
    return wait.map(time ->
        Fault.of(
            Fault.Kind.WAIT,
            new ScenarioEvent.TimePasses(Duration.ofSeconds(time.toSeconds() + 1))));
  }

  /**
   * Returns the time in which each unhealthy check fails once more; empty if there is none, or the
   * cluster has not reacted during the last wait.
   */
  private static Optional<Duration> findCheckFailure(
      List<ActiveCheck> checks, List<StepReport> reports, Duration limit) {
    int earlierWaits = reports.size() - 1;
    // After the first wait without a reaction, the service may still be within its startup time.
    if (reports.size() > 2 && reports.get(reports.size() - 1).stateChanges().isEmpty()) {
      return Optional.empty();
    }
    return checks.stream()
        .map(active -> CheckFaults.timeToFail(active.check(), earlierWaits))
        .max(Comparator.naturalOrder())
        .map(time -> time.compareTo(limit) < 0 ? time : limit);
  }

  /**
   * Asks the rules about later times, which is much faster than letting that time pass.
   *
   * @param isCostly whether rising values cause a decision every few seconds. The mere expiry of a
   *     failure is then not awaited
   */
  private Optional<Duration> findPlanChange(StepReport step, Duration limit, boolean isCostly) {
    if (!plansDiffer(step, limit, isCostly)) {
      return Optional.empty();
    }
    Duration time = Duration.ofMinutes(1);
    while (time.compareTo(limit) < 0 && !plansDiffer(step, time, isCostly)) {
      time = time.multipliedBy(2);
    }
    return Optional.of(time.compareTo(limit) < 0 ? time : limit);
  }

  private boolean plansDiffer(StepReport step, Duration later, boolean ignoresExpiry) {
    return step.views().stream()
        .anyMatch(view ->
            !actions(view.decision(), ignoresExpiry)
                .equals(
                    actions(
                        presentPlanner.plan(view.state(), step.endTime().plus(later)).decision(),
                        ignoresExpiry)));
  }

  private static List<String> actions(Decision decision, boolean ignoresExpiry) {
    return decision.transition().executedActions().stream()
        .filter(action -> action.kind() != ExecutorKind.PSEUDO)
        .filter(action -> !ignoresExpiry || action.task() != Task.CLEAR_FAIL_COUNT)
        .map(action -> action.key() + " " + action.node())
        .toList();
  }
}
