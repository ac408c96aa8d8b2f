package dev.drover.format.report;

import dev.drover.model.ResourceKind;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Answers questions that reports ask about an assessment.
 *
 * @param showsPending whether the report mentions pending operations
 */
record AssessmentQueries(
    ClusterAssessment assessment,
    Map<String, NodeAssessment> nodes,
    Set<String> nodesWithResources,
    boolean showsPending) {
  static AssessmentQueries of(ClusterAssessment assessment, boolean pending) {
    Map<String, NodeAssessment> nodes = new LinkedHashMap<>();
    assessment.nodes().forEach(node -> nodes.put(node.name(), node));
    Set<String> nodesWithResources =
        assessment
            .primitives()
            .map(ResourceAssessment::activeOn)
            .flatMap(Collection::stream)
            .collect(Collectors.toUnmodifiableSet());
    return new AssessmentQueries(assessment, nodes, nodesWithResources, pending);
  }

  /** Returns whether any resource is active on a node. */
  boolean hasActiveResources(NodeAssessment node) {
    return nodesWithResources.contains(node.name());
  }

  /** Returns whether a node is offline and still has to be fenced. */
  boolean isOfflineAndUnclean(@Nullable String name) {
    NodeAssessment node = name == null ? null : nodes.get(name);
    return node != null && !node.online() && node.uncleanReason() != null;
  }

  /** Returns whether every primitive of a resource is active. */
  boolean isFullyActive(ResourceAssessment resource) {
    return resource.kind() == ResourceKind.PRIMITIVE
        ? resource.activeOn().stream().anyMatch(node -> countsAsActiveOn(resource, node))
        : resource.primitives().allMatch(this::isFullyActive);
  }

  /** Returns whether at least one primitive of a resource is active. */
  boolean isPartlyActive(ResourceAssessment resource) {
    return resource.primitives().anyMatch(this::isFullyActive);
  }

  /**
   * Returns whether a resource counts as active on a node. A managed resource does not if the node
   * is offline and clean.
   */
  private boolean countsAsActiveOn(ResourceAssessment resource, String name) {
    NodeAssessment node = nodes.get(name);
    return node == null || node.uncleanReason() != null || node.online() || !resource.managed();
  }

  /** Returns the nodes on which any primitive of a resource is active. */
  static List<String> nodesOf(ResourceAssessment resource) {
    return resource.primitives().flatMap(part -> part.activeOn().stream()).distinct().toList();
  }
}
