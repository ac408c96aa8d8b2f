package dev.drover.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.drover.protocol.FencingAssignment;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests fencing that is no longer needed before it has ended. */
class CancelledFencingTest {
  private static ControllerFixture startedCluster() throws Exception {
    ControllerFixture fixture =
        new ControllerFixture("src/test/simulation/validators/unprotected/validator-pair.yaml");
    fixture.startNodes("pcmk1", "pcmk2");
    fixture.finishOperations();
    fixture.events.clear();
    return fixture;
  }

  @Test
  void fencingIsCancelledWhenNodeReturns() throws Exception {
    ControllerFixture fixture = startedCluster();
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    FencingAssignment fencing = fixture.pendingFencings.values().iterator().next();
    assertEquals(List.of(), fixture.cancelledFencings);
    fixture.controller.replan(ControllerFixture.NOW);
    assertEquals(List.of(), fixture.cancelledFencings, "fencing is still needed");
    fixture.startNodes("pcmk1");
    assertEquals(List.of(fencing), fixture.cancelledFencings);
    fixture.controller.replan(ControllerFixture.NOW);
    assertEquals(List.of(fencing), fixture.cancelledFencings, "cancelled only once");
    fixture.controller.fencingFinished(
        fencing, false, "not needed any more", ControllerFixture.NOW);
    fixture.finishOperations();
    assertFalse(fixture.controller.isBusy());
    fixture.pendingFencings.clear();
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    FencingAssignment next = fixture.pendingFencings.values().iterator().next();
    assertEquals(0, next.previousFailures(), "cancelled fencing is no failure");
    assertEquals(fencing.delayMs(), next.delayMs());
  }

  @Test
  void nodeLostAgainDuringCancellationIsFenced() throws Exception {
    ControllerFixture fixture = startedCluster();
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    FencingAssignment fencing = fixture.pendingFencings.values().iterator().next();
    fixture.startNodes("pcmk1");
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    assertEquals(1, fixture.pendingFencings.size(), "the first fencing may continue");
    fixture.controller.fencingFinished(
        fencing, false, "not needed any more", ControllerFixture.NOW);
    assertEquals(2, fixture.pendingFencings.size());
  }
}
