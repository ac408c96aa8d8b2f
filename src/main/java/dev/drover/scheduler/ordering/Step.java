package dev.drover.scheduler.ordering;

import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An action while its transition is being built.
 *
 * @param id the number of the action, from 1
 * @param node the node's id
 * @param phase the start, stop, promotion or demotion that the step belongs to; null for none
 */
public record Step(
    int id,
    ExecutorKind kind,
    String key,
    @Nullable ScheduledResource resource,
    TaskName task,
    long intervalMs,
    @Nullable String node,
    Status status,
    @Nullable TaskName phase,
    Map<String, String> parameters,
    @Nullable String reason) {

  /** Says whether a step is carried out. */
  public enum Status {
    /** Nothing is to be done. The step only passes on the order of others. */
    IDLE,
    /** The step would be due if the cluster managed its resource. */
    WITHHELD,
    /** The step is due, but impossible. */
    BLOCKED,
    /** An earlier transition has begun the step. This one waits for its result. */
    CONTINUED,
    EXECUTED
  }

  public boolean isExecuted() {
    return status == Status.EXECUTED || status == Status.CONTINUED;
  }

  /** Whether something should be done, but is not. */
  public boolean isImpossible() {
    return status == Status.BLOCKED || status == Status.WITHHELD;
  }

  /** Whether both steps bring a resource up, both bring one down, or neither does. */
  boolean hasDirectionOf(Step other) {
    return phase == null || other.phase == null
        ? phase == other.phase
        : phase.isStopOrDemote() == other.phase.isStopOrDemote();
  }

  boolean isProbe() {
    return task == Task.MONITOR && intervalMs == 0;
  }
}
