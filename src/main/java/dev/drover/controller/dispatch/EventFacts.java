package dev.drover.controller.dispatch;

import dev.drover.model.AgentId;
import dev.drover.model.plan.Action;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.OperationReport;
import dev.drover.state.EventFact;
import dev.drover.state.EventFact.Kind;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import dev.drover.state.PlannedOperation;
import dev.drover.state.ServiceCondition;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Creates the facts of the events of actions. */
public final class EventFacts {
  private EventFacts() {}

  /** Has a time of its own, because the survivor of a pair reports its requests later. */
  public static EventFact ofRequest(PlannedOperation operation, Instant now) {
    return of(Kind.OPERATION_REQUESTED, operation, null).withTimes(now.toEpochMilli(), null);
  }

  /**
   * Creates the fact of a result.
   *
   * @param times null unless the node has reported them
   */
  public static EventFact ofResult(
      PlannedOperation operation, OperationResult result, OperationReport.@Nullable Times times) {
    ServiceCondition condition = ServiceCondition.after(taskOf(operation.entry()), result);
    if (times != null) {
      return of(Kind.OPERATION_ENDED, operation, condition).withTimes(times.from(), times.to());
    }
    // The leader itself records this error if the node does not answer.
    boolean isUnanswered = condition != null && result.status() == OperationResult.ERROR;
    return of(Kind.OPERATION_ENDED, operation, isUnanswered ? ServiceCondition.UNKNOWN : condition);
  }

  private static EventFact of(
      Kind kind, PlannedOperation operation, @Nullable ServiceCondition condition) {
    HistoryEntry entry = operation.entry();
    AgentId agent = entry.agent();
    return agent != null && agent.isFenceDevice()
        ? EventFact.ofService(Kind.ROUTINE, operation.node(), entry.resource())
        : EventFact.ofService(kind, operation.node(), entry.resource())
            .withOperation(taskOf(entry), entry.intervalMs(), condition);
  }

  private static TaskName taskOf(HistoryEntry entry) {
    return entry.task() == Task.MONITOR && entry.intervalMs() == 0 ? Task.PROBE : entry.task();
  }

  /** Creates the fact of a fencing. An unfencing changes nothing that a timeline draws. */
  public static EventFact ofFencing(Kind kind, FencingAssignment fencing) {
    return EventFact.ofNode(fencing.action().equals("on") ? Kind.OTHER : kind, fencing.target());
  }

  /** Creates the fact of an action that only changes the cluster's state. */
  public static EventFact ofClusterAction(Action action) {
    Kind kind = action.task() == Task.SHUT_DOWN ? Kind.SHUT_DOWN : Kind.ROUTINE;
    return EventFact.ofService(kind, action.node(), action.resource());
  }
}
