package dev.drover.scheduler.ordering.draft;

import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.draft.OrderingInput.NodeAvailability;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import dev.drover.scheduler.resources.ValuesByResource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds or creates the actions of one decision.
 *
 * <p>There is one action for each key and node. A repeated request may make the action required,
 * but never optional again. It also checks again whether the action can run.
 */
public final class ActionRegistry {
  private final OrderingInput orderingInput;
  private final List<ActionDraft> all = new ArrayList<>();
  private final List<ActionDraft> inCreationOrder = new ArrayList<>();
  private final ValuesByResource<ResourceActionIndex> actionsByResource = new ValuesByResource<>();
  private final Map<String, ActionDraft> actionsWithoutResource = new HashMap<>();
  private @Nullable NodeAvailability lastNode;
  private boolean hasStopOrDemotion;
  private boolean hasProbe;
  private final List<NotificationBoundaries> notificationBoundaries = new ArrayList<>();

  public ActionRegistry(OrderingInput orderingInput) {
    this.orderingInput = orderingInput;
  }

  /** Returns the key of a resource's action, such as {@code web_monitor_10000}. */
  public static String key(String resource, TaskName task, long intervalMs) {
    return resource + "_" + task + "_" + intervalMs;
  }

  /**
   * Finds or creates a resource's action on a node. Without a node, any action with the same key is
   * returned.
   */
  public ActionDraft findOrCreate(
      ScheduledResource scheduledResource,
      TaskName task,
      long intervalMs,
      @Nullable String node,
      boolean required) {
    ResourceActionIndex actionIndex = actionsOf(scheduledResource);
    return findOrCreate(
        actionIndex,
        actionIndex.withKey(task, intervalMs),
        scheduledResource,
        task,
        intervalMs,
        node,
        required);
  }

  /**
   * Finds or creates a resource's action whose key does not follow from its task, such as a
   * notification.
   */
  public ActionDraft findOrCreate(
      ScheduledResource scheduledResource,
      String key,
      TaskName task,
      long intervalMs,
      @Nullable String node,
      boolean required) {
    ResourceActionIndex actionIndex = actionsOf(scheduledResource);
    return findOrCreate(
        actionIndex, actionIndex.withKey(key), scheduledResource, task, intervalMs, node, required);
  }

  private ActionDraft findOrCreate(
      ResourceActionIndex actionIndex,
      ActionsWithKey sameKey,
      ScheduledResource scheduledResource,
      TaskName task,
      long intervalMs,
      @Nullable String node,
      boolean required) {
    ActionDraft actionDraft = sameKey.findOrAssign(node);
    if (actionDraft == null) {
      actionDraft =
          new ActionDraft(
              all.size() + 1, kindOf(task), sameKey, scheduledResource, task, intervalMs, node);
      actionDraft.required = required;
      actionDraft.managed = actionIndex.state.managed();
      hasStopOrDemotion |= scheduledResource.isPrimitive() && task.isStopOrDemote();
      hasProbe |= intervalMs == 0 && task == Task.MONITOR;
      actionDraft.runsWithoutNode = task == Task.DELETE_HISTORY;
      all.add(actionDraft);
      inCreationOrder.add(actionDraft);
      actionIndex.add(actionDraft, sameKey);
    }
    updateRequired(actionDraft, required);
    updateRunnable(actionDraft);
    return actionDraft;
  }

  /**
   * Finds or creates a resource's pseudo action, such as the start of a group.
   *
   * @param runnable true to mark it runnable, false to leave it unchanged
   */
  public ActionDraft pseudoAction(
      ScheduledResource scheduledResource, TaskName task, boolean required, boolean runnable) {
    return pseudoAction(
        scheduledResource, key(scheduledResource.id(), task, 0), task, required, runnable);
  }

  /** Finds or creates a resource's pseudo action whose key does not follow from its task. */
  public ActionDraft pseudoAction(
      ScheduledResource scheduledResource,
      String key,
      TaskName task,
      boolean required,
      boolean runnable) {
    ActionDraft actionDraft = findOrCreate(scheduledResource, key, task, 0, null, required);
    actionDraft.pseudo = true;
    if (runnable) {
      actionDraft.runnable = true;
    }
    return actionDraft;
  }

  /** Finds or creates a pseudo action that belongs to no resource. */
  public ActionDraft pseudoAction(String name) {
    ActionDraft actionDraft = actionsWithoutResource.get(name);
    return actionDraft != null
        ? actionDraft
        : addWithoutResource(ExecutorKind.PSEUDO, name, TaskName.of(name), null);
  }

