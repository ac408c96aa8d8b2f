package dev.drover.scheduler.actions;

import dev.drover.model.fact.Cause;
import dev.drover.model.plan.StopReasons;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.resources.ScheduledResource;
import org.jspecify.annotations.Nullable;

/** Words the reasons that reports give for actions. Scenarios of users may quote them. */
final class ActionReasons {
  static final String NO_NODE = StopReasons.NO_NODE;
  static final String MULTIPLY_ACTIVE = "being multiply active";
  static final String CHANGED_DEFINITION = "resource definition change";

  private ActionReasons() {}

  /** Returns the reason for a cause; null if there is none, or if the action speaks for itself. */
  static @Nullable String of(@Nullable Cause cause, PlanningInput input) {
    if (cause == null) {
      return null;
    }
    return switch (cause.kind()) {
      case NOT_ALLOWED -> cause.subject();
      case NOT_MANAGED, NOT_PLACED, OWN_STATE -> null;
      case NO_PEER -> "no instance of " + cause.subject() + " on its node";
      case PROVIDER_UNAVAILABLE -> "unrunnable " + describeTask(cause, input);
      case IMPOSSIBLE_TASK -> "unrunnable " + cause.subject() + " " + cause.task();
      case PRIMARY_BLOCKED -> "colocation with " + cause.subject();
      case CHANGED_DEFINITION -> CHANGED_DEFINITION;
      case MIGRATION_CYCLE -> "live migration would wait for itself";
      case UNFENCING -> "required " + Task.FENCE;
      case PROVIDER_STARTS -> "required " + describeTask(cause, input);
    };
  }

  /** Names the task of a primitive, or the end of the task of a group, clone or bundle. */
  private static String describeTask(Cause cause, PlanningInput input) {
    ScheduledResource provider = input.find(cause.subject());
    TaskName task = TaskName.of(cause.task());
    if (provider == null) {
      return cause.subject();
    }
    return cause.subject() + " " + (provider.isPrimitive() ? task : task.end());
  }
}
