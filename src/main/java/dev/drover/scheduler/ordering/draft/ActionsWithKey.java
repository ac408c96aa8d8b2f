package dev.drover.scheduler.ordering.draft;

import dev.drover.model.task.TaskName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds one resource's actions that share a key, at most one for each node, oldest first.
 *
 * <p>Resources are probed on every node. If there are many nodes, an index finds the action of a
 * node.
 */
public final class ActionsWithKey {
  private static final int INDEX_THRESHOLD = 8;

  final String key;

  /** The next key of the same resource, or null. */
  @Nullable ActionsWithKey next;

  /** The task of a non-recurring action with its default key; null for other keys. */
  @Nullable TaskName nonRecurringTask;

  private final List<ActionDraft> actionDrafts = new ArrayList<>(2);
  private int withoutNodeCount;
  private @Nullable Map<String, ActionDraft> byNode;

  /** One bit for the hash code of each node that has an action; several nodes may share a bit. */
  private long nodeHashBits;

  private @Nullable TaskName timeoutTask;
  private Map<String, String> timeouts = Map.of();

  ActionsWithKey(String key) {
    this.key = key;
  }

  /** Returns the actions, oldest first. */
  List<ActionDraft> actionDrafts() {
    return actionDrafts;
  }

  void add(ActionDraft actionDraft) {
    actionDrafts.add(actionDraft);
    if (actionDraft.node == null) {
      withoutNodeCount++;
    } else {
      index(actionDraft, actionDraft.node);
    }
  }

  private void index(ActionDraft actionDraft, String node) {
    nodeHashBits |= hashBit(node);
    if (byNode != null) {
      byNode.putIfAbsent(node, actionDraft);
    }
  }

  private static long hashBit(String node) {
    return 1L << node.hashCode();
  }

  /**
   * Returns the action on a node, or any action if no node is given. An action without a node is
   * assigned to the first node that is requested.
   */
  @Nullable ActionDraft findOrAssign(@Nullable String node) {
    if (node != null && withoutNodeCount == 0) {
      if ((nodeHashBits & hashBit(node)) == 0) {
        return null;
      }
      if (actionDrafts.size() >= INDEX_THRESHOLD) {
        return byNode().get(node);
      }
    }
    for (ActionDraft actionDraft : actionDrafts) {
      if (node == null || node.equals(actionDraft.node)) {
        return actionDraft;
      }
      if (actionDraft.node == null) {
        actionDraft.node = node;
        withoutNodeCount--;
        index(actionDraft, node);
        return actionDraft;
      }
    }
    return null;
  }

  /**
   * Returns the index by node. It is created on demand, because most resources are probed only once
   * on each node.
   */
  private Map<String, ActionDraft> byNode() {
    if (byNode == null) {
      byNode = new HashMap<>();
      for (ActionDraft actionDraft : actionDrafts) {
        if (actionDraft.node != null) {
          byNode.putIfAbsent(actionDraft.node, actionDraft);
        }
      }
    }
    return byNode;
  }

  /**
   * Returns the start delay and timeout of an action. They are looked up once for all actions with
   * the same task.
   */
  public Map<String, String> timeouts(
      ActionDraft actionDraft, Function<ActionDraft, Map<String, String>> timeoutLookup) {
    if (!actionDraft.task.equals(timeoutTask)) {
      timeoutTask = actionDraft.task;
      timeouts = timeoutLookup.apply(actionDraft);
    }
    return timeouts;
  }
}
