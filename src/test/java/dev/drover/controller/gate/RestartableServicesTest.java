package dev.drover.controller.gate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.AgentId;
import dev.drover.model.status.Claim;
import dev.drover.model.status.NameList;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.state.NodeDraft;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes one thing at a time in a pair whose member a runs all services. */
class RestartableServicesTest {
  private static final Instant NOW = Instant.parse("2026-05-04T10:00:00Z");
  private static final AgentId AGENT = AgentId.parse("ocf:test:service");
  private static final List<String> ALL = List.of("web", "queue", "vm");
  private static final String CLUSTER =
      """
      cluster: pair
      nodes: [a, b]
      resources:
        - {primitive: web, agent: "ocf:test:service"}
        - {clone: queues, of: {primitive: queue, agent: "ocf:test:service"}}
        - {primitive: vm, agent: "ocf:test:service", options: {remote-node: guest}}
      """;

  private StatusDraft status;

  @BeforeEach
  void startServices() throws Exception {
    status = new StatusDraft(ClusterFileReader.read(CLUSTER, "cluster.yaml"));
    status.node("a").markOnline();
    status.node("b").markOnline();
    ALL.forEach(resource -> start(resource, status.node("a")));
  }

  private static void start(String resource, NodeDraft node) {
    succeed(Task.START, resource, node);
    node.addClaim(new Claim(resource, false, Claim.Evidence.RUNNING, AGENT, ""));
  }

  private static void succeed(Task task, String resource, NodeDraft node) {
    OperationResult success = OperationResult.exited(0);
    OperationHistoryWriter.recordResult(node, entry(task, resource), success, NOW);
  }

  private static HistoryEntry entry(Task task, String resource) {
    return HistoryEntry.simple(resource, resource, AGENT, task, 0, 0);
  }

  private void assertRestartable(String... services) {
    assertEquals(Set.of(services), RestartableServices.find(status.toState(), "a", ALL, NOW));
  }

  @Test
  void allButTheMachineOfAGuestNode() {
    assertRestartable("web", "queue");
  }

  @Test
  void notWhatTheNodeHasStoppedWhateverTheLogSays() {
    assertEquals(
        Set.of("queue"), RestartableServices.find(status.toState(), "a", List.of("queue"), NOW));
  }

  @Test
  void notWithoutAClaim() {
    status.node("a").releaseClaim("web");
    assertRestartable("queue");
  }

  @Test
  void notAfterAStopWasCommitted() {
    OperationHistoryWriter.recordStart(status.node("a"), entry(Task.STOP, "web"), NOW);
    assertRestartable("queue");
  }

  @Test
  void notAfterACleanupThatMayHaveErasedAStop() {
    status.node("a").removeHistory("web");
    assertRestartable("queue");
  }

  @Test
  void notIfPeopleMayHaveMovedIt() {
    status.node("a").set(NodeFlag.UNMANAGED_RESOURCES, NameList.ALL);
    assertRestartable();
  }

  @Test
  void onlyAnInstanceOfACloneBesideAnotherClaim() {
    start("web", status.node("b"));
    start("queue", status.node("b"));
    assertRestartable("queue");
  }

  @Test
  void notBeforeTheOtherMemberIsProbedAgain() {
    succeed(Task.STOP, "web", status.node("b"));
    assertRestartable("web", "queue");

    status.node("b").requestProbe("web");
    assertRestartable("queue");
  }
}
