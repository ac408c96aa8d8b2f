package dev.drover.scheduler.ordering.draft;

import dev.drover.model.fact.DependencyType;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * States that actions of one task wait for actions of another.
 *
 * <p>Each side names either all actions of a resource's task, or a single action.
 *
 * @param first the resource of the first actions; null if {@code firstAction} is given or the
 *     resource does not exist
 * @param firstTask a task such as {@code start}, or a key such as {@code web_monitor_10000}
 * @param types the effects of the dependency; never empty
 */
public record TaskDependency(
    @Nullable ScheduledResource first,
    @Nullable TaskName firstTask,
    @Nullable ActionDraft firstAction,
    @Nullable ScheduledResource then,
    @Nullable TaskName thenTask,
    @Nullable ActionDraft thenAction,
    Set<DependencyType> types) {
  /** Makes all of a resource's actions of a task wait for those of another. */
  public static TaskDependency of(
      ScheduledResource first,
      TaskName firstTask,
      ScheduledResource then,
      TaskName thenTask,
      DependencyType dependencyType,
      DependencyType... more) {
    return of(first, firstTask, then, thenTask, EnumSet.of(dependencyType, more));
  }

  /**
   * Makes all of a resource's actions of a task wait for those of another, with a shared set of
   * types.
   */
  public static TaskDependency of(
      @Nullable ScheduledResource first,
      TaskName firstTask,
      @Nullable ScheduledResource then,
      TaskName thenTask,
      Set<DependencyType> dependencyTypes) {
    return new TaskDependency(first, firstTask, null, then, thenTask, null, dependencyTypes);
  }

  /** Makes all of a resource's actions of a task wait for one action. */
  public static TaskDependency of(
      ActionDraft first,
      @Nullable ScheduledResource then,
      TaskName thenTask,
      Set<DependencyType> dependencyTypes) {
    return new TaskDependency(null, null, first, then, thenTask, null, dependencyTypes);
  }

  /** Makes one action wait for all of a resource's actions of a task. */
  public static TaskDependency of(
      @Nullable ScheduledResource first,
      TaskName firstTask,
      ActionDraft then,
      Set<DependencyType> dependencyTypes) {
    return new TaskDependency(first, firstTask, null, null, null, then, dependencyTypes);
  }

  /** Makes one action wait for another. */
  public static TaskDependency of(
      ActionDraft first, ActionDraft then, Set<DependencyType> dependencyTypes) {
    return new TaskDependency(null, null, first, null, null, then, dependencyTypes);
  }
}
