package dev.drover.daemon.execution;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.TimeoutAdvisor;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Gives each call without a stated timeout the time that its service needs on this node, and never
 * less than the leader has planned. May be used on any thread.
 */
final class ImpliedTimeouts implements ResourceAgent {
  private record Key(String resource, TaskName task) {}

  private final ResourceAgent agents;
  private final TimeoutAdvisor advisor;
  private final Map<Key, Duration> latest = new ConcurrentHashMap<>();

  ImpliedTimeouts(ResourceAgent agents, TimeoutAdvisor advisor) {
    this.agents = agents;
    this.advisor = advisor;
  }

  @Override
  public RunningCall start(AgentCall call, Consumer<AgentResult> whenEnded) {
    if (!call.isTimeoutImplied()) {
      return agents.start(call, whenEnded);
    }
    // false if the call is cancelled before the advice arrives
    CompletableFuture<Boolean> mayStart = new CompletableFuture<>();
    CompletableFuture<RunningCall> running = new CompletableFuture<>();
    var unused =
        advisor
            .advise(call)
            .thenAccept(advice -> {
              if (mayStart.complete(true)) {
                running.complete(agents.start(extend(call, advice), whenEnded));
              }
            });
    return () -> {
      if (mayStart.complete(false)) {
        whenEnded.accept(AgentResult.cancelled(call, Duration.ZERO));
      } else {
        var alsoUnused = running.thenAccept(RunningCall::cancel);
      }
    };
  }

  private AgentCall extend(AgentCall call, Duration advice) {
    Duration timeout = Collections.max(List.of(call.timeout(), advice));
    latest.put(new Key(call.resource(), call.task()), timeout);
    return call.withTimeout(timeout);
  }

  /** Returns an assignment with the timeout that it has here, which its deadline must respect. */
  OperationAssignment applyTo(OperationAssignment assignment) {
    HistoryEntry entry = assignment.operation().entry();
    Duration timeout = latest.get(new Key(entry.resource(), entry.task()));
    PlannedAgentCall call = assignment.call();
    if (timeout == null || !call.mayTakeLonger()) {
      return assignment;
    }
    return new OperationAssignment(
        assignment.token(),
        assignment.number(),
        assignment.operation(),
        call.withTimeoutMs(timeout.toMillis()),
        assignment.wasDecidedAlone());
  }

  void forget(String resource) {
    latest.keySet().removeIf(key -> key.resource().equals(resource));
  }
}
