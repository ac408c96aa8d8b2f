package dev.drover.controller;

import dev.drover.model.Role;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.Destination;
import dev.drover.model.status.InstanceName;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.List;

/** Keeps the destinations in the cluster's memory up to date. */
final class DestinationUpdate {
  private DestinationUpdate() {}

  /** Replaces all destinations by those of a new transition. */
  static ClusterMemory afterDecision(ClusterMemory memory, Decision decision) {
    List<Destination> destinations = new ArrayList<>();
    for (Action action : decision.transition().executedActions()) {
      Task task = action.task().known();
      boolean isArrival = task == Task.START || task == Task.MIGRATE_FROM || task == Task.PROMOTE;
      if (isArrival && action.resource() != null && action.node() != null) {
        destinations.add(new Destination(action.resource(), action.node(), task == Task.PROMOTE));
      }
    }
    return memory.withDestinations(destinations);
  }

  /**
   * Removes a destination that has been reached.
   *
   * @param resource the name that the agent gets, which lacks the number of an anonymous instance
   */
  static ClusterMemory afterArrival(ClusterMemory memory, String resource, String node, Role role) {
    List<Destination> remaining = new ArrayList<>(memory.plannedDestinations());
    boolean isReached =
        remaining.removeIf(each ->
            each.node().equals(node)
                && each.isPromotion() == (role == Role.PROMOTED)
                && (each.primitive().equals(resource)
                    || InstanceName.primitiveOf(each.primitive()).equals(resource)));
    return isReached ? memory.withDestinations(remaining) : memory;
  }
}
