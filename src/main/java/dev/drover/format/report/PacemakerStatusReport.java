package dev.drover.format.report;

import dev.drover.model.NaturalOrder;
import dev.drover.model.Role;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ResourceHistory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes parts of the cluster's status as text like Pacemaker's tools, because resource agents
 * search that text.
 */
public final class PacemakerStatusReport {
  private static final int PENDING = -1;

  private PacemakerStatusReport() {}

  /**
   * Writes the lists of nodes and resources, like {@code crm_mon -1}.
   *
   * @param node the only node to list, without resources; null for all
   */
  public static String monitorOutput(ClusterAssessment assessment, @Nullable String node) {
    List<NodeAssessment> nodes =
        assessment.nodes().stream()
            .filter(each -> node == null || each.name().equals(node))
            .toList();
    AssessmentQueries queries =
        AssessmentQueries.of(
            new ClusterAssessment(
                assessment.quorate(),
                assessment.management(),
                nodes,
                assessment.resources(),
                List.of(),
                List.of()),
            true);
    BulletList nodeList = new BulletList();
    NodeSection.write(queries, nodeList);
    if (node != null) {
      return nodeList.toString();
    }
    BulletList resourceList = new BulletList();
    ResourceSection.write(queries, resourceList);
    return nodeList + "\n" + resourceList;
  }

  /**
   * Writes where a resource runs, like {@code crm_resource --locate}: one line for each node.
   *
   * @param resource the name of a resource, with or without an instance number
   */
  public static String locations(ClusterAssessment assessment, String resource) {
    List<String> lines =
        assessment
            .resourcesNamed(resource)
            .flatMap(ResourceAssessment::primitives)
            .flatMap(primitive ->
                primitive.activeOn().stream()
                    .map(node -> location(resource, node, primitive.roles().get(node))))
            .distinct()
            .sorted(NaturalOrder.NAMES)
            .toList();
    return lines.isEmpty() ? "resource " + resource + " is NOT running" : String.join("\n", lines);
  }

  private static String location(String resource, String node, @Nullable Role role) {
    String suffix = role == Role.PROMOTED ? " " + role.label() : "";
    return "resource " + resource + " is running on: " + node + suffix;
  }

  /** Writes the recorded operations of a node, like {@code crm_resource --list-operations}. */
  public static String operations(NodeState node, ClusterAssessment assessment) {
    Map<String, Role> roles = new HashMap<>();
    assessment
        .primitives()
        .filter(primitive -> primitive.activeOn().contains(node.name()))
        .forEach(primitive -> {
          roles.put(primitive.id(), primitive.role());
          roles.put(primitive.baseName(), primitive.role());
        });
    List<String> lines = new ArrayList<>();
    for (ResourceHistory history : node.history()) {
      Role role = roles.getOrDefault(history.resource(), Role.STOPPED);
      history.operations().stream()
          .sorted(Comparator.comparingInt(OperationRecord::callId))
          .forEach(operation -> lines.add(operationLine(node, history, role, operation)));
    }
    return String.join("\n", lines);
  }

  private static String operationLine(
      NodeState node, ResourceHistory history, Role role, OperationRecord operation) {
    return "%s\t(%s):\t %s: %s (node=%s, call=%d, rc=%d, last-rc-change='%s'): %s"
        .formatted(
            history.resource(),
            history.agent(),
            role.label(),
            operation.key(),
            node.name(),
            operation.callId(),
            operation.exitCode(),
            Instant.ofEpochSecond(operation.lastChange()),
            operation.status() == PENDING ? "pending" : "complete");
  }
}
