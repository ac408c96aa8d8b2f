package dev.drover.executor;

import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.PlannedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Records operations, and ends them when a test says so. */
public final class FakeResourceAgent implements ResourceAgent {
  public static final LeaderToken LEADER_TOKEN = new LeaderToken(1, 1, 0);
  private static long lastNumber;

  /** All started operations in order, such as {@code start web}. */
  public final List<String> startedOperations = new ArrayList<>();

  /** All cancelled operations in order. */
  public final List<String> cancelledOperations = new ArrayList<>();

  private final Map<String, Consumer<AgentResult>> callbacks = new LinkedHashMap<>();

  @Override
  public RunningCall start(AgentCall call, Consumer<AgentResult> whenEnded) {
    String name = call.task() + " " + call.resource();
    startedOperations.add(name);
    callbacks.put(name, whenEnded);
    return () -> cancelledOperations.add(name);
  }

  /** Ends the operation that was last started under this name. */
  public void endOperation(String name, int rc) {
    endOperation(name, new AgentResult(OperationResult.exited(rc), "", Duration.ZERO));
  }

  public void endOperation(String name, AgentResult result) {
    callbacks.get(name).accept(result);
  }

  public static OperationAssignment createAssignment(String task, String resource) {
    return createAssignment(LEADER_TOKEN, task, resource, 0, "d1");
  }

  public static OperationAssignment createAssignment(
      LeaderToken token, String task, String resource, long intervalMs, String digest) {
    return createAssignment(token, task, resource, intervalMs, digest, 0);
  }

  public static OperationAssignment createAssignment(
      LeaderToken token,
      String task,
      String resource,
      long intervalMs,
      String digest,
      int expectedRc) {
    OperationHistoryWriter.HistoryEntry entry =
        OperationHistoryWriter.HistoryEntry.simple(
            resource, resource, TestAgentCalls.OCF, TaskName.of(task), intervalMs, expectedRc);
    return new OperationAssignment(
        token,
        ++lastNumber,
        new PlannedOperation("a", false, entry, false, null, false, Map.of()),
        new PlannedAgentCall(
            TestAgentCalls.OCF, Map.of("p", "1"), Map.of("m", "2"), 0, 20_000, digest, null));
  }
}
