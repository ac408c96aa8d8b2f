package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import java.util.Map;
import org.junit.jupiter.api.Test;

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
}
