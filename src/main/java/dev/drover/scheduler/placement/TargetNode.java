package dev.drover.scheduler.placement;

import dev.drover.scheduler.facts.NodeTable.NodeEntry;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Represents a node during placement, with what has been placed on it so far. */
final class TargetNode {
  final int index;
  final String id;
  final String name;

  /** The capacity that resources which cannot leave do not use. */
  final Map<String, Integer> capacity;

  final Map<String, Integer> freeCapacity = new TreeMap<>();

  /** Whether resources can start here now. */
  boolean isUsable;

  /** Whether resources can start here once the node's connection is placed. */
  boolean isUsableWhenConnected;

  /** Whether the node is a member that is offline or shutting down. */
  boolean isGone;

  boolean isReserved;
  boolean isEmptiedOneByOne;
  @Nullable ScoredResource connection;
  @Nullable ScoredResource container;

  int resourceCount;

  /** Whether a primitive that is active here was placed on another node. */
  boolean isBeingLeft;

  TargetNode(int index, NodeEntry entry, Map<String, Integer> capacity) {
    this.index = index;
    this.id = entry.id();
    this.name = entry.name();
    this.capacity = capacity;
  }

  /** Forgets what has been placed here. */
  void clear() {
    freeCapacity.clear();
    freeCapacity.putAll(capacity);
    resourceCount = 0;
    isBeingLeft = false;
  }

  /** Returns whether resources can start here, now or once the node's connection is placed. */
  boolean isAvailable() {
    return canRunResources() || isUsableWhenConnected;
  }

  boolean canRunResources() {
    return connection == null || !connection.isDecided || connection.isHeld()
        ? isUsable
        : connection.node != null && (isUsable || isUsableWhenConnected);
  }

  /** Returns the node that runs this guest node's container, or else this node. */
  TargetNode host() {
    return container == null || container.node == null ? this : container.node;
  }

  /** Returns what is missing of each capacity; empty if the amounts fit. */
  Map<String, Integer> findShortage(Map<String, Integer> required) {
    if (required.isEmpty()) {
      return Map.of();
    }
    Map<String, Integer> missing = new TreeMap<>();
    required.forEach((kind, amount) -> {
      int free = freeCapacity.getOrDefault(kind, 0);
      if (amount > 0 && amount > free) {
        missing.put(kind, amount - free);
      }
    });
    return missing;
  }

  /** Returns in how many capacities this node has more left than another, minus the reverse. */
  int compareFreeCapacity(TargetNode other) {
    int balance = 0;
    for (Map.Entry<String, Integer> free : freeCapacity.entrySet()) {
      balance +=
          Integer.compare(free.getValue(), other.freeCapacity.getOrDefault(free.getKey(), 0));
    }
    return balance;
  }
}
