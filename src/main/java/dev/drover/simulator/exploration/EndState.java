package dev.drover.simulator.exploration;

import dev.drover.simulator.ScenarioSimulator;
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
 */
record EndState(
    List<ActiveCheck> sickChecks,
    @Nullable PairObstacle pairWait,
    List<PairObstacle> ignoredObstacles) {
  /** The end of a simulation without sick checks, in which no pair has to wait. */
  static final EndState PLAIN = new EndState(List.of(), null, List.of());

  static EndState of(ScenarioSimulator simulator, FaultSequence faults) {
    // Nothing is wrong with a service whose value has stopped everywhere.
    boolean hasSickChecks = faults.kinds().contains(Fault.Kind.CHECK_FAILURE);
    return new EndState(
        simulator.activeChecks().stream()
            .filter(check -> hasSickChecks && check.isUnhealthy() && !check.isAboutNode())
            .toList(),
        simulator.pairWait().orElse(null),
        simulator.takeIgnoredPairObstacles());
  }
}
