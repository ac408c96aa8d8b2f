package dev.drover.controller.transition;

import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.state.NodeDraft;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the name under which a node's history records a resource. Instances of an anonymous clone
 * are recorded without their number, but older histories may contain a number.
 */
public final class RecordedResourceNames {
  private final Map<String, ResourceAssessment> assessments = new HashMap<>();
  private final Set<String> uniqueInstances = new HashSet<>();
  private final Set<String> remoteNodes = new HashSet<>();

  public RecordedResourceNames(ClusterAssessment assessment) {
    assessment.resources().forEach(resource -> add(resource, false));
    for (NodeAssessment node : assessment.nodes()) {
      if (node.kind() != NodeKind.MEMBER) {
        remoteNodes.add(node.name());
      }
    }
  }

  private void add(ResourceAssessment resource, boolean isParentUnique) {
    assessments.put(resource.id(), resource);
    assessments.putIfAbsent(resource.baseName(), resource);
    if (isParentUnique || resource.unique()) {
      uniqueInstances.add(resource.id());
    }
    resource.members().forEach(member -> add(member, uniqueInstances.contains(resource.id())));
  }

  /**
   * Returns the assessment of a resource, or of any instance if the name has no number; null if the
   * decision does not contain it.
   */
  public @Nullable ResourceAssessment assessment(String resource) {
    return assessments.get(resource);
  }

  /** Returns every name that {@link #assessment} accepts. */
  public Set<String> resourceNames() {
    return Set.copyOf(assessments.keySet());
  }

  /** Whether a resource is known only from the history. */
  boolean isRemoved(String resource) {
    ResourceAssessment assessment = assessments.get(resource);
    return assessment != null && assessment.removed();
  }

  /** Whether a node is a remote or guest node. */
  public boolean isRemote(String node) {
    return remoteNodes.contains(node);
  }

  /** Returns the name that agents get for the resource on every node. */
  public String agentName(String resource) {
    ResourceAssessment assessment = assessments.get(resource);
    if (assessment == null) {
      return resource;
    }
    if (assessment.removed()) {
      return Objects.requireNonNullElse(assessment.historyName(), resource);
    }
    return uniqueInstances.contains(resource) ? resource : assessment.baseName();
  }

  /** Returns the id that the decision has given to each active primitive on each node. */
  public Map<Instance, String> activeInstances() {
    Map<Instance, String> active = new HashMap<>();
    for (ResourceAssessment resource : assessments.values()) {
      if (resource.kind() == ResourceKind.PRIMITIVE) {
        resource
            .activeOn()
            .forEach(
                node -> active.put(new Instance(agentName(resource.id()), node), resource.id()));
      }
    }
    return active;
  }

  /** Returns the resource and node of an action; null if it lacks one of them. */
  public @Nullable Instance instanceOf(Action action) {
    return action.resource() == null || action.node() == null
        ? null
        : new Instance(agentName(action.resource()), action.node());
  }

  /** Returns the name of the history that records the resource on a node. */
  public String historyName(NodeDraft node, String resource) {
    String configured = agentName(resource);
    if (node.hasHistory(configured)) {
      return configured;
    }
    ResourceAssessment assessment = assessments.get(resource);
    String historyName = assessment == null ? null : assessment.historyName();
    return Stream.of(historyName, resource)
        .filter(Objects::nonNull)
        .filter(node::hasHistory)
        .findFirst()
        .orElse(configured);
  }
}