  /** Finds or creates the pseudo action that marks when a node has free capacity again. */
  public ActionDraft capacityFreedAction(String node) {
    ActionDraft actionDraft = pseudoAction("load_stopped_" + orderingInput.nodeName(node));
    actionDraft.node = node;
    actionDraft.required = true;
    return actionDraft;
  }

  /**
   * Finds or creates an action that the cluster itself executes on a node, such as {@code
   * do_shutdown-NAME}.
   */
  public ActionDraft clusterAction(TaskName task, String node, boolean required) {
    String key = task + "-" + orderingInput.nodeName(node);
    ActionDraft found = actionsWithoutResource.get(key);
    ActionDraft actionDraft =
        found != null ? found : addWithoutResource(ExecutorKind.CLUSTER, key, task, node);
    actionDraft.required |= required;
    return actionDraft;
  }

  /**
   * Finds or creates the fencing of a node.
   *
   * @param fencingOperation the operation of the fencing device: {@code reboot}, {@code off} or
   *     {@code on}
   */
  public ActionDraft fencingAction(
      String node, String fencingOperation, boolean required, @Nullable String reason) {
    String key = "stonith-" + orderingInput.nodeName(node) + "-" + fencingOperation;
    ActionDraft found = actionsWithoutResource.get(key);
    ActionDraft actionDraft =
        found != null ? found : addWithoutResource(ExecutorKind.FENCE, key, Task.FENCE, node);
    if (found == null) {
      actionDraft.putParameter("stonith_action", fencingOperation);
    }
    actionDraft.required |= required;
    if (reason != null) {
      actionDraft.addReason(reason);
    }
    return actionDraft;
  }

  /**
   * Stores the boundaries of notifications that are created later, when it is known which actions
   * are executed.
   */
  void add(NotificationBoundaries boundaries) {
    notificationBoundaries.add(boundaries);
  }

  public List<NotificationBoundaries> notificationBoundaries() {
    return notificationBoundaries;
  }

  /** Turns a recurring operation that runs on a node into its cancellation. */
  public ActionDraft changeToCancel(
      ScheduledResource scheduledResource, TaskName task, long intervalMs, String node) {
    ActionDraft actionDraft = findOrCreate(scheduledResource, task, intervalMs, node, true);
    actionsOf(scheduledResource).changeTask(actionDraft, Task.CANCEL);
    actionDraft.putParameter("operation", task.text());
    actionDraft.task = Task.CANCEL;
    actionDraft.required = true;
    return actionDraft;
  }

  /** Returns all actions by id; ids start at 1. */
  public List<ActionDraft> all() {
    return Collections.unmodifiableList(all);
  }

  /**
   * Returns all actions in the order of their creation. Neighbours in this list share data and are
   * close in memory.
   */
  public List<ActionDraft> inCreationOrder() {
    return Collections.unmodifiableList(inCreationOrder);
  }

  /**
   * Sorts the newest actions by node, and renumbers them as if they had been created node by node.
   * They must not have any dependencies yet.
   *
   * @param from the number of actions before them
   * @param nodes the nodes of the actions, in order
   */
  public void sortByNode(int from, List<String> nodes) {
    Map<String, List<ActionDraft>> byNode = new HashMap<>();
    nodes.forEach(node -> byNode.put(node, new ArrayList<>()));
    for (ActionDraft actionDraft : all.subList(from, all.size())) {
      Objects.requireNonNull(byNode.get(actionDraft.node)).add(actionDraft);
    }
    int position = from;
    for (String node : nodes) {
      for (ActionDraft actionDraft : Objects.requireNonNull(byNode.get(node))) {
        all.set(position++, actionDraft);
        actionDraft.id = position;
      }
    }
  }

  /** Returns whether any primitive has a stop or a demotion, and so may restart. */
  public boolean hasStopOrDemotion() {
    return hasStopOrDemotion;
  }

  /** Returns whether any resource is probed. */
  public boolean hasProbe() {
    return hasProbe;
  }

  /** Returns a resource's own actions of a task, with any interval and key, oldest first. */
  public List<ActionDraft> of(ScheduledResource scheduledResource, TaskName task) {
    ResourceActionIndex actionIndex = actionsByResource.get(scheduledResource);
    return actionIndex == null ? List.of() : actionIndex.ofTask(task);
  }

