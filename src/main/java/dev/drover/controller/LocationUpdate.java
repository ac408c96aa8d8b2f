package dev.drover.controller;

import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.fact.MoveCause;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterMemory.Location;
import dev.drover.model.status.ClusterState;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Updates the remembered locations from one decision. The cause of a move is noted when a resource
 * is to leave, because it may start elsewhere much later.
 */
final class LocationUpdate {
  private final ClusterMemory memory;
  private final ExecutableDecision decision;
  private final MoveCauseFinder causes;
  private final long now;
  private final Map<String, Location> changed = new HashMap<>();
  private final List<String> tracked = new ArrayList<>();
  private final DepartureReasons reasons;
  private boolean hasNewLocation;

  LocationUpdate(
      ClusterState state, ExecutableDecision decision, DepartureReasons reasons, long now) {
    this.memory = state.status().memory();
    this.decision = decision;
    this.causes = new MoveCauseFinder(state, decision);
    this.reasons = reasons;
    this.now = now;
  }

  /** Returns the updated memory; the same object if nothing has changed. */
  ClusterMemory apply() {
    for (ResourceAssessment outermost : decision.decision().assessment().resources()) {
      Map<String, List<ResourceAssessment>> promotable = new HashMap<>();
      visit(outermost, outermost, false, false, promotable);
      promotable.forEach((name, instances) -> update(name, Role.PROMOTED, instances, outermost));
    }
    changed.putAll(reasons.explain());
    if (changed.isEmpty() && tracked.size() == memory.locations().size()) {
      return memory;
    }
    Map<String, Location> locations = new TreeMap<>();
    tracked.forEach(
        name -> locations.put(name, changed.getOrDefault(name, memory.locations().get(name))));
    return memory.withLocations(locations);
  }

  /** Whether a resource was found on a node that the memory did not name. */
  boolean hasNewLocation() {
    return hasNewLocation;
  }

  /** Updates the primitives of a resource, and collects those that can be promoted by name. */
  private void visit(
      ResourceAssessment resource,
      ResourceAssessment outermost,
      boolean isUnique,
      boolean isPromotable,
      Map<String, List<ResourceAssessment>> promotable) {
    if (resource.removed()) {
      return;
    }
    for (ResourceAssessment member : resource.members()) {
      boolean isClone = resource.kind() == ResourceKind.CLONE;
      visit(
          member,
          outermost,
          isClone ? resource.unique() : isUnique,
          isClone ? resource.promotable() : isPromotable,
          promotable);
    }
    if (resource.kind() != ResourceKind.PRIMITIVE) {
      return;
    }
    if (isPromotable) {
      promotable.computeIfAbsent(resource.baseName(), name -> new ArrayList<>()).add(resource);
    } else if (isUnique || resource.id().equals(resource.baseName())) {
      // The instances of an anonymous clone are interchangeable, and do not move.
      update(resource.id(), Role.STARTED, List.of(resource), outermost);
    }
  }

  private void update(
      String name, Role role, List<ResourceAssessment> instances, ResourceAssessment outermost) {
    List<String> next = new ArrayList<>(1);
    List<String> holders = new ArrayList<>(1);
    boolean isSettled = true;
    for (ResourceAssessment instance : instances) {
      ResourcePlacement placement = decision.decision().placements().get(instance.id());
      if (placement != null && placement.node() != null && hasRole(placement.nextRole(), role)) {
        next.add(placement.node());
      }
      for (String node : instance.activeOn()) {
        if (hasRole(instance.roles().getOrDefault(node, instance.role()), role)) {
          holders.add(node);
          isSettled &= !isArriving(instance) && (!instance.failed() || causes.isLost(node));
        }
      }
    }
    if (next.size() > 1) {
      return; // several promoted instances have no single location
    }
    Location known = memory.locations().get(name);
    Location location = known != null && known.role() == role ? known : null;
    if (holders.size() == 1 && isSettled) {
      location = found(location, role, holders.get(0));
    }
    if (location == null) {
      return;
    }
    boolean isThere = holders.contains(location.node());
    if (!next.contains(location.node()) && location.departure() == null) {
      location = location.withDeparture(causes.find(outermost, location, isThere));
    } else if (next.contains(location.node()) && isThere && location.departure() != null) {
      location = location.withDeparture(null);
    }
    location =
        reasons.note(
            name,
            location,
            instances,
            isThere && next.contains(location.node()),
            !next.isEmpty(),
            causes::hasOwnFailure);
    tracked.add(name);
    if (location != known) {
      changed.put(name, location);
    }
  }

  /**
   * Returns the location of a resource that runs on a node, even if the cluster did not start it.
   */
  private Location found(@Nullable Location last, Role role, String node) {
    if (last != null && last.node().equals(node)) {
      return last;
    }
    hasNewLocation = true;
    return last == null
        ? new Location(role, node, now, null, List.of())
        : last.movedTo(node, Objects.requireNonNullElse(last.departure(), MoveCause.OPERATOR), now);
  }

  private static boolean hasRole(Role actual, Role tracked) {
    return tracked == Role.PROMOTED ? actual == Role.PROMOTED : actual.isActive();
  }

  private static boolean isArriving(ResourceAssessment instance) {
    return instance.pending() != null && instance.pending().task() != Task.MONITOR;
  }
}
