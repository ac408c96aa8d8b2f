package dev.drover.daemon.simulation.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.daemon.simulation.ClusterFile;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.SimulatedServices;
import dev.drover.daemon.simulation.Violation;
import dev.drover.executor.AgentCall;
import dev.drover.levels.TestLevel;
import dev.drover.model.AgentId;
import dev.drover.model.task.TaskName;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Breaks each guarantee behind the back of a healthy cluster, so that its check must fail. */
@Tag(TestLevel.SWEEPS)
class ChecksTest {
  @AutoClose
  private final SimulatedCluster cluster =
      new SimulatedCluster(
          Setup.of(2, 0, Setup.Feature.GROUP, Setup.Feature.ORDERED_CLONES), line -> {});

  @BeforeEach
  void start() {
    cluster.play(List.of(), Duration.ZERO);
  }

  private void assertViolated(Violation.Guarantee guarantee, Runnable harm) {
    Violation violation =
        assertThrows(
            Violation.class,
            () -> {
              harm.run();
              cluster.progress.disturbed();
              cluster.time.runFor(Duration.ofMinutes(10));
            });
    assertEquals(guarantee, violation.guarantee, violation::getMessage);
  }

  private void runAgent(String node, String task, String service) {
    SimulatedMachine machine = cluster.machine(node);
    machine.services.run(
        machine.process(),
        new AgentCall(
            AgentId.parse("ocf:simulated:service"),
            service,
            TaskName.of(task),
            Duration.ZERO,
            Duration.ofSeconds(20),
            Map.of(),
            Map.of()),
        result -> {});
  }

  @Test
  void secondStart() {
    assertViolated(Violation.Guarantee.ACTIVE_ONCE, () -> runAgent("n1", "start", "web"));
  }

  @Test
  void stopOutOfOrder() {
    assertViolated(
        Violation.Guarantee.ORDER_KEPT,
        () -> List.of("n1", "n2").forEach(node -> runAgent(node, "stop", "disk")));
  }

  @Test
  void fencingOfHealthyNode() {
    assertViolated(
        Violation.Guarantee.FENCING_JUSTIFIED, () -> cluster.fencingCheck.deviceAsked("n1", "n2"));
  }

  @Test
  void acknowledgementWithoutCommit() {
    assertViolated(
        Violation.Guarantee.CHANGE_KEPT,
        () -> cluster.operator.change("n1", "config-index", Map.of(), () -> {}));
  }

  @Test
  void attributeThatIsLost() {
    assertViolated(Violation.Guarantee.CHANGE_KEPT, () -> cluster.changes.attributeSet("note", 0));
  }

  @Test
  void clusterFileThatIsLost() {
    cluster.changes.fileSent("op99x", new ClusterFile(cluster.setup).edit("parameters=1"));

    assertViolated(
        Violation.Guarantee.CHANGE_KEPT,
        () -> cluster.changes.committed("op99x".getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void restartThatIsDropped() {
    SimulatedServices services = cluster.machine("n1").services;
    services.adopt("queue", SimulatedServices.State.STARTING);

    assertViolated(
        Violation.Guarantee.PROGRESS,
        () -> services.adopt("queue", SimulatedServices.State.STARTED));
  }

  private void disable(String resource) {
    cluster.operator.change(
        "n1",
        "amend",
        Map.of(
            "kind",
            "RESOURCE_OPTION",
            "subject",
            resource,
            "name",
            "target-role",
            "value",
            "Stopped"),
        () -> {});
  }

  @Test
  void serviceThatStaysDown() {
    assertViolated(Violation.Guarantee.PROGRESS, () -> disable("stack"));
  }

  @Test
  void outageThatStatusDoesNotReport() {
    assertViolated(Violation.Guarantee.STATUS_TRUTHFUL, () -> disable("web"));
  }

  @Test
  void internalError() {
    assertViolated(
        Violation.Guarantee.NO_INTERNAL_ERROR,
        () -> cluster.logger("n1").logInternalError(new IllegalStateException()));
  }
}
