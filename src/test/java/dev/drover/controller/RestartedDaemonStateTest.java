package dev.drover.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.protocol.NodeReport;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests what a leader still knows about a node after its daemon was restarted. Without its
 * promotion score, a promoted resource would be demoted.
 */
class RestartedDaemonStateTest {
  private ControllerFixture fixture;

  @BeforeEach
  void setPromotionScore() throws Exception {
    fixture =
        new ControllerFixture("src/test/simulation/validators/unprotected/validator-pair.yaml");
    report("first", "boot-1");
    fixture.controller.changeStatus(
        status -> {
          status.node("pcmk1").attributes().put("master-db", "100");
          status.node("pcmk1").attributes().put("shutdown", "1777888800");
        },
        "test",
        ControllerFixture.NOW);
  }

  @Test
  void attributesStayWhileTheMachineRuns() {
    report("second", "boot-1");
    assertEquals(Map.of("master-db", "100"), attributes());
  }

  @Test
  void attributesEndWithTheMachine() {
    report("second", "boot-2");
    assertEquals(Map.of(), attributes());
  }

  @Test
  void attributesEndIfTheMachineIsUnknown() {
    report("second", null);
    assertEquals(Map.of(), attributes());
  }

  @Test
  void attributesOfALostNodeEnd() {
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    report("second", "boot-1");
    assertEquals(Map.of(), attributes());
  }

  @Test
  void nothingStopsWhileTheStateIsCheckedAgain() throws Exception {
    ControllerFixture running =
        new ControllerFixture("src/test/simulation/validators/unprotected/validator-pair.yaml")
            .finishOperations();
    for (String node : List.of("pcmk1", "pcmk2")) {
      running.controller.nodeReported(
          new NodeReport(node, "first", List.of(), List.of(), "boot", null, null, null, null),
          ControllerFixture.NOW);
    }
    running.controller.start(ControllerFixture.NOW);
    running.finishOperations();
    running.events.clear();
    running.controller.nodeReported(
        new NodeReport("pcmk1", "second", List.of(), List.of(), "boot", null, null, null, null),
        ControllerFixture.NOW);
    assertThat(running.pendingOperationNames()).contains("monitor peerservice pcmk1");
    running.finishOperations();
    assertEquals(
        List.of(),
        running.events.stream().filter(event -> event.matches(".*: (start|stop) .*")).toList());
  }

  private void report(String daemonStartId, @Nullable String machineStartId) {
    fixture.controller.nodeReported(
        new NodeReport(
            "pcmk1", daemonStartId, List.of(), List.of(), machineStartId, null, null, null, null),
        ControllerFixture.NOW);
  }

  private Map<String, String> attributes() {
    return fixture.controller.state().status().nodes().stream()
        .filter(node -> node.name().equals("pcmk1"))
        .findFirst()
        .orElseThrow()
        .attributes();
  }
}
