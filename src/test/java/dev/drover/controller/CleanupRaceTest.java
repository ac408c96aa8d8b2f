package dev.drover.controller;

import static dev.drover.controller.ControllerFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.transition.ResourceCleanup;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests cleanups of a resource that is being removed, and whose history must therefore stay. */
class CleanupRaceTest {
  private static final String EMPTY = "nodes: [a]\noptions: {fencing-enabled: false}\n";
  private static final String CLUSTER =
      EMPTY
          + """
          resources:
            - {primitive: web, agent: "ocf:test:web", operations: {monitor: 10s}}
          """;

  @Test
  void failedServiceStaysActiveAndLosesItsMonitor() throws Exception {
    ControllerFixture fixture = ControllerFixture.settled(CLUSTER);
    fixture.controller.pausePlanning();
    fixture.sendResult(
        true,
        fixture.lastAssignment("monitor web a"),
        OperationResult.exited(OcfExitCode.GENERIC_ERROR));
    fixture.configure(EMPTY);
    assertThat(operations(fixture)).anyMatch(each -> each.intervalMs() > 0);

    fixture.controller.changeStatus(
        ResourceCleanup.of(fixture.controller.state(), Set.of("web"), null), "cleanup", NOW);

    // A monitor reports only changes, so the old one would never repeat its failure.
    assertThat(operations(fixture))
        .extracting(OperationRecord::operation)
        .containsExactly(Task.START);
  }

  private static List<OperationRecord> operations(ControllerFixture fixture) {
    return fixture.node("a").findHistory("web").map(ResourceHistory::operations).orElse(List.of());
  }
}
