package dev.drover.daemon.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.AgentCall;
import dev.drover.executor.FakeResourceAgent;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.OperationAssignment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the order of a resource's operations, and the conversion to agent calls. */
class ResourceOperationQueueTest {
  private final FakeResourceAgent agents = new FakeResourceAgent();
  private final OperationRunner runner =
      new OperationRunner(agents, new StartRecords(TestExecutors.NO_STORE));
  private final List<String> results = new ArrayList<>();
  private final ResourceOperationQueue queue =
      new ResourceOperationQueue(
          runner,
          Runnable::run,
          (assignment, result) ->
              results.add(
                  "%s %d %d"
                      .formatted(
                          assignment.operation().entry().task(),
                          result.operationResult().status(),
                          result.operationResult().exitCode())));

  @Test
  void runsOperationsInOrder() {
    queue.add(FakeResourceAgent.createAssignment("start", "web"));
    queue.add(FakeResourceAgent.createAssignment("promote", "web"));
    assertEquals(List.of("start web"), agents.startedOperations);
    agents.endOperation("start web", 0);
    assertEquals(List.of("start web", "promote web"), agents.startedOperations);
    agents.endOperation("promote web", 1);
    assertEquals(List.of("start 0 0", "promote 0 1"), results);
    assertTrue(queue.isEmpty());
  }

  @Test
  void stopCancelsAllOtherOperations() {
    queue.add(FakeResourceAgent.createAssignment("start", "web"));
    queue.add(FakeResourceAgent.createAssignment("promote", "web"));
    queue.add(FakeResourceAgent.createAssignment("stop", "web"));
    assertEquals(List.of("start web"), agents.cancelledOperations);
    assertEquals(
        List.of("start web"), agents.startedOperations, "the stop waits for the end of the start");
    agents.endOperation("start web", 0);
    assertEquals(List.of("start web", "stop web"), agents.startedOperations);
    agents.endOperation("stop web", 0);
    String superseded = " " + OperationResult.CANCELLED + " 1";
    assertEquals(List.of("promote" + superseded, "start" + superseded, "stop 0 0"), results);
  }

  @Test
  void repeatedAssignmentRunsOnce() {
    OperationAssignment first = FakeResourceAgent.createAssignment("start", "web");
    OperationAssignment second =
        new OperationAssignment(new LeaderToken(1, 2, 0), 7, first.operation(), first.call());
    List<OperationAssignment> assignments = new ArrayList<>();
    ResourceOperationQueue queue2 =
        new ResourceOperationQueue(
            runner, Runnable::run, (assignment, result) -> assignments.add(assignment));
    queue2.add(first);
    queue2.add(second);
    assertEquals(List.of("start web"), agents.startedOperations);
    assertEquals(List.of(second), queue2.assignments());
    agents.endOperation("start web", 1);
    assertEquals(
        List.of(second), assignments, "a failure that is reported twice would count twice");
  }

  @Test
  void supersededOperationRunsAgainWhenAssignedAgain() {
    queue.add(FakeResourceAgent.createAssignment("start", "web"));
    queue.add(FakeResourceAgent.createAssignment("stop", "web"));
    queue.add(FakeResourceAgent.createAssignment("start", "web"));
    agents.endOperation("start web", 0);
    agents.endOperation("stop web", 0);
    assertEquals(List.of("start web", "stop web", "start web"), agents.startedOperations);
  }

  @Test
  void startsNothingAfterClose() {
    queue.add(FakeResourceAgent.createAssignment("start", "web"));
    queue.add(FakeResourceAgent.createAssignment("promote", "web"));
    queue.close();
    assertEquals(List.of("start web"), agents.cancelledOperations);
    agents.endOperation("start web", 1);
    assertEquals(List.of("start web"), agents.startedOperations);
  }

  @Test
  void agentCallContainsAssignment() {
    AgentCall call =
        ResourceOperationQueue.toAgentCall(FakeResourceAgent.createAssignment("start", "web"));
    assertEquals("web", call.resource());
    assertEquals(Task.START, call.task());
    assertEquals(Duration.ofSeconds(20), call.timeout());
    assertEquals(Map.of("p", "1"), call.parameters());
    assertEquals(Map.of("m", "2", "on_node", "a"), call.metaAttributes());
  }
}
