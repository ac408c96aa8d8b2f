package dev.drover.daemon.execution;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.ResourceAgent.RunningCall;
import dev.drover.model.RoleCommand;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Establishes with a monitor the result of a start or promotion that an earlier daemon has run. The
 * monitor of a unit waits until systemd has finished starting it.
 */
final class RoleVerification {
  private final CallSequence calls;
  private final AgentCall activation;
  private final Consumer<AgentResult> whenEnded;

  RoleVerification(
      ResourceAgent agents, OperationAssignment assignment, Consumer<AgentResult> whenEnded) {
    this.calls = new CallSequence(agents);
    this.activation = ResourceOperationQueue.toAgentCall(assignment);
    this.whenEnded = whenEnded;
  }

  RunningCall start() {
    calls.start(activation.followUp(Task.MONITOR, Duration.ZERO), this::monitorEnded);
    return calls;
  }

  private void monitorEnded(AgentResult monitor) {
    OperationResult found = monitor.operationResult();
    int expected = activation.task() == Task.PROMOTE ? OcfExitCode.PROMOTED : OcfExitCode.OK;
    if (found.isAsExpected(Task.MONITOR, expected)) {
      whenEnded.accept(monitor.withResult(OperationResult.exited(OcfExitCode.OK)));
    } else if (activation.task() == Task.START && hasRoleCommands() && mayBePromoted(found)) {
      // Another node may be promoted, so this cannot wait for a leader.
      calls.start(activation.followUp(Task.STOP, Duration.ZERO), this::stopEnded);
    } else {
      reportInterruption(monitor);
    }
  }

  /** A service that does not answer the query for its role counts as promoted. */
  private static boolean mayBePromoted(OperationResult found) {
    return found.isAsExpected(Task.MONITOR, OcfExitCode.PROMOTED)
        || found.isAsExpected(Task.MONITOR, OcfExitCode.FAILED_PROMOTED);
  }

  /** If the stop has failed, the safety gate must learn that the service may be promoted. */
  private void stopEnded(AgentResult stop) {
    if (stop.operationResult().isAsExpected(Task.STOP, OcfExitCode.OK)) {
      reportInterruption(stop);
      return;
    }
    String reason = "the service may have started promoted, and could not be stopped";
    whenEnded.accept(
        stop.withResult(
            new OperationResult(OperationResult.DONE, OcfExitCode.FAILED_PROMOTED, reason)));
  }

  private boolean hasRoleCommands() {
    return activation.metaAttributes().containsKey(RoleCommand.QUERY.option());
  }

  private void reportInterruption(AgentResult lastCall) {
    whenEnded.accept(lastCall.withResult(OperationReport.INTERRUPTED));
  }
}
