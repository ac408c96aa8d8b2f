package dev.drover.simulator.warning;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.ValueParser;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.AppliedEvent;
import dev.drover.simulator.cluster.FencingAttempt;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.scenario.ScenarioWarning.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds steps in which the simulation has done something that the daemons would not do. */
final class DaemonWarnings {

  /** A fencing that ends so soon leaves no time for another question to the device. */
  private static final Duration TIME_FOR_POWER_CHECK = Duration.ofSeconds(5);

  private DaemonWarnings() {}

  static List<ScenarioWarning> find(List<StepReport> steps) {
    List<ScenarioWarning> warnings = new ArrayList<>();
    for (StepReport step : steps) {
      findLatePowerLoss(step).ifPresent(warnings::add);
      findStartWithoutLeader(step).ifPresent(warnings::add);
    }
    return warnings;
  }

  private static Optional<ScenarioWarning> findLatePowerLoss(StepReport step) {
    if (!ValueParser.isTrue(
        SettingSet.combine(step.configuration().options())
            .getOrDefault(Configuration.POWER_CHECK, ""))) {
      return Optional.empty();
    }
    return step.trace().fencings().stream()
        .filter(fencing ->
            step.appliedEvents().stream()
                .anyMatch(applied -> losesPowerDuringDelay(applied, fencing)))
        .findFirst()
        .map(fencing ->
            warn(
                step,
                "the simulation kept the whole fencing delay, but with `%s` a real cluster ends it when %s loses power"
                    .formatted(Configuration.POWER_CHECK, fencing.target()),
                "let the node lose power before its fencing begins"));
  }

  private static boolean losesPowerDuringDelay(AppliedEvent applied, FencingAttempt fencing) {
    return applied.event().equals(new NodeEvent.LosesPower(fencing.target()))
        && applied.time().isAfter(fencing.started().startTime())
        && applied.time().plus(TIME_FOR_POWER_CHECK).isBefore(fencing.endTime());
  }

  private static Optional<ScenarioWarning> findStartWithoutLeader(StepReport step) {
    if (!step.trace().hasWorkerNodes()) {
      return Optional.empty();
    }
    Set<String> workers = RemoteNodes.of(step.configuration()).kinds().keySet();
    return step.rounds().stream()
        .filter(round -> !round.decision().assessment().quorate())
        .flatMap(round -> round.performedActions().stream())
        .map(PerformedAction::action)
        .filter(action ->
            action.task().isStartOrPromote()
                && action.node() != null
                && workers.contains(action.node()))
        .findFirst()
        .map(action ->
            warn(
                step,
                "the simulation ran `%s %s on %s` without quorum, but a real cluster runs nothing on a remote or guest node without a leader"
                    .formatted(action.task(), action.resource(), action.node()),
                "let the cluster regain quorum first"));
  }

  private static ScenarioWarning warn(StepReport step, String problem, String advice) {
    return ScenarioWarning.of(step.step().lines().first(), Kind.UNLIKE_DAEMON, problem, advice);
  }
}
