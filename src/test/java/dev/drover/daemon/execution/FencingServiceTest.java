package dev.drover.daemon.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.TestScripts;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.LocalMachine;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.core.TestContexts;
import dev.drover.daemon.core.TestSites;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.fencing.agent.FenceAgentProgram;
import dev.drover.format.DaemonThreads;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which devices a member uses for an assignment. */
class FencingServiceTest {
  @AutoClose
  private final NodeEventLoop loop =
      new NodeEventLoop(
          DaemonThreads.scheduler("test"), new DaemonLogger(new PrintWriter(Writer.nullWriter())));

  @AutoClose
  private final LocalProgramRunner programs = new LocalProgramRunner(ProcessLimits.defaults(2));

  private static final String CLUSTER =
      """
      nodes: [a, b]
      resources:
        - {primitive: configured, agent: "stonith:fence_ring", parameters: {pcmk_host_list: b}}
        - {primitive: chosen, agent: "stonith:fence_ring", parameters: {pcmk_host_list: b}}
      fencing:
        - {node: b, level: 1, devices: configured}
      """;

  @TempDir Path folder;

  @Test
  void levelsOfAssignmentReplaceConfiguredOnes() throws Exception {
    TestScripts.write(folder, "fence_ring", TestScripts.FENCE_AGENT);
    ClusterState state = ClusterFileReader.read(CLUSTER, "cluster.yaml");
    DaemonLogger logger = new DaemonLogger(new PrintWriter(new StringWriter()));
    try (FencingService service =
        new FencingService(
            new FenceAgentProgram(List.of(folder), programs),
            TestContexts.of(TestSites.of("local"), loop, new LocalMachine(), logger))) {
      assertTrue(fence(service, state, List.of(List.of("chosen"))).startsWith("by chosen in "));
      String reason = fence(service, state, null);
      assertTrue(reason.startsWith("by configured in "), reason);
      assertEquals(2, service.history().size());
    }
  }

  @Test
  void excludedDeviceIsNotUsed() throws Exception {
    TestScripts.write(folder, "fence_ring", TestScripts.FENCE_AGENT);
    ClusterState state = ClusterFileReader.read(CLUSTER, "cluster.yaml");
    DaemonLogger logger = new DaemonLogger(new PrintWriter(new StringWriter()));
    try (FencingService service =
        new FencingService(
            new FenceAgentProgram(List.of(folder), programs),
            TestContexts.of(TestSites.of("local"), loop, new LocalMachine(), logger))) {
      String reason = fence(service, state, null, "configured");
      assertTrue(reason.contains("is disabled, or banned from this node"), reason);
      List<List<String>> levels = List.of(List.of("chosen", "configured"), List.of("chosen"));
      assertTrue(fence(service, state, levels, "configured").startsWith("by chosen in "));
    }
  }

  private static String fence(
      FencingService service,
      ClusterState state,
      @Nullable List<List<String>> levels,
      String... excluded)
      throws Exception {
    CompletableFuture<String> result = new CompletableFuture<>();
    service.startFencing(
        new FencingAssignment(
            LeaderToken.NONE, 1, "b", "off", 0, 0, 10_000, levels, Set.of(excluded), null, null),
        state,
        "a",
        FencerPosition.CONNECTED,
        (certainty, reason) -> result.complete(reason));
    return result.get(30, TimeUnit.SECONDS);
  }
}
