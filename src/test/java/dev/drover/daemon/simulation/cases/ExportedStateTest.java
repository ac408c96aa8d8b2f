package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.format.InputException;
import dev.drover.format.cib.CibReader;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.ClusterState;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the state that {@code cibadmin --query} saves for a simulation before an upgrade. */
@Tag(TestLevel.SWEEPS)
class ExportedStateTest {
  @Test
  void maskedPasswordCausesNoRestart() throws IOException, InputException {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0))) {
      cluster.start(
          """
          cluster: ring
          options: {fencing-enabled: false}
          nodes: [n1, n2, n3]
          resources:
            - {primitive: web, agent: "ocf:test:web", parameters: {password: sesame}, operations: {monitor: 10s}}
          """);
      String xml = cluster.sendTo(cluster.awaitLeader(), "agent", Map.of("do", "cib")).text();
      assertThat(xml).contains("name=\"password\"").doesNotContain("sesame");

      ClusterState state =
          CibReader.read(
              new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)),
              "cluster.xml",
              warning -> {});
      assertThat(
              SimulatedCluster.SCHEDULER
                  .decide(state, Instant.EPOCH)
                  .transition()
                  .executedActions())
          .isEmpty();
    }
  }
}
