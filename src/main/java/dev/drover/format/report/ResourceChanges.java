package dev.drover.format.report;

import dev.drover.model.Role;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.PlannedChange.ResourceChange;
import dev.drover.model.plan.PlannedChange.ResourceChangeKind;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.task.Task;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the summary lines of one primitive from its present state, its target and its actions.
 *
 * @param actions the actions of the primitive that do not recur
 */
record ResourceChanges(
    ResourceAssessment resource, ResourcePlacement target, List<Action> actions) {
  /**
   * A kind of change.
   *
   * @param task the action without which the row does not apply, and which may be blocked
   * @param applies what else must be true
   * @param causes the actions that may give the reason, the preferred one first
   */
  private record Row(ResourceChangeKind kind, Task task, boolean applies, List<Task> causes) {
    Row(ResourceChangeKind kind, Task task, boolean applies, Task... causes) {
      this(kind, task, applies, List.of(causes));
    }
  }

  /** Returns a line for each node if the primitive only stops, and otherwise at most one. */
  Stream<ResourceChange> lines() {
    if (!target.nextRole().isActive() || target.node() == null || cannotStartAgain()) {
      return resource.activeOn().stream().map(this::stopLine);
    }
    return table().stream().filter(row -> row.applies && isDue(row.task)).limit(1).map(this::line);
  }

  /** Returns the changes of a primitive that is to run. The first row that applies is used. */
  private List<Row> table() {
    boolean starts = !isActive();
    boolean moves = !Objects.equals(resource.currentNode(), target.node());
    boolean recovers = resource.failed() && (moves || isDue(Task.STOP));
    boolean promoted = target.nextRole() == Role.PROMOTED;
    return List.of(
        new Row(ResourceChangeKind.PROMOTE, Task.PROMOTE, starts && promoted, Task.PROMOTE),
        new Row(ResourceChangeKind.START, Task.START, starts, Task.START),
        new Row(ResourceChangeKind.MIGRATE, Task.MIGRATE_FROM, canRun(Task.MIGRATE_FROM)),
        new Row(ResourceChangeKind.RECOVER, Task.START, recovers, Task.START, Task.STOP),
        new Row(ResourceChangeKind.MOVE, Task.START, moves, Task.STOP),
        new Row(ResourceChangeKind.RESTART, Task.START, true, Task.START),
        new Row(ResourceChangeKind.REPROMOTE, Task.DEMOTE, promoted, Task.DEMOTE),
        new Row(ResourceChangeKind.DEMOTE, Task.DEMOTE, true, Task.DEMOTE),
        new Row(ResourceChangeKind.PROMOTE, Task.PROMOTE, promoted, Task.PROMOTE),
        new Row(ResourceChangeKind.RELOAD, Task.RELOAD_AGENT, true));
  }

  private ResourceChange line(Row row) {
    Stream<Action> causes = row.causes.stream().flatMap(this::due);
    return change(row.kind, resource.currentNode(), target.node(), !canRun(row.task), causes);
  }

  private ResourceChange stopLine(String node) {
    boolean blocked = stopsOn(node).noneMatch(Action::runnable);
    Stream<Action> causes = Stream.concat(stopsOn(node), due(Task.START));
    return change(ResourceChangeKind.STOP, node, null, blocked, causes);
  }

  private ResourceChange change(
      ResourceChangeKind kind,
      @Nullable String from,
      @Nullable String to,
      boolean blocked,
      Stream<Action> causes) {
    String reason = causes.map(Action::reason).filter(Objects::nonNull).findFirst().orElse(null);
    return new ResourceChange(
        kind, resource.displayName(), presentRole(), target.nextRole(), from, to, blocked, reason);
  }

  private boolean isActive() {
    return resource.currentNode() != null;
  }

  private boolean cannotStartAgain() {
    return stopsOn(resource.currentNode()).findAny().isPresent()
        && !canRun(Task.START)
        && !canRun(Task.MIGRATE_FROM);
  }

  /** An active resource is at least started, or unpromoted if it is promotable. */
  private Role presentRole() {
    Role role = isActive() && !resource.role().isActive() ? Role.STARTED : resource.role();
    return resource.promotable() && role == Role.STARTED ? Role.UNPROMOTED : role;
  }

  private Stream<Action> stopsOn(@Nullable String node) {
    return due(Task.STOP).filter(stop -> node != null && node.equals(stop.node()));
  }

  private boolean isDue(Task task) {
    return due(task).findAny().isPresent();
  }

  private boolean canRun(Task task) {
    return due(task).anyMatch(Action::runnable);
  }

  /** Returns the required actions of a task, and those that keep the primitive from starting. */
  private Stream<Action> due(Task task) {
    return actions.stream()
        .filter(action -> action.task() == task)
        .filter(action -> action.required() || (!isActive() && !action.runnable()));
  }
}
