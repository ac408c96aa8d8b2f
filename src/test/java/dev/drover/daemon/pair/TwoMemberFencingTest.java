package dev.drover.daemon.pair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.ControllerFixture;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.FixedClockMachine;
import dev.drover.daemon.core.TestContexts;
import dev.drover.daemon.core.TestSites;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.FencingAssignment;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which fencing the survivor of two members requests. */
class TwoMemberFencingTest {
  private static final String CLUSTER =
      """
      nodes: [a, b]
      resources:
        - {primitive: left, agent: "stonith:fence_apc"}
        - {primitive: right, agent: "stonith:fence_apc"}
        - {primitive: ipmi, agent: "stonith:fence_ipmilan"}
      fencing:
        - {node: b, level: 2, devices: ipmi}
        - {node: b, level: 1, devices: [left, right]}
      """;

  private static FencingAssignment requestIn(ClusterState state, Configuration committed)
      throws Exception {
    InstantSource clock = InstantSource.fixed(Instant.parse("2026-05-04T10:00:00Z"));
    DaemonLogger logger = new DaemonLogger(new PrintWriter(new StringWriter()));
    List<FencingAssignment> requests = new ArrayList<>();
    new TwoMemberFencing(
            TestContexts.of(TestSites.of("a"), null, new FixedClockMachine(clock), logger),
            "b",
            SchedulerLoader.create(Path.of("rules"))::decideWithAgentCalls,
            () -> state,
            () -> committed,
            planned -> planned,
            (assignment, lost, ended) -> requests.add(assignment),
            Runnable::run,
            (action, reason) -> {},
            failure -> {})
        .start();
    assertEquals(1, requests.size());
    return requests.get(0);
  }

  @Test
  void usesLevelsThatRulesChose() throws Exception {
    ClusterState state = ClusterFileReader.read(CLUSTER, "cluster.yaml");

    FencingAssignment request = requestIn(state, state.configuration());

    assertEquals(List.of(List.of("left", "right"), List.of("ipmi")), request.levels());
  }

  @Test
  void uncommittedRenameKeepsTheDelayOnWhichThePartnerRelies() throws Exception {
    String file =
        """
        nodes: [a, b]
        options: {priority-fencing-delay: 15s}
        resources:
          - {primitive: power, agent: "stonith:fence_apc"}
          - {primitive: web, agent: "ocf:test:service", options: {priority: 10}}
        constraints:
          - {locate: web, on: b, score: INFINITY}
        """;
    ClusterState committed = ControllerFixture.settled(file).controller.state();
    Configuration renamed =
        ClusterFileReader.read(file.replace("web", "site"), "cluster.yaml").configuration();

    FencingAssignment request =
        requestIn(new ClusterState(renamed, committed.status()), committed.configuration());

    assertEquals(15_000, request.delayMs());
  }
}
