package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.CommandCluster;
import dev.drover.levels.TestLevel;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands that wait while a signer's handover gets no block. */
@Tag(TestLevel.SWEEPS)
class HandoverWaitCommandsTest {
  private static final String PAIR = "src/test/simulation/validators/peer-and-citizen.yaml";
  private static final String ROLES = "scenarios/role-commands/cluster.yaml";

  @TempDir private Path folder;

  private static String run(CommandCluster cluster, String command) {
    return cluster.run("ann", List.of(command.split(" ")));
  }

  @Test
  void followerRestartsDuringTheWaitAndOverdueWaitFails() throws Exception {
    try (CommandCluster cluster = CommandCluster.withSimulatedAgents(PAIR, folder)) {
      cluster.start();
      assertThat(run(cluster, "config apply --force --wait=3min " + PAIR))
          .startsWith("0\n")
          .contains("peerservice runs on pcmk1");
      cluster.haltChain();
      assertThat(run(cluster, "node standby pcmk1")).startsWith("0\n");

      assertThat(run(cluster, "resource restart ctzservice --wait=20s"))
          .contains("ctzservice runs on pcmk2")
          .doesNotContain("did not stop in time");
      for (String command : List.of("node standby pcmk1 --wait=3min", "cluster wait 3min")) {
        assertThat(run(cluster, command)).startsWith("1\n").contains("peerservice waits on pcmk2");
      }
      assertThat(run(cluster, "resource meta ctzservice priority=1 --wait=1min")).startsWith("0\n");
    }
  }

  @Test
  void instancesOfASignerRestartTogether() throws Exception {
    try (CommandCluster cluster = CommandCluster.withSimulatedAgents(ROLES, folder)) {
      cluster.start();
      assertThat(run(cluster, "config apply --force --wait=3min " + ROLES)).contains("(Promoted)");

      assertThat(run(cluster, "resource restart validators --dry-run"))
          .startsWith("0\n")
          .doesNotContain("one instance at a time");
    }
  }

  @Test
  void firstConfigurationFailsIfNoInstanceIsPromoted() throws Exception {
    try (CommandCluster cluster = CommandCluster.withSimulatedAgents(ROLES, folder)) {
      cluster.start();
      cluster.haltChain();

      assertThat(run(cluster, "config apply --force --wait=3min " + ROLES))
          .startsWith("1\n")
          .contains("for a block made after");
    }
  }
}
