package dev.drover.simulator;

import dev.drover.simulator.cluster.FaultLog;
import dev.drover.simulator.cluster.FencingAttempt;
import dev.drover.simulator.cluster.PairObstacle;
import java.util.List;

/**
 * Tells what a simulation has exercised, and where it has chosen one of several possible courses.
 *
 * @param faults those of this step and all earlier ones, in their order
 * @param fencings those that have started in this step
 * @param ignoredObstacles where a pair would have waited, in this or an earlier step
 * @param hasWorkerNodes whether remote and guest nodes run a daemon
 */
public record StepTrace(
    List<FaultLog.LoggedFault> faults,
    List<FencingAttempt> fencings,
    List<PairObstacle> ignoredObstacles,
    boolean hasWorkerNodes) {}
