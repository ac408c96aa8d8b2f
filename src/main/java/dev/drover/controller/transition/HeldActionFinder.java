package dev.drover.controller.transition;

import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.Notification;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import dev.drover.model.status.NotificationRound;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the actions of a new transition that must wait for what earlier transitions have begun.
 *
 * <p>A decision sees a running promotion as done and a running stop as not begun, and knows nothing
 * of notifications. So it may carry out an action, but not the one that it follows. Such an action
 * is held until a later transition. Fencing is never held.
 */
public final class HeldActionFinder {
  private final ExecutableDecision decision;
  private final RecordedResourceNames names;
  private final List<Action> actions;
  private final Set<Integer> held = new HashSet<>();

  /** Actions that stand for unfinished work, and whose successors are all held. */
  private final Deque<Integer> blockers = new ArrayDeque<>();

  /** Actions that take over a running operation; the transition itself waits for them. */
  private final Deque<Integer> continued = new ArrayDeque<>();

  private HeldActionFinder(ExecutableDecision decision, RecordedResourceNames names) {
    this.decision = decision;
    this.names = names;
    this.actions = decision.decision().transition().actions();
  }

  /**
   * Returns the numbers of the executed actions that must not start.
   *
   * @param begunRounds the rounds whose post-notifications are still owed
   */
  public static Set<Integer> find(
      ExecutableDecision decision,
      RecordedResourceNames names,
      PlannedNotifications notifications,
      List<UnfinishedOperation> unfinished,
      List<NotificationRound> begunRounds) {
    if (unfinished.isEmpty() && begunRounds.isEmpty()) {
      return Set.of();
    }
    HeldActionFinder finder = new HeldActionFinder(decision, names);
    finder.addOperations(unfinished);
    decision.orderedClones().forEach(clone -> finder.addOrderedClone(clone, unfinished));
    finder.addRounds(notifications, begunRounds);
    finder.followContinuedActions();
    finder.followBlockers();
    finder.held.removeIf(id -> !finder.action(id).isExecuted());
    return finder.held;
  }

  private void addOperations(List<UnfinishedOperation> unfinished) {
    Map<Instance, Set<TaskName>> tasks = new HashMap<>();
    unfinished.forEach(operation ->
        tasks
            .computeIfAbsent(operation.instance(), unseen -> new HashSet<>())
            .add(operation.task()));
    // The action that stands for an operation may be planned on another node.
    Map<String, Set<TaskName>> tasksByResource = new HashMap<>();
    for (Action action : actions) {
      Set<TaskName> running = tasks.get(names.instanceOf(action));
      if (running != null) {
        tasksByResource
            .computeIfAbsent(action.resource(), unseen -> new HashSet<>())
            .addAll(running);
        if (action.kind() != ExecutorKind.PSEUDO && !mayRunBeside(action, running)) {
          held.add(action.id());
        }
      }
    }
    for (Action action : actions) {
      if (standsFor(action, tasksByResource.getOrDefault(action.resource(), Set.of()))) {
        boolean isContinued =
            action.isExecuted()
                && tasks.getOrDefault(names.instanceOf(action), Set.of()).contains(action.task());
        (isContinued ? continued : blockers).add(action.id());
      }
    }
  }

  /** Whether an action continues a running task, or is a stop that cancels a start. */
  private static boolean mayRunBeside(Action action, Set<TaskName> running) {
    return running.contains(action.task())
        ? action.task() != Task.NOTIFY
        : action.task() == Task.STOP && running.equals(Set.of(Task.START));
  }

  /** Whether what follows an action must also follow one of the running tasks. */
  private static boolean standsFor(Action action, Set<TaskName> running) {
    return switch (action.task().known()) {
      case NOTIFY -> false;
      case START ->
          running.contains(Task.START)
              || running.contains(Task.MIGRATE_TO)
              || running.contains(Task.MIGRATE_FROM);
      // What must outlast the resource must do so on the target too, where no action shows it.
      case STOP -> running.contains(Task.STOP) || running.contains(Task.MIGRATE_TO);
      default -> running.contains(action.task());
    };
  }

  /** Holds a task of an ordered clone while another of its instances performs that task. */
  private void addOrderedClone(String clone, List<UnfinishedOperation> unfinished) {
    Set<String> resources =
        Stream.ofNullable(names.assessment(clone))
            .flatMap(ResourceAssessment::primitives)
            .map(primitive -> names.agentName(primitive.id()))
            .collect(Collectors.toSet());
    Set<TaskName> running =
        unfinished.stream()
            .filter(each ->
                Notification.TASKS.contains(each.task())
                    && resources.contains(each.instance().resource()))
            .map(UnfinishedOperation::task)
            .collect(Collectors.toSet());
    if (running.isEmpty()) {
      return;
    }
    for (Action action : actions) {
      Instance instance = running.contains(action.task()) ? names.instanceOf(action) : null;
      if (instance != null
          && action.isExecuted()
          && action.kind() == ExecutorKind.RESOURCE
          && resources.contains(instance.resource())
          && !unfinished.contains(new UnfinishedOperation(instance, action.task()))) {
        block(action.id());
      }
    }
  }

  /** Holds all that a clone does while it owes notifications, and all that follows them. */
  private void addRounds(PlannedNotifications notifications, List<NotificationRound> begunRounds) {
    Map<String, Set<TaskName>> tasksByClone =
        begunRounds.stream()
            .collect(
                Collectors.groupingBy(
                    NotificationRound::cloneId,
                    Collectors.mapping(NotificationRound::task, Collectors.toSet())));
    for (Action action : actions) {
      Set<TaskName> tasks = tasksByClone.get(notifications.cloneOf(action));
      if (tasks != null && !action.isProbe()) {
        held.add(action.id());
        Notification notification = Notification.of(action.parameters());
        if (notification != null && notification.isPost() && tasks.contains(notification.task())) {
          blockers.add(action.id());
        }
      }
    }
  }

  /** Holds the successors of continued actions that the transition does not make wait. */
  private void followContinuedActions() {
    if (continued.isEmpty()) {
      return;
    }
    Set<ActionDependency> awaited = new HashSet<>(decision.decision().transition().dependencies());
    Set<Integer> seen = new HashSet<>(continued);
    while (!continued.isEmpty()) {
      int before = continued.remove();
      decision
          .order()
          .forEachSuccessor(
              before,
              after -> {
                if (!awaited.contains(new ActionDependency(before, after, true))) {
                  block(after);
                } else if (seen.add(after)) {
                  continued.add(after);
                }
              });
    }
  }

  private void followBlockers() {
    Set<Integer> seen = new HashSet<>();
    while (!blockers.isEmpty()) {
      int before = blockers.remove();
      if (seen.add(before)) {
        decision.order().forEachSuccessor(before, this::block);
      }
    }
  }

  private void block(int id) {
    Action action = action(id);
    if (action.kind() != ExecutorKind.FENCE && !action.isProbe()) {
      held.add(id);
      blockers.add(id);
    }
  }

  private Action action(int id) {
    return actions.get(id - 1);
  }
}
