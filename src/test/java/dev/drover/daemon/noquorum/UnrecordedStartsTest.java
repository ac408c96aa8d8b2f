package dev.drover.daemon.noquorum;

import static dev.drover.controller.ControllerFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.ControllerFixture;
import org.junit.jupiter.api.Test;

class UnrecordedStartsTest {
  private static final String CLUSTER =
      """
      nodes: [a]
      options: {fencing-enabled: false}
      resources:
        - {primitive: address, agent: "ocf:test:address"}
        - {primitive: web, agent: "ocf:test:web", options: {target-role: Stopped}}
      """;

  /** Somebody may have started it on top of the address, in a maintenance that the node missed. */
  @Test
  void stoppedServiceIsProbedAlthoughAllStartsAreRecorded() throws Exception {
    ControllerFixture fixture = ControllerFixture.settled(CLUSTER);

    UnrecordedStarts.probe(
        fixture.controller, ControllerFixture.reportOfStarts("a", "address"), NOW);
    fixture.controller.replan(NOW);

    assertThat(fixture.pendingOperationNames()).containsExactly("monitor web a");
  }
}
