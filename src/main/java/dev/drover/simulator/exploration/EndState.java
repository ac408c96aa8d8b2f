package dev.drover.simulator.exploration;

import dev.drover.model.config.CheckConfig;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.cluster.PairObstacle;
import dev.drover.simulator.cluster.SimulatedCheckRunner.ActiveCheck;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the simulator knows after a fault, beyond the reports of its steps.
 *
 * @param sickChecks the checks of running services that still fail or stall
 * @param pairWait why a member of a pair waits for an operator; null if none does
 * @param ignoredObstacles where a pair would have waited, although the simulation has continued
 * @param slowChecks the checks whose values are far behind
 */
record EndState(
    List<ActiveCheck> sickChecks,
    @Nullable PairObstacle pairWait,
    List<PairObstacle> ignoredObstacles,
    List<ActiveCheck> slowChecks) {
  /** The end of a simulation without sick checks, in which no pair has to wait. */
  static final EndState PLAIN = new EndState(List.of(), null, List.of(), List.of());

  static EndState of(ScenarioSimulator simulator, FaultSequence faults, StepReport last) {
    boolean isSlow = faults.kinds().contains(Fault.Kind.SLOW_PROGRESS);
    boolean isHalted = faults.kinds().contains(Fault.Kind.HALT);
    boolean hasSickChecks = faults.kinds().contains(Fault.Kind.CHECK_FAILURE);
    return new EndState(
        simulator.activeChecks().stream()
            .filter(check ->
                check.isUnhealthy() && !check.isAboutNode() && !check.check().onlyReports())
            .filter(check -> hasSickChecks || (isHalted && !toleratesHalt(check, last)))
            .toList(),
        simulator.pairWait().orElse(null),
        simulator.takeIgnoredPairObstacles(),
        simulator.activeChecks().stream()
            .filter(check -> isSlow && SlowProgress.isBehind(check))
            .toList());
  }

  /** A value that has stopped everywhere is no failure, if the nodes can compare it. */
  private static boolean toleratesHalt(ActiveCheck active, StepReport last) {
    String attribute = active.check().attribute();
    return attribute != null && CheckConfig.isShared(attribute, last.configuration());
  }
}
