package dev.drover.daemon.simulation;

import dev.drover.controller.ClusterController;
import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.leader.ActiveLeader;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Inspects the daemon that leads. What it finds adds a problem, and never excuses one. */
final class LeaderCheck {
  private LeaderCheck() {}

  /** Returns the first machine whose daemon decides. */
  static Optional<SimulatedMachine> findDeciding(Stream<SimulatedMachine> machines) {
    return machines.filter(machine -> controllerOn(machine).isPresent()).findFirst();
  }

  private static Optional<ClusterController> controllerOn(SimulatedMachine machine) {
    return machine.member().map(ClusterMember::activeLeader).map(ActiveLeader::clusterController);
  }

  /** Checks the failures that the leader of a group lists. */
  static void checkFailures(List<SimulatedMachine> group, StatusCheck status) {
    findDeciding(group.stream())
        .flatMap(LeaderCheck::controllerOn)
        .ifPresent(controller -> status.checkFailuresAreReal(controller.state()));
  }

  /**
   * Finds an action that should have ended.
   *
   * @param retried the resources and guest nodes that a fault keeps from starting
   */
  static Optional<String> findPendingAction(SimulatedMachine leader, Set<String> retried) {
    return controllerOn(leader)
        .filter(ClusterController::isBusy)
        .filter(controller -> hasOtherActions(controller, retried))
        .map(controller -> "an action stays pending");
  }

  private static boolean hasOtherActions(ClusterController controller, Set<String> retried) {
    List<String> resources =
        controller.pendingOperations().stream()
            .map(pending -> pending.operation().entry().resource())
            .toList();
    boolean mayFence =
        controller.state().status().nodes().stream()
            .filter(node -> !retried.contains(node.name()))
            .anyMatch(node ->
                node.wasLost()
                    || (node.belongsToCluster() && !controller.mayRenewLease(node.name())));
    return resources.isEmpty() || !retried.containsAll(resources) || mayFence;
  }
}
