package dev.drover.daemon.diagnosis;

import dev.drover.format.ShellCommand;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterProblem;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.Refusal;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.List;

/** Finds the operations that the safety gate refuses, and the nodes for which it would. */
final class SafetyGateProblems {
  private final ClusterState state;
  private final List<NodeState> nodes;
  private final Configuration configuration;

  SafetyGateProblems(ClusterObservation observation) {
    state = observation.state();
    nodes = state.status().nodes();
    configuration = state.configuration();
  }

  List<ClusterProblem> find() {
    List<ClusterProblem> problems = new ArrayList<>();
    for (NodeState node : nodes) {
      Refusal.of(node).forEach(refusal -> problems.add(describe(node.name(), refusal)));
      if (state.awaitsLostMember(node)) {
        problems.add(
            ClusterProblem.error(
                node.name(),
                "%s is lost, and fencing is disabled: its services may still run there, so they start nowhere else. Bring it back, or turn it off and confirm that."
                    .formatted(node.name()),
                confirmation(node.name())));
      } else if (node.isTakeoverWithheld()) {
        problems.add(
            ClusterProblem.error(
                node.name(),
                "%1$s is lost, but the leader does not take over until one of its `reach` addresses answers. Repair the network, or turn %1$s off and confirm that."
                    .formatted(node.name()),
                confirmation(node.name())));
      }
      if (node.has(NodeFlag.SPLIT_INDEX) && !node.belongsToCluster()) {
        problems.add(
            ClusterProblem.warning(
                node.name(),
                "%s was lost and not fenced, so services may run there too. If it has continued alone, the changes on one member are lost when they meet again. Bring it back, or turn it off and confirm that."
                    .formatted(node.name()),
                confirmation(node.name())));
      }
      if (node.wentOffline()
          && node
              .claims(
                  name -> configuration.findResource(name).isPresent() && !node.isUnmanaged(name))
              .stream()
              .anyMatch(claim -> claim.evidence().isManual())
          && !node.hasLeftWithRunningResources()) {
        problems.add(
            ClusterProblem.warning(
                node.name(),
                "%s was shut down while services were not managed, so they may have been started there by hand. It is fenced before one of them starts elsewhere. Start Drover there, or turn it off and confirm that."
                    .formatted(node.name()),
                confirmation(node.name())));
      }
    }
    return problems;
  }

  private ClusterProblem describe(String node, Refusal refusal) {
    String resource = InstanceName.primitiveOf(refusal.resource());
    boolean isPromotion = refusal.task() == Task.PROMOTE;
    if (refusal.awaitsHandover()) {
      return ClusterProblem.error(
          resource,
          "%s is not %s on %s: the safety gate refuses that, because its handover is not complete. The cluster's rules lack or override those of the handover, so its follower may not run there."
              .formatted(resource, isPromotion ? "promoted" : "started", node),
          "drover policy upgrade");
    }
    String text =
        "%s is not %s on %s: the safety gate refuses that, because it may be %s on %s."
            .formatted(
                resource,
                isPromotion ? "promoted" : "started",
                node,
                isPromotion ? "promoted" : "active",
                ClusterObservation.join(refusal.holders()));
    for (NodeState holder : nodes) {
      if (refusal.holders().contains(holder.name()) && !holder.belongsToCluster()) {
        String advice = " Start Drover on " + holder.name() + ", or turn it off and confirm that.";
        return ClusterProblem.error(resource, text + advice, confirmation(holder.name()));
      }
    }
    String advice =
        " If this lasts, end the maintenance there if there is one; or stop it there yourself, and clean it up.";
    return ClusterProblem.error(
        resource, text + advice, "drover resource cleanup " + ShellCommand.quote(resource));
  }

  private static String confirmation(String node) {
    return "drover stonith confirm --it-is-off " + ShellCommand.quote(node);
  }
}
