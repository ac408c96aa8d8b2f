package dev.drover.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.LeaderToken;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the order of operations after a running resource has got another name. */
class RenamedResourceTest {
  private static final String CLUSTER =
      """
      nodes: [a, b]
      options: {fencing-enabled: false}
      resources:
        - group: site
          members: [{primitive: disk, agent: "ocf:test:disk"}, {primitive: app, agent: "ocf:test:app"}]
      constraints:
        - {locate: site, on: a, score: 50}
      """;

  private static final List<String> RESTART_OF_GROUP =
      List.of(
          "monitor volume b",
          "stop app a",
          "stop disk a",
          "monitor volume a",
          "start volume a",
          "start app a");

  private ControllerFixture fixture;

  @Test
  void newNameIsProbedAfterDependentsAndOldNameHaveStopped() throws Exception {
    start();
    fixture.controller.configurationChanged(renamed(), ControllerFixture.NOW);
    assertEquals(RESTART_OF_GROUP, finishOneByOne());
  }

  @Test
  void newNameWithAnotherAgentIsProbedAfterOldNameHasStopped() throws Exception {
    start();

    fixture.configure(CLUSTER.replace("disk", "volume"));

    assertEquals(RESTART_OF_GROUP, finishOneByOne());
  }

  @Test
  void leaderThatNeverSawTheOldConfigurationKeepsTheOrder() throws Exception {
    start();
    fixture.controller.prepareConfiguration(renamed(), ControllerFixture.NOW);
    ClusterState committed = new ClusterState(renamed(), fixture.replicatedState.status());
    fixture = new ControllerFixture(committed, new LeaderToken(1, 2, 0));
    fixture.startNodes("a", "b");
    assertEquals(RESTART_OF_GROUP, finishOneByOne());
  }

  private void start() throws Exception {
    fixture =
        new ControllerFixture(
            ClusterFileReader.read(CLUSTER, "site.yaml"), new LeaderToken(1, 1, 0));
    fixture.startNodes("a", "b");
    fixture.finishOperations();
  }

  private static Configuration renamed() throws Exception {
    return ClusterFileReader.read(
            CLUSTER.replace("primitive: disk", "primitive: volume"), "site.yaml")
        .configuration()
        .withFileDefaults(null);
  }

  /** Returns the operations except deletions, and requires that no two of them overlap. */
  private List<String> finishOneByOne() {
    List<String> finished = new ArrayList<>();
    while (!fixture.pendingOperations.isEmpty()) {
      List<String> running =
          fixture.pendingOperationNames().stream()
              .filter(name -> !name.startsWith("delete"))
              .toList();
      if (!running.isEmpty() && !finished.contains(running.get(0))) {
        assertEquals(List.of(running.get(0)), running);
        finished.add(running.get(0));
      }
      fixture.finishOperation(fixture.pendingOperations.keySet().iterator().next());
    }
    return finished;
  }

  @Test
  void removedResourceWithoutAClaimIsStopped() throws Exception {
    fixture =
        ControllerFixture.settled(
            CLUSTER.replace(
                "resources:", "resources:\n  - {primitive: power, agent: \"stonith:fence_x\"}"));

    assertThatCode(() -> fixture.configure(CLUSTER)).doesNotThrowAnyException();

    assertThat(fixture.pendingOperationNames()).anyMatch(name -> name.startsWith("stop power"));
  }
}
