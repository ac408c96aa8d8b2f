package dev.drover.scheduler.actions;

import dev.drover.model.ResourceKind;
import dev.drover.model.fact.BundleReplica;
import dev.drover.model.fact.Colocation;
import dev.drover.scheduler.assessment.EvaluatedHistories;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.placement.CapacityAmounts;
import dev.drover.scheduler.resources.Placement;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import dev.drover.scheduler.resources.ValuesByResource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds what the planning of actions reads from earlier stages.
 *
 * @param placements the placements by primitive id; a missing primitive is placed on no node
 * @param colocations the configured colocations that the rules have confirmed
 */
public record PlanningInput(
    DecisionInput decisionInput,
    EvaluatedHistories histories,
    ValuesByResource<PrimitiveState> states,
    Map<String, Placement> placements,
    List<Colocation> colocations,
    CapacityAmounts capacities) {

  /** Returns the outermost resources in the order of their placement. */
  List<ScheduledResource> roots() {
    return decisionInput.resources().roots();
  }

  @Nullable ScheduledResource find(String id) {
    return decisionInput.resources().find(id);
  }

  PrimitiveState stateOf(ScheduledResource primitive) {
    return states.get(primitive, PrimitiveState.STOPPED);
  }

  Placement placementOf(ScheduledResource primitive) {
    return placements.getOrDefault(primitive.id(), Placement.NONE);
  }

  String nodeName(String id) {
    return decisionInput.nodes().nameOf(id);
  }

  /** Returns the replicas of a bundle; none for other resources. */
  List<BundleReplica> replicasOf(ScheduledResource resource) {
    return decisionInput.replicas().getOrDefault(resource.id(), List.of());
  }

  /**
   * Returns whether a primitive is the address of a bundle's container, or the connection to it.
   */
  boolean isAccessToContainer(ScheduledResource primitive) {
    ScheduledResource parent = primitive.parent();
    return parent != null
        && parent.kind() == ResourceKind.BUNDLE
        && primitive.isPrimitive()
        && replicasOf(parent).stream().noneMatch(each -> each.container().equals(primitive.id()));
  }
}
