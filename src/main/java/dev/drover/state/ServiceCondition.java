package dev.drover.state;

import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import org.jspecify.annotations.Nullable;

/** What the operations of a service on a node say about it. The names are stored. */
public enum ServiceCondition {
  STOPPED,
  STARTING,
  STARTED,
  PROMOTED,
  STOPPING,
  FAILED,
  UNKNOWN;

  /** Returns whether the service runs in any role. */
  public boolean runs() {
    return this == STARTED || this == PROMOTED;
  }

  /** Returns the condition while a task runs on a service that was in this one. */
  public ServiceCondition during(TaskName task) {
    return switch (task.known()) {
      case START -> this == STOPPED ? STARTING : this;
      case STOP -> runs() ? STOPPING : this;
      case DEMOTE -> this == PROMOTED ? STARTED : this;
      default -> this;
    };
  }

  /** Returns what a result shows; null if it shows nothing. */
  public static @Nullable ServiceCondition after(TaskName task, OperationResult result) {
    boolean isMonitor = task == Task.MONITOR || task == Task.PROBE;
    ServiceCondition goal = goalOf(task);
    if (goal == null && !isMonitor) {
      return null;
    }
    if (result.status() == OperationResult.CANCELLED) {
      return isMonitor ? null : UNKNOWN;
    }
    int code = OcfExitCode.withoutDegraded(isMonitor ? Task.MONITOR : task, result.exitCode());
    boolean isUnfit = code == OcfExitCode.NOT_INSTALLED || code == OcfExitCode.INVALID_ARGUMENTS;
    if (task == Task.PROBE && isUnfit) {
      return STOPPED;
    }
    if (result.status() != OperationResult.DONE) {
      return FAILED;
    }
    return switch (code) {
      case OcfExitCode.OK -> goal == null ? STARTED : goal;
      case OcfExitCode.PROMOTED -> isMonitor ? PROMOTED : FAILED;
      case OcfExitCode.NOT_RUNNING -> STOPPED;
      default -> FAILED;
    };
  }

  /** Returns the condition that a task brings about; null if it changes none. */
  public static @Nullable ServiceCondition goalOf(TaskName task) {
    return switch (task.known()) {
      case START, DEMOTE, MIGRATE_FROM -> STARTED;
      case PROMOTE -> PROMOTED;
      case STOP, MIGRATE_TO -> STOPPED;
      default -> null;
    };
  }

  /** Returns the condition that a node's history of a service shows. */
  static ServiceCondition of(ResourceHistory history) {
    OperationRecord latest = history.latestOperation().orElse(null);
    if (latest == null || !history.mayBeActive()) {
      return STOPPED;
    }
    if (latest.awaitsResult()) {
      return latest.operation() == Task.START ? STARTING : STARTED;
    }
    ServiceCondition found =
        after(latest.operation(), new OperationResult(latest.status(), latest.exitCode(), ""));
    ServiceCondition before = found == null ? STARTED : found;
    TaskName running = latest.runningTask();
    return running == null ? before : before.during(running);
  }
}
