package dev.drover.daemon;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Simulates the resource agents of all nodes: keeps the running services, and records all
 * operations in order.
 */
final class SimulatedAgents {
  private final Set<String> running = new HashSet<>();
  private final Set<String> monitored = new HashSet<>();
  private final List<ExecutedOperation> operations = new ArrayList<>();

  /** Returns the agent of one node. */
  ResourceAgent agentOf(String node) {
    return (call, whenEnded) -> run(call, node, whenEnded);
  }

  private synchronized ResourceAgent.RunningCall run(
      AgentCall call, String node, Consumer<AgentResult> whenEnded) {
    if (call.task() == Task.META_DATA) {
      whenEnded.accept(new AgentResult(OperationResult.exited(3), "", Duration.ZERO));
      return () -> {};
    }
    String here = call.resource() + "." + node;
    boolean repeats = !call.interval().isZero();
    String task = call.task() == Task.MONITOR && !repeats ? "probe" : call.task().text();
    if (!repeats || monitored.add(here)) {
      operations.add(new ExecutedOperation(task, call.resource(), node));
    }
    int rc = 0;
    switch (task) {
      case "start" -> running.add(here);
      case "stop" -> {
        running.remove(here);
        monitored.remove(here);
      }
      case "probe", "monitor" -> rc = running.contains(here) ? 0 : 7;
      default -> rc = 3;
    }
    whenEnded.accept(new AgentResult(OperationResult.exited(rc), "", Duration.ZERO));
    return () -> {};
  }

  /** Stops a service without telling the cluster. */
  synchronized void stopService(String resource, String node) {
    running.remove(resource + "." + node);
  }

  /** Stops all services of a node. */
  synchronized void stopServicesOn(String node) {
    running.removeIf(here -> here.endsWith("." + node));
    monitored.removeIf(here -> here.endsWith("." + node));
  }

  /** Returns the operations after the first {@code count} ones. */
  synchronized List<ExecutedOperation> operationsSince(int count) {
    return List.copyOf(operations.subList(count, operations.size()));
  }
}
