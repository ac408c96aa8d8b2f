package dev.drover.scheduler.assessment;

import dev.drover.model.ResourceKind;
import dev.drover.model.fact.BundleReplica;
import dev.drover.scheduler.facts.ResourceTable;
import dev.drover.scheduler.facts.SortedHistory;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the resource instance that a recorded history belongs to. Histories do not distinguish the
 * instances of an anonymous clone. A history is matched with the instance that is on the same node
 * already, else with one that is on no node, else with a new surplus instance.
 */
final class InstanceMatcher {
  private final ResourceTable resources;

  /** The bundled instances by the guest node of their container. */
  private final Map<String, String> instanceByGuestNode = new HashMap<>();

  /** The node of each instance of an anonymous clone that is on one, and of its primitives. */
  private final Map<ScheduledResource, String> occupiedNodes = new HashMap<>();

  InstanceMatcher(ResourceTable resources, Map<String, List<BundleReplica>> bundles) {
    this.resources = resources;
    for (List<BundleReplica> replicas : bundles.values()) {
      for (BundleReplica replica : replicas) {
        if (!replica.service().isEmpty()) {
          instanceByGuestNode.put(replica.connection(), replica.service());
        }
      }
    }
  }

  /**
   * Returns the primitive that a history belongs to.
   *
   * @param isPresent whether the history shows that it is active, or has a pending operation
   * @param mayUseNumber whether the history may occupy an instance of an anonymous clone; if not, a
   *     surplus instance is added
   */
  ScheduledResource find(SortedHistory history, boolean isPresent, boolean mayUseNumber) {
    if (history.primitive().isRemoved()) {
      return resources.addRemovedResource(history.primitive());
    }
    ScheduledResource sameName = history.resourceOfSameName();
    if (sameName == null) {
      // A surplus instance may have been added since the history was read.
      sameName = resources.find(history.recordedHistory().resource());
    }
    ScheduledResource match =
        sameName != null ? sameName : resources.find(history.primitive().name() + ":0");
    if (match == null) {
      match = resources.find(history.primitive().name());
    }
    if (match == null) {
      return resources.addRemovedResource(history.primitive());
    }
    ScheduledResource clone = match.enclosingClone();
    if (clone == null || clone.cloneOptions() == null) {
      return match;
    }
    if (clone.cloneOptions().globallyUnique()) {
      return match;
    }
    if (clone.outermost().kind() == ResourceKind.BUNDLE) {
      return findBundledInstance(history);
    }
    ScheduledResource instance = instanceFor(clone, history, mayUseNumber);
    ScheduledResource primitive = primitiveOf(instance, history);
    if (isPresent) {
      occupiedNodes.put(instance, history.node());
      occupiedNodes.put(primitive, history.node());
    }
    return primitive;
  }

  /**
   * Returns the instance of an anonymous clone for a history; it may be a group. If a node already
   * runs the same primitive under another name, the history gets a surplus instance, so that each
   * is stopped by its own name.
   */
  private ScheduledResource instanceFor(
      ScheduledResource clone, SortedHistory history, boolean mayUseNumber) {
    boolean needsSurplus = !mayUseNumber;
    for (ScheduledResource instance : clone.members()) {
      if (history.node().equals(occupiedNodes.get(instance))) {
        if (!occupiedNodes.containsKey(primitiveOf(instance, history))) {
          return instance;
        }
        needsSurplus = true;
      }
    }
    for (ScheduledResource instance : clone.members()) {
      if (!occupiedNodes.containsKey(instance) && (instance.isRemoved() || !needsSurplus)) {
        return instance;
      }
    }
    return resources.addSurplusInstance(clone);
  }

  private static ScheduledResource primitiveOf(ScheduledResource instance, SortedHistory history) {
    return instance
        .primitives()
        .filter(primitive -> primitive.baseName().equals(history.primitive().name()))
        .findFirst()
        .orElseThrow();
  }

  private ScheduledResource findBundledInstance(SortedHistory history) {
    ScheduledResource instance =
        resources.find(instanceByGuestNode.getOrDefault(history.node(), ""));
    boolean isSamePrimitive =
        instance != null && instance.baseName().equals(history.primitive().name());
    return instance == null || !isSamePrimitive
        ? resources.addRemovedResource(history.primitive())
        : instance;
  }
}