  /** Returns all of a resource's own actions, oldest first. */
  public List<ActionDraft> of(ScheduledResource scheduledResource) {
    return actionsOf(scheduledResource).byTask().stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparingInt(actionDraft -> actionDraft.id))
        .toList();
  }

  /** Returns a resource's own actions of a task with an interval, oldest first. */
  public List<ActionDraft> of(ScheduledResource scheduledResource, TaskName task, long intervalMs) {
    ResourceActionIndex actionIndex = actionsByResource.get(scheduledResource);
    return actionIndex == null ? List.of() : actionIndex.withKey(task, intervalMs).actionDrafts();
  }

  /**
   * Returns the reference to a resource's task.
   *
   * @param written the task as in a {@link TaskDependency}
   */
  public TaskReference taskReference(ScheduledResource scheduledResource, TaskName written) {
    return actionsOf(scheduledResource).taskReference(written);
  }

  /** Returns a resource's own actions with a key, oldest first. */
  public List<ActionDraft> withKey(ScheduledResource scheduledResource, String key) {
    return actionsOf(scheduledResource).withKey(key).actionDrafts();
  }

  /**
   * Returns the newest action of a task, or null if there is none.
   *
   * @param node the node of the action, or null for any
   */
  public @Nullable ActionDraft find(
      ScheduledResource scheduledResource, TaskName task, @Nullable String node) {
    List<ActionDraft> candidates = of(scheduledResource, task);
    for (int i = candidates.size() - 1; i >= 0; i--) {
      ActionDraft actionDraft = candidates.get(i);
      if (node == null || node.equals(actionDraft.node)) {
        return actionDraft;
      }
    }
    return null;
  }

  /** Returns the state of a resource. This is the fastest way if the resource has actions. */
  public PrimitiveState stateOf(ScheduledResource scheduledResource) {
    return actionsOf(scheduledResource).state;
  }

  private ResourceActionIndex actionsOf(ScheduledResource scheduledResource) {
    ResourceActionIndex actionIndex = actionsByResource.get(scheduledResource);
    if (actionIndex == null) {
      actionIndex =
          new ResourceActionIndex(scheduledResource, orderingInput.stateOf(scheduledResource));
      actionsByResource.put(scheduledResource, actionIndex);
    }
    return actionIndex;
  }

  private static void updateRequired(ActionDraft actionDraft, boolean required) {
    if (actionDraft.node != null
        && !actionDraft.pseudo
        && actionDraft.intervalMs == 0
        && !actionDraft.managed) {
      actionDraft.required = false;
    } else if (required) {
      actionDraft.required = true;
    }
  }

  private void updateRunnable(ActionDraft actionDraft) {
    ScheduledResource scheduledResource = actionDraft.scheduledResource;
    if (actionDraft.pseudo || scheduledResource == null) {
      return;
    }
    NodeAvailability node = node(actionDraft.node);
    if (node == null) {
      actionDraft.runnable = false;
    } else if (!actionDraft.runsWithoutNode
        && ((!node.online() && (!node.isGuest() || node.mustReset())) || node.pending())) {
      actionDraft.runnable = false;
    } else if (!actionDraft.task.isStartOrPromote()
        || orderingInput.requiringNothing().contains(scheduledResource.id())) {
      actionDraft.reason = null;
      actionDraft.runnable = !node.isGuest() || node.fenceable();
    } else {
      String blockReason = orderingInput.startBlockReasons().get(scheduledResource.id());
      actionDraft.runnable = blockReason == null;
      if (blockReason != null) {
        actionDraft.reason = blockReason;
      }
    }
  }

  /**
   * Returns a node. The last one is cached, because consecutive actions are mostly on the same
   * node.
   */
  private @Nullable NodeAvailability node(@Nullable String id) {
    if (lastNode == null || !lastNode.id().equals(id)) {
      lastNode = orderingInput.node(id);
    }
    return lastNode;
  }

  private static ExecutorKind kindOf(TaskName task) {
    return switch (task.known()) {
      case CLEAR_FAIL_COUNT, DELETE_HISTORY -> ExecutorKind.CLUSTER;
      default -> ExecutorKind.RESOURCE;
    };
  }

  private ActionDraft addWithoutResource(
      ExecutorKind kind, String key, TaskName task, @Nullable String node) {
    ActionDraft actionDraft =
        new ActionDraft(all.size() + 1, kind, new ActionsWithKey(key), null, task, 0, node);
    all.add(actionDraft);
    inCreationOrder.add(actionDraft);
    actionsWithoutResource.put(key, actionDraft);
    return actionDraft;
  }
}
