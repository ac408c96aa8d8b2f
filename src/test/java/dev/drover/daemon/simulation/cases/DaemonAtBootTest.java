package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DaemonAtBootTest {
  @Test
  void daemonThatIsNotEnabledIsReportedWithACommandForItsHost() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      String follower = cluster.awaitFollower();
      cluster.machine(follower).startsDaemonAtBoot = false;

      cluster.awaitStatus(follower + " does not start Drover at boot");
      assertThat(cluster.succeed("status", Map.of())).contains(" systemctl enable drover.service");

      cluster.machine(follower).startsDaemonAtBoot = true;
      cluster.awaitStatus("Nothing is wrong");
    }
  }

  /** The manual of these databases says to disable the daemon. */
  @ParameterizedTest
  @ValueSource(strings = {"ocf:heartbeat:mariadb", "ocf:heartbeat:pgsqlms"})
  void daemonMayBeDisabledBesideADatabaseThatMustBeRebuiltBeforeItRejoins(String agent) {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      String follower = cluster.awaitFollower();
      cluster.machine(follower).startsDaemonAtBoot = false;
      cluster.awaitStatus(follower + " does not start Drover at boot");

      cluster.apply(
          cluster
              .configuration()
              .replace(
                  "resources:\n",
                  "resources:\n  - {primitive: data, agent: '%s'}\n".formatted(agent)));
      cluster.awaitIdle();

      assertThat(cluster.status()).contains(agent).doesNotContain("Drover at boot");
    }
  }
}
