package dev.drover.scheduler.actions;

import dev.drover.model.fact.DependencyType;
import dev.drover.model.fact.Migrate;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.OrderingInput;
import dev.drover.scheduler.ordering.draft.TaskDependency;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.List;

/**
 * Creates the actions of one live migration: sending, receiving, and the stop on the source node.
 *
 * <p>The start on the target node is a pseudo action, unless a dependency replaces the migration by
 * a stop and a real start.
 */
final class MigrationActions {
  private final ActionRegistry actions;
  private final OrderingInput orderingInput;
  private final List<TaskDependency> taskDependencies;
  private final ScheduledResource scheduledResource;

  MigrationActions(
      ActionRegistry actions,
      OrderingInput orderingInput,
      List<TaskDependency> taskDependencies,
      ScheduledResource scheduledResource) {
    this.actions = actions;
    this.orderingInput = orderingInput;
    this.taskDependencies = taskDependencies;
    this.scheduledResource = scheduledResource;
  }

  void create(Migrate migrate) {
    ActionDraft start =
        actions.findOrCreate(scheduledResource, Task.START, 0, migrate.target(), false);
    ActionDraft stop =
        actions.findOrCreate(scheduledResource, Task.STOP, 0, migrate.source(), false);
    start.migratable = true;
    start.pseudo = true;
    stop.migratable = true;
    if (migrate.alreadyBegun()) {
      taskDependencies.add(
          TaskDependency.of(
              scheduledResource,
              Task.MONITOR,
              scheduledResource,
              Task.MIGRATE_FROM,
              DependencyType.ORDERED));
    } else {
      createMigrationAction(Task.MIGRATE_TO, migrate.source(), migrate);
      taskDependencies.add(
          TaskDependency.of(
              scheduledResource,
              Task.MONITOR,
              scheduledResource,
              Task.MIGRATE_TO,
              DependencyType.ORDERED));
      taskDependencies.add(
          TaskDependency.of(
              scheduledResource,
              Task.MIGRATE_TO,
              scheduledResource,
              Task.MIGRATE_FROM,
              DependencyType.ORDERED,
              DependencyType.UNMIGRATABLE_THEN_BLOCKS_FIRST));
    }
    createMigrationAction(Task.MIGRATE_FROM, migrate.target(), migrate);
    taskDependencies.add(
        TaskDependency.of(
            scheduledResource,
            Task.MIGRATE_FROM,
            scheduledResource,
            Task.STOP,
            DependencyType.ORDERED,
            DependencyType.UNMIGRATABLE_THEN_BLOCKS_FIRST));
    taskDependencies.add(
        TaskDependency.of(
            scheduledResource,
            Task.MIGRATE_FROM,
            scheduledResource,
            Task.START,
            DependencyType.ORDERED,
            DependencyType.UNMIGRATABLE_THEN_BLOCKS_FIRST,
            DependencyType.BLOCKED_FIRST_STARTS_THEN));
  }

  private ActionDraft createMigrationAction(TaskName task, String node, Migrate migrate) {
    ActionDraft actionDraft = actions.findOrCreate(scheduledResource, task, 0, node, false);
    actionDraft.migratable = true;
    actionDraft.putParameter("migrate_source", orderingInput.nodeName(migrate.source()));
    actionDraft.putParameter("migrate_target", orderingInput.nodeName(migrate.target()));
    return actionDraft;
  }
}
