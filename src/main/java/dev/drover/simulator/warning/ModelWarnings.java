package dev.drover.simulator.warning;

import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.config.RemoteNodes;
import dev.drover.simulator.FencingRace;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.AppliedEvent;
import dev.drover.simulator.cluster.FaultLog;
import dev.drover.simulator.cluster.FencingAttempt;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.scenario.ScenarioWarning.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds results that rest on a choice of the simulator, where a real cluster may do otherwise. */
final class ModelWarnings {
  private ModelWarnings() {}

  static List<ScenarioWarning> find(Scenario scenario, List<StepReport> steps) {
    List<ScenarioWarning> warnings = new ArrayList<>();
    findConnectionModel(scenario, steps.get(0)).ifPresent(warnings::add);
    steps.stream()
        .filter(step -> !step.trace().ignoredObstacles().isEmpty())
        .findFirst()
        .map(ModelWarnings::warnOfPair)
        .ifPresent(warnings::add);
    for (StepReport step : steps) {
      findRace(step).ifPresent(warnings::add);
      step.appliedEvents()
          .forEach(event -> findLateDeviceFault(event, step).ifPresent(warnings::add));
    }
    return warnings;
  }

  private static Optional<ScenarioWarning> findConnectionModel(
      Scenario scenario, StepReport first) {
    if (scenario.usesConnections()
        || first.trace().hasWorkerNodes()
        || RemoteNodes.of(scenario.cluster().configuration()).kinds().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        ScenarioWarning.of(
                scenario.origin().line(),
                Kind.CONNECTION_MODEL,
                "remote and guest nodes are simulated as Pacemaker's connections, because the scenario names a connection or begins unsettled",
                "let events and expectations name the node; to test the connections, add")
            .withStep("remote nodes are simulated as connections"));
  }

  private static ScenarioWarning warnOfPair(StepReport step) {
    return ScenarioWarning.of(
            step.step().lines().first(),
            Kind.UNSTATED_WITNESSES,
            step.trace().ignoredObstacles().get(0).caveat(),
            "state the witnesses; for a pair, add")
        .withStep("the cluster has no witness");
  }

  private static Optional<ScenarioWarning> findRace(StepReport step) {
    return FencingRace.find(step)
        .filter(race -> race.loser().canSucceed() && !isDecidedByEvent(race, step))
        .map(race -> {
          String problem =
              "the result depends on a race: the simulation fences %s, but %s can be fenced instead%s"
                  .formatted(
                      race.winner().target(),
                      race.loser().target(),
                      race.canFenceBoth(step.configuration()) ? ", or both" : "");
          return ScenarioWarning.of(
                  step.step().lines().first(),
                  Kind.FENCING_TIMING,
                  problem,
                  "let a fixed fencing delay decide it, or see all outcomes with `drover explore`; to test this outcome alone, add")
              .withStep(
                  "during %s, node %s loses power"
                      .formatted(
                          SuggestedSteps.quote("fence " + race.winner().target()),
                          SuggestedSteps.quote(race.winner().target())));
        });
  }

  /**
   * Returns whether the scenario turns the loser off, as the saved findings of an exploration do.
   */
  private static boolean isDecidedByEvent(FencingRace race, StepReport step) {
    ScenarioEvent loss = new NodeEvent.LosesPower(race.winner().target());
    return step.appliedEvents().stream()
        .anyMatch(applied -> applied.event().equals(loss) && isDuring(applied, race.winner()));
  }

  private static Optional<ScenarioWarning> findLateDeviceFault(
      AppliedEvent applied, StepReport step) {
    if (!(applied.event() instanceof AgentEvent fault) || !FaultLog.breaksDevice(fault)) {
      return Optional.empty();
    }
    List<FencingTargetOptions> devices = FencingTargetOptions.allOf(step.configuration());
    return step.trace().fencings().stream()
        .filter(fencing -> fencing.hasSucceeded() && isDuring(applied, fencing))
        .map(FencingAttempt::target)
        .filter(target ->
            devices.stream()
                .anyMatch(
                    device -> device.id().equals(fault.resource()) && device.mayFence(target)))
        .findFirst()
        .map(target ->
            ScenarioWarning.of(
                    step.step().lines().of(fault),
                    Kind.FENCING_TIMING,
                    "the simulated fencing of %s succeeded because it had begun before `%s`; a real one may fail"
                        .formatted(target, fault.description()),
                    "before the event that causes the fencing, write")
                .withStep(
                    "fencing device %s fails".formatted(SuggestedSteps.quote(fault.resource()))));
  }

  private static boolean isDuring(AppliedEvent applied, FencingAttempt fencing) {
    return applied.time().isAfter(fencing.started().startTime())
        && applied.time().isBefore(fencing.endTime());
  }
}
