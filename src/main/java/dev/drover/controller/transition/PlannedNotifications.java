package dev.drover.controller.transition;

import dev.drover.model.ResourceKind;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Notification;
import dev.drover.model.status.NotificationRound;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The notification rounds of one decision, and the round that each of its actions belongs to. */
public final class PlannedNotifications {
  private record CloneTask(String cloneId, TaskName task) {}

  private final RecordedResourceNames names;

  /** The clone of each resource that is a clone or inside one. */
  private final Map<String, String> clones = new HashMap<>();

  private final Map<CloneTask, NotificationRound> rounds = new LinkedHashMap<>();

  /**
   * Finds the rounds of a decision.
   *
   * @param decisionId makes the ids of the rounds unique
   */
  public PlannedNotifications(Decision decision, RecordedResourceNames names, String decisionId) {
    this.names = names;
    decision
        .assessment()
        .allResources()
        .filter(resource -> resource.kind() == ResourceKind.CLONE)
        .forEach(
            clone -> clone.selfAndDescendants().forEach(part -> clones.put(part.id(), clone.id())));
    Map<CloneTask, List<Action>> actions = new LinkedHashMap<>();
    for (Action action : decision.transition().executedActions()) {
      CloneTask key = keyOf(action);
      if (key != null) {
        actions.computeIfAbsent(key, unseen -> new ArrayList<>()).add(action);
      }
    }
    actions.forEach((key, ofRound) -> addRound(key, ofRound, decisionId));
  }

  private @Nullable CloneTask keyOf(Action action) {
    String clone = cloneOf(action);
    Notification notification = Notification.of(action.parameters());
    TaskName task = notification == null ? action.task() : notification.task();
    return clone != null && names.instanceOf(action) != null && Notification.TASKS.contains(task)
        ? new CloneTask(clone, task)
        : null;
  }

  private void addRound(CloneTask key, List<Action> actions, String decisionId) {
    Map<String, String> variables = Map.of();
    Set<Instance> targets = new LinkedHashSet<>();
    Set<Instance> participants = new LinkedHashSet<>();
    Set<Instance> owed = new LinkedHashSet<>();
    for (Action action : actions) {
      Instance instance = names.instanceOf(action);
      Notification notification = Notification.of(action.parameters());
      if (notification == null) {
        targets.add(instance);
      } else if (action.kind() == ExecutorKind.RESOURCE) {
        variables = variables.isEmpty() ? Notification.variables(action.parameters()) : variables;
        participants.add(instance);
        if (notification.isPost()) {
          owed.add(instance);
        }
      }
    }
    if (!participants.isEmpty() && !targets.isEmpty()) {
      rounds.put(
          key,
          new NotificationRound(
              String.join(" ", decisionId, key.task.text(), key.cloneId),
              key.cloneId,
              key.task,
              variables,
              List.copyOf(targets),
              List.copyOf(participants),
              List.of(),
              List.of(),
              false,
              List.copyOf(owed)));
    }
  }

  /** Returns the clone that an action's resource is or belongs to; null if there is none. */
  @Nullable String cloneOf(Action action) {
    return action.resource() == null ? null : clones.get(action.resource());
  }

  /**
   * Lets a round of an earlier decision take the place of a planned one, so that its
   * pre-notifications are not repeated. That needs the same targets and participants, and no other
   * task of the clone before it.
   *
   * @param earlier a round that has not begun
   * @return whether this decision continues the round
   */
  public boolean takeOver(NotificationRound earlier) {
    CloneTask key = new CloneTask(earlier.cloneId(), earlier.task());
    NotificationRound planned = rounds.get(key);
    boolean isSame =
        planned != null
            && Set.copyOf(planned.targets()).equals(Set.copyOf(earlier.targets()))
            && Set.copyOf(planned.participants()).equals(Set.copyOf(earlier.participants()))
            && Notification.TASKS.stream()
                .takeWhile(task -> !task.equals(earlier.task()))
                .noneMatch(task -> rounds.containsKey(new CloneTask(earlier.cloneId(), task)));
    if (isSame) {
      rounds.put(key, earlier);
    }
    return isSame;
  }

  /** Returns the round of an operation or notification as it was planned; null if it has none. */
  public @Nullable NotificationRound roundOf(Action action) {
    CloneTask key = keyOf(action);
    return key == null ? null : rounds.get(key);
  }

  /** Whether an action notifies an instance of a task that the decision cannot carry out. */
  public boolean announcesNothing(Action action) {
    CloneTask key = keyOf(action);
    return key != null && action.task() == Task.NOTIFY && !rounds.containsKey(key);
  }

  /**
   * Returns the rounds of the demotions and stops that the fencing of a node performs, in order.
   */
  public List<NotificationRound> roundsOfFencing(String node) {
    return List.of(Task.DEMOTE, Task.STOP).stream()
        .flatMap(task -> rounds.values().stream().filter(round -> round.task().equals(task)))
        .filter(round -> round.targets().stream().anyMatch(target -> target.node().equals(node)))
        .toList();
  }
}
