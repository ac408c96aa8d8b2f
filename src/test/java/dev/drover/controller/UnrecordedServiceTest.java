package dev.drover.controller;

import static dev.drover.controller.ControllerFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.gate.LostChanges;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.LeaderToken;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests services that a node has started, and of which the state has no history. */
class UnrecordedServiceTest {
  private static final String CLUSTER =
      """
      nodes: [a, b]
      options: {fencing-enabled: false}
      resources:
        - group: site
          members: [{primitive: disk, agent: "ocf:test:disk"}, {primitive: app, agent: "ocf:test:app"}]
      constraints:
        - {locate: site, on: b, score: -INFINITY, discovery: never}
      """;

  @Test
  void groupOnUnprobedNodeStopsInOrderBeforeItStartsElsewhere() throws Exception {
    ControllerFixture fixture =
        reporting(ClusterFileReader.read(CLUSTER, "site.yaml"), "disk", "app");

    assertThat(fixture.events)
        .containsSubsequence(
            "app on b: stop succeeded", "disk on b: stop requested", "disk on a: start requested");
  }

  @Test
  void lostStartOnUnprobedNodeIsStoppedAlthoughItBlocksNothing() throws Exception {
    ClusterState state =
        ControllerFixture.settled(CLUSTER + "  - {locate: site, on: a, score: -INFINITY}\n")
            .replicatedState;

    ControllerFixture fixture =
        reporting(LostChanges.discardOutdatedNodes(state, 1, true, Set.of()), "disk");

    assertThat(fixture.events).contains("disk on b: stop succeeded");
  }

  /** Lets a new leader learn that {@code b} has started services, and finishes all operations. */
  private static ControllerFixture reporting(ClusterState state, String... services) {
    ControllerFixture fixture = new ControllerFixture(state, new LeaderToken(2, 1, 0));
    fixture.controller.nodeReported(ControllerFixture.reportOfStarts("b", services), NOW);
    fixture.startNodes("a");
    return fixture.finishOperations();
  }
}
