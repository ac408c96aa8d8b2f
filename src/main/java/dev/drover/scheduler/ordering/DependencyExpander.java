package dev.drover.scheduler.ordering;

import dev.drover.model.Role;
import dev.drover.model.fact.DependencyType;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.DependencyTypeBits;
import dev.drover.scheduler.ordering.draft.ResourceLookup;
import dev.drover.scheduler.ordering.draft.TaskDependency;
import dev.drover.scheduler.ordering.draft.TaskReference;
import dev.drover.scheduler.ordering.draft.TaskReference.TaskAndInterval;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Expands dependencies between tasks into dependencies between actions. */
final class DependencyExpander {
  private final ActionRegistry actions;
  private final ResourceLookup resourceLookup;

  /**
   * The dependency types that were converted last; most dependencies are those of probes, and share
   * one set.
   */
  private Set<DependencyType> lastTypes = Set.of();

  private int lastBits = DependencyTypeBits.NONE;

  /** A task dependency whose resources and tasks have been looked up. */
  record ResolvedDependency(
      @Nullable ScheduledResource first,
      @Nullable TaskReference firstTask,
      @Nullable ActionDraft firstAction,
      @Nullable ScheduledResource then,
      @Nullable TaskReference thenTask,
      @Nullable ActionDraft thenAction,
      int types) {

    boolean isFirstTask(Task task) {
      return isTask(firstAction, firstTask, task);
    }

    /** Returns the later actions that exist already. */
    List<ActionDraft> thenActions() {
      if (thenAction != null) {
        return List.of(thenAction);
      }
      return thenTask == null ? List.of() : thenTask.actionDrafts();
    }

    boolean isThenTask(Task task) {
      return isTask(thenAction, thenTask, task);
    }

    private static boolean isTask(
        @Nullable ActionDraft actionDraft, @Nullable TaskReference taskReference, Task task) {
      return actionDraft == null
          ? taskReference != null && taskReference.isTask(task)
          : actionDraft.intervalMs == 0 && actionDraft.isTask(task);
    }
  }

  DependencyExpander(ActionRegistry actions, ResourceLookup resourceLookup) {
    this.actions = actions;
    this.resourceLookup = resourceLookup;
  }

  /**
   * Adds the dependencies between actions, in the order of the task dependencies.
   *
   * @return the dependencies whose first task is a stop
   */
  List<ResolvedDependency> expand(List<TaskDependency> taskDependencies) {
    List<ResolvedDependency> afterStop = new ArrayList<>();
    for (TaskDependency taskDependency : taskDependencies) {
      ResolvedDependency dependency = resolve(taskDependency);
      addDependencies(dependency, afterStop);
      for (ResolvedDependency migrationDependency : migrationDependencies(dependency)) {
        addDependencies(migrationDependency, afterStop);
      }
    }
    return afterStop;
  }

  private void addDependencies(ResolvedDependency dependency, List<ResolvedDependency> afterStop) {
    addDependencies(dependency);
    if (dependency.isFirstTask(Task.STOP)) {
      afterStop.add(dependency);
    }
  }

  private ResolvedDependency resolve(TaskDependency taskDependency) {
    ActionDraft firstAction = taskDependency.firstAction();
    ActionDraft thenAction = taskDependency.thenAction();
    return new ResolvedDependency(
        firstAction == null ? taskDependency.first() : firstAction.scheduledResource,
        taskReference(taskDependency.first(), taskDependency.firstTask()),
        firstAction,
        thenAction == null ? taskDependency.then() : thenAction.scheduledResource,
        taskReference(taskDependency.then(), taskDependency.thenTask()),
        thenAction,
        typeBits(taskDependency.types()));
  }

  private @Nullable TaskReference taskReference(
      @Nullable ScheduledResource scheduledResource, @Nullable TaskName task) {
    return scheduledResource == null || task == null
        ? null
        : actions.taskReference(scheduledResource, task);
  }

  private int typeBits(Set<DependencyType> dependencyTypes) {
    if (dependencyTypes != lastTypes) {
      lastTypes = dependencyTypes;
      lastBits = DependencyTypeBits.of(dependencyTypes);
    }
    return lastBits;
  }

