package dev.drover.daemon.pair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.FixedClockMachine;
import dev.drover.daemon.core.TestContexts;
import dev.drover.daemon.core.TestSites;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.FencingAssignment;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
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

  private static FencingAssignment requestIn(ClusterState state) throws Exception {
    InstantSource clock = InstantSource.fixed(Instant.parse("2026-05-04T10:00:00Z"));
    DaemonLogger logger = new DaemonLogger(new PrintWriter(new StringWriter()));
    List<FencingAssignment> requests = new ArrayList<>();
    new TwoMemberFencing(
            TestContexts.of(TestSites.of("a"), null, new FixedClockMachine(clock), logger),
            "b",
            SchedulerLoader.create(Path.of("rules"))::decideWithAgentCalls,
            () -> state,
            (assignment, lost, ended) -> {
              requests.add(assignment);
              return Duration.ZERO;
            },
            () -> CompletableFuture.completedFuture(null),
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

    FencingAssignment request = requestIn(state);

    assertEquals(List.of(List.of("left", "right"), List.of("ipmi")), request.levels());
  }
}
