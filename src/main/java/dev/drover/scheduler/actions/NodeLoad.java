package dev.drover.scheduler.actions;

import dev.drover.scheduler.facts.NodeTable.NodeEntry;
import dev.drover.scheduler.facts.PrimitiveDefinition;
import dev.drover.scheduler.placement.CapacityAmounts;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Calculates whether a node has capacity for a primitive in the middle of a transition. */
final class NodeLoad {
  private final PlanningInput input;
  private final CapacityAmounts amounts;
  private final Map<String, Integer> capacity;
  private final List<ScheduledResource> active;

  NodeLoad(PlanningInput input, CapacityAmounts amounts, NodeEntry node) {
    this.input = input;
    this.amounts = amounts;
    capacity = amounts.ofNode(node);
    active =
        input.decisionInput().resources().all().stream()
            .filter(each -> each.isPrimitive() && input.stateOf(each).isActiveOn(node.id()))
            .toList();
  }

  /**
   * Returns whether some primitives fit on the node in addition to those that are there by then.
   *
   * @param stopped the primitives that have stopped on the node by then
   * @param started the primitives that have started on the node by then
   */
  boolean fits(
      Collection<ScheduledResource> arriving,
      Collection<ScheduledResource> stopped,
      Collection<ScheduledResource> started) {
    Set<ScheduledResource> present = new HashSet<>(active);
    stopped.forEach(present::remove);
    present.addAll(started);
    Map<String, Long> added =
        sum(arriving.stream().filter(each -> !present.contains(each)).toList());
    Map<String, Long> used = sum(present);
    return added.keySet().stream()
        .filter(name -> added.getOrDefault(name, 0L) > 0)
        .allMatch(name ->
            used.getOrDefault(name, 0L) + added.getOrDefault(name, 0L)
                <= capacity.getOrDefault(name, 0));
  }

  private Map<String, Long> sum(Collection<ScheduledResource> primitives) {
    Map<String, Long> total = new HashMap<>();
    for (ScheduledResource primitive : primitives) {
      PrimitiveDefinition definition = input.decisionInput().resources().primitiveOf(primitive);
      if (definition != null) {
        amounts
            .requiredBy(primitive.id(), definition.utilization())
            .forEach((name, amount) -> total.merge(name, (long) amount, Long::sum));
      }
    }
    return total;
  }
}