  /**
   * Returns the additional dependencies of a resource that may migrate live. What waits for its
   * start or stop must also wait for the migration.
   */
  private List<ResolvedDependency> migrationDependencies(ResolvedDependency dependency) {
    ScheduledResource first = dependency.first;
    ScheduledResource then = dependency.then;
    if (first == null
        || then == null
        || first == then
        || ResourceLookup.contains(first, then)
        || ResourceLookup.contains(then, first)) {
      return List.of();
    }
    boolean firstMigratable = resourceLookup.orderingInput.migratable().contains(first.id());
    if (!resourceLookup.orderingInput.migratable().contains(then.id())) {
      return List.of();
    }
    int ordered = DependencyTypeBits.ORDERED;
    int types = firstMigratable ? ordered | DependencyTypeBits.UNLESS_FIRST_MIGRATES : ordered;
    List<ResolvedDependency> migrationDependencies = new ArrayList<>(2);
    if (dependency.isFirstTask(Task.START) && dependency.isThenTask(Task.START)) {
      if (firstMigratable) {
        migrationDependencies.add(
            migrationDependency(first, Task.MIGRATE_FROM, then, Task.MIGRATE_TO, ordered));
      }
      migrationDependencies.add(
          migrationDependency(first, Task.START, then, Task.MIGRATE_TO, types));
    } else if (dependency.isFirstTask(Task.STOP) && dependency.isThenTask(Task.STOP)) {
      migrationDependencies.add(
          migrationDependency(first, Task.STOP, then, Task.MIGRATE_TO, types));
      if (isBeingMigrated(then)) {
        migrationDependencies.add(
            migrationDependency(first, Task.STOP, then, Task.MIGRATE_FROM, types));
      }
    } else if (dependency.isFirstTask(Task.PROMOTE) && dependency.isThenTask(Task.START)) {
      migrationDependencies.add(
          migrationDependency(first, Task.PROMOTE, then, Task.MIGRATE_TO, ordered));
    } else if (dependency.isFirstTask(Task.DEMOTE) && dependency.isThenTask(Task.STOP)) {
      migrationDependencies.add(
          migrationDependency(first, Task.DEMOTE, then, Task.MIGRATE_TO, ordered));
      if (isBeingMigrated(then)) {
        migrationDependencies.add(
            migrationDependency(first, Task.DEMOTE, then, Task.MIGRATE_FROM, ordered));
      }
    }
    return migrationDependencies;
  }

  private ResolvedDependency migrationDependency(
      ScheduledResource first,
      TaskName firstTask,
      ScheduledResource then,
      TaskName thenTask,
      int types) {
    return new ResolvedDependency(
        first,
        actions.taskReference(first, firstTask),
        null,
        then,
        actions.taskReference(then, thenTask),
        null,
        types);
  }

  private boolean isBeingMigrated(ScheduledResource scheduledResource) {
    return resourceLookup.orderingInput.stateOf(scheduledResource).migrationTarget() != null;
  }

  private void addDependencies(ResolvedDependency dependency) {
    if (dependency.first != null) {
      List<ActionDraft> firstActions = firstActions(dependency, dependency.first);
      List<ActionDraft> thenActions = firstActions.isEmpty() ? List.of() : dependency.thenActions();
      for (int i = 0; i < firstActions.size(); i++) {
        addDependencies(firstActions.get(i), thenActions, dependency);
      }
    } else if (dependency.firstAction != null || dependency.then != null) {
      addDependencies(dependency.firstAction, dependency.thenActions(), dependency);
    }
  }

  /**
   * Returns the first actions of a dependency. A missing action is created as unrunnable, unless
   * the resource is already in the role that the task leads to.
   */
  private List<ActionDraft> firstActions(ResolvedDependency dependency, ScheduledResource first) {
    if (dependency.firstAction != null) {
      return List.of(dependency.firstAction);
    }
    TaskReference taskReference = dependency.firstTask;
    if (taskReference == null) {
      return List.of();
    }
    List<ActionDraft> found = taskReference.actionDrafts();
    if (!found.isEmpty() || first == dependency.then) {
      return found;
    }
    TaskAndInterval name = taskReference.name;
    Role role = resourceLookup.highestRole(first);
    if ((role == Role.STOPPED && name.task() == Task.STOP)
        || (role == Role.UNPROMOTED && name.task() == Task.DEMOTE)) {
      return List.of();
    }
    return List.of(actions.findOrCreate(first, name.task(), name.intervalMs(), null, false));
  }

  private static void addDependencies(
      @Nullable ActionDraft first, List<ActionDraft> thenActions, ResolvedDependency dependency) {
    int types = dependency.types;
    if (first != null && first.scheduledResource == dependency.then && first.migrationAbort) {
      types &= ~DependencyTypeBits.FIRST_REQUIRES_THEN;
    }
    // no iterators here: there may be a million dependencies
    for (int i = 0; i < thenActions.size(); i++) {
      ActionDraft actionDraft = thenActions.get(i);
      if (actionDraft.node == null
          && DependencyTypeBits.hasAny(
              types, DependencyTypeBits.FIRST_REQUIRES_THEN_ON_SAME_NODE)) {
        continue; // an action without a node is not on the same node
      }
      if (first != null) {
        first.addDependent(actionDraft, types);
      } else if (DependencyTypeBits.hasAny(types, DependencyTypeBits.FIRST_REQUIRES_THEN)) {
        actionDraft.runnable = false;
      }
    }
  }
}
