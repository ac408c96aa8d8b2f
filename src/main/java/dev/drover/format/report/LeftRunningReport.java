package dev.drover.format.report;

import dev.drover.format.ShellCommand;
import dev.drover.model.Role;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.NodeAssessment.RecoveryWaitCondition;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Writes which services still run on nodes that left the cluster, and when they can start
 * elsewhere.
 */
final class LeftRunningReport {
  private LeftRunningReport() {}

  /** Returns the roles of all resources that were left running on a node, by resource name. */
  static Map<String, Role> rolesOn(ClusterAssessment assessment, NodeAssessment node) {
    Map<String, Role> roles = new TreeMap<>();
    if (node.leftRunningCondition() != RecoveryWaitCondition.NOTHING) {
      assessment
          .primitives()
          .filter(primitive -> primitive.roles().containsKey(node.name()))
          .forEach(
              primitive -> roles.put(primitive.displayName(), primitive.roles().get(node.name())));
    }
    return roles;
  }

  /** Returns a line for each node that left the cluster with running services. */
  static List<String> lines(ClusterAssessment assessment) {
    return assessment.nodes().stream()
        .filter(node -> node.leftRunningCondition() != RecoveryWaitCondition.NOTHING)
        .filter(node -> !rolesOn(assessment, node).isEmpty())
        .map(node -> line(node, rolesOn(assessment, node)))
        .toList();
  }

  private static String line(NodeAssessment node, Map<String, Role> roles) {
    String services =
        roles.entrySet().stream()
            .map(each -> "%s (%s)".formatted(each.getKey(), each.getValue().label()))
            .collect(Collectors.joining(", "));
    return "%s on %s, which has left: not started elsewhere until %s"
        .formatted(services, node.name(), endOfWaiting(node));
  }

  private static String endOfWaiting(NodeAssessment node) {
    String name = node.name();
    if (node.leftRunningCondition() == RecoveryWaitCondition.RETURN_OR_CONFIRMATION) {
      return "%s is back, or `drover stonith confirm --it-is-off %s` confirms that it is down"
          .formatted(name, ShellCommand.quote(name));
    }
    return node.uncleanReason() != null
        ? "%s is back or has been fenced".formatted(name)
        : "%s is back; if it is not when the cluster manages them again, it is fenced"
            .formatted(name);
  }
}
