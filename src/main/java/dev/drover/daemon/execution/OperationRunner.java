package dev.drover.daemon.execution;

import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.ResourceAgent.RunningCall;
import dev.drover.executor.StartRecord;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.OperationAssignment;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Runs single operations of resources. A service is stopped and demoted by the agent that started
 * it, with the parameters of its start, even if the configuration has changed since.
 *
 * <p>A probe uses the configured agent and parameters. If it finds the service stopped, it also
 * asks the agent that started the service. So a running service is found even if its definition has
 * changed.
 */
final class OperationRunner {
  private final ResourceAgent agents;
  private final StartRecords startRecords;

  /** The resources whose latest probe found them stopped, as the records say. */
  private final Set<String> foundStopped = ConcurrentHashMap.newKeySet();

  /** The operations of an earlier daemon, until their monitors begin. */
  private final Set<OperationAssignment> resumed = new HashSet<>();

  OperationRunner(ResourceAgent agents, StartRecords startRecords) {
    this.agents = agents;
    this.startRecords = startRecords;
  }

  /** Starts an operation; its result is delivered once, on any thread. */
  public RunningCall start(OperationAssignment assignment, Consumer<AgentResult> whenEnded) {
    if (assignment.operation().entry().task() == Task.MONITOR) {
      Probe probe = new Probe(assignment, whenEnded);
      probe.startMonitor(assignment.call(), probe::monitorEnded);
      return probe;
    }
    if (resumed.remove(assignment)) {
      startRecords.restore(assignment);
      return new RoleVerification(agents, assignment, whenEnded).start();
    }
    PlannedAgentCall call = startRecords.callFor(assignment);
    startRecords.operationStarting(assignment);
    return agents.start(
        ResourceOperationQueue.toAgentCall(assignment, call),
        result -> {
          startRecords.operationEnded(assignment, result.operationResult());
          whenEnded.accept(result);
        });
  }

  /** Lets a monitor take the place of a start or promotion that an earlier daemon has run. */
  void markResumed(OperationAssignment activation) {
    resumed.add(activation);
  }

  /** Returns once whether a probe that has just ended found a service stopped that did not die. */
  boolean takeFoundStopped(String resource) {
    return foundStopped.remove(resource);
  }

  /** A monitor that runs once, and asks a second agent if necessary. */
  private final class Probe implements RunningCall {
    private final OperationAssignment assignment;
    private final String resource;
    private final Consumer<AgentResult> whenEnded;
    private final CallSequence calls = new CallSequence(agents);

    private Probe(OperationAssignment assignment, Consumer<AgentResult> whenEnded) {
      this.assignment = assignment;
      this.resource = assignment.operation().entry().resource();
      this.whenEnded = whenEnded;
    }

    private void startMonitor(PlannedAgentCall call, Consumer<AgentResult> then) {
      calls.start(ResourceOperationQueue.toAgentCall(assignment, call), then);
    }

    private void monitorEnded(AgentResult result) {
      StartRecord startRecord = startRecords.find(resource);
      if (startRecord == null
          && result.operationResult().isAsExpected(Task.MONITOR, OcfExitCode.NOT_RUNNING)) {
        foundStopped.add(resource);
      }
      if (AgentResult.isRunning(result.operationResult())) {
        startRecords.recordRunning(assignment);
        whenEnded.accept(result);
      } else if (startRecord == null
          || result.operationResult().status() == OperationResult.CANCELLED) {
        whenEnded.accept(result);
      } else if (!matchesStart(startRecord)) {
        startMonitor(
            StartRecords.withStartParameters(startRecord, assignment.call()),
            other -> compareResults(startRecord, result, other));
      } else if (countsAsStopped(result.operationResult())) {
        compareResults(startRecord, result, result);
      } else {
        whenEnded.accept(result);
      }
    }

    /** Whether a leader would conclude from this result that the service is stopped. */
    private static boolean countsAsStopped(OperationResult found) {
      return found.status() == OperationResult.NOT_INSTALLED
          || switch (found.exitCode()) {
            case OcfExitCode.INVALID_ARGUMENTS,
                OcfExitCode.NOT_INSTALLED,
                OcfExitCode.NOT_RUNNING ->
                true;
            default -> false;
          };
    }

    private boolean matchesStart(StartRecord startRecord) {
      return startRecord.agent().equals(assignment.call().agent())
          && startRecord.parameters().equals(StartRecords.resourceParameters(assignment.call()));
    }

    /**
     * Reports the result of the agent that started the service, unless both agents find the service
     * stopped.
     */
    private void compareResults(
        StartRecord startRecord, AgentResult configuredResult, AgentResult starterResult) {
      OperationResult found = starterResult.operationResult();
      if (found.status() == OperationResult.CANCELLED) {
        whenEnded.accept(starterResult);
      } else if (AgentResult.isRunning(found)) {
        whenEnded.accept(starterResult.withStartRecord(startRecord));
      } else if (found.isAsExpected(Task.MONITOR, OcfExitCode.NOT_RUNNING)) {
        startRecords.remove(resource);
        whenEnded.accept(configuredResult);
      } else if (startRecords.markDoubtful(resource)) {
        String reason =
            "`%s` started the resource here, and cannot determine whether it is running: %s"
                .formatted(startRecord.agent(), found.reason());
        whenEnded.accept(AgentResult.error(reason, starterResult.duration()));
      } else {
        // reported before: the probe was repeated after an operator or the leader dealt with it
        startRecords.remove(resource);
        whenEnded.accept(configuredResult);
      }
    }

    @Override
    public void cancel() {
      calls.cancel();
    }
  }
}
