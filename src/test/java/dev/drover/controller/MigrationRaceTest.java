package dev.drover.controller;

import static dev.drover.controller.ControllerFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.NodeReport;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests faults of the source and of the target around a live migration. */
class MigrationRaceTest {
  private static final String CLUSTER =
      """
      nodes: [a, b, c]
      resources:
        - {primitive: power, agent: "stonith:fence_test"}
        - {primitive: vm, agent: "ocf:test:vm", options: {allow-migrate: true}}
      constraints:
        - {locate: power, on: c, score: 50}
        - {locate: vm, on: a, score: INFINITY}
      """;

  private ControllerFixture fixture;

  @BeforeEach
  void start() throws Exception {
    fixture = ControllerFixture.settled(CLUSTER);
  }

  /** Returns a report that shows that the machine has kept running. */
  private static NodeReport reportOfSource(String daemon) {
    return new NodeReport("a", daemon, List.of(), List.of()).with("boot", List.of());
  }

  @Test
  void interruptedStopOfSourceLeavesTargetRunning() throws Exception {
    fixture.controller.nodeReported(reportOfSource("a-2"), NOW);
    fixture.finishOperations();
    fixture.configure(CLUSTER.replace("on: a", "on: b"));
    fixture.finishOperationsExcept("stop vm a");
    assertThat(fixture.events).contains("vm on b: migrate_from succeeded");
    assertThat(fixture.pendingOperationNames()).containsExactly("stop vm a");

    fixture.pendingOperations.clear();
    fixture.controller.nodeReported(reportOfSource("a-3"), NOW);
    fixture.finishOperations();

    assertThat(fixture.events)
        .contains("vm on a: stop succeeded")
        .noneMatch(event -> event.startsWith("vm on b: stop"));
  }

  @Test
  void migrationWaitsWhileItsTargetIsBeingFenced() throws Exception {
    fixture.controller.nodeLost("b", NOW);
    FencingAssignment fencing = fixture.pendingFencings.values().iterator().next();
    fixture.controller.nodeReported(new NodeReport("b", "b-1", List.of(), List.of()), NOW);
    fixture.configure(
        CLUSTER.replace("on: a", "on: b") + "options: {enable-startup-probes: false}\n");
    assertThat(fixture.pendingOperationNames()).doesNotContain("migrate_to vm a");

    fixture.controller.fencingFinished(fencing, false, "cancelled", NOW);
    fixture.finishOperations();

    assertThat(fixture.events).contains("vm on a: migrate_to succeeded");
  }
}
