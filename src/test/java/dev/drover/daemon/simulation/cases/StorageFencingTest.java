package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that daemons start a signer elsewhere only if fencing has cut the power. */
@Tag(TestLevel.SWEEPS)
class StorageFencingTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void signerWaitsForAnOperatorAfterAFenceOfStorage(boolean isStorageOnly) {
    GivenFile file = GivenFile.at("scenarios/handover/cluster.yaml");
    try (ScriptedCluster cluster =
        new ScriptedCluster(Setup.of(1, file, Set.of(Setup.Feature.WITNESS)))) {
      cluster.simulation.powerSwitch.isStorageOnly = isStorageOnly;
      cluster.simulation.powerSwitch.leavesOff = true;
      cluster.boot(cluster.simulation.setup.machineNames().toArray(String[]::new));
      cluster.awaitLeader();
      cluster.succeed(
          "config-apply", Map.of("name", "cluster.yaml", "text", file.text(), "force", ""));
      cluster.awaitRunning("peer", "node1");
      cluster.runFor(Duration.ofSeconds(30));

      cluster.cutPower("node1");
      cluster.runFor(Duration.ofMinutes(3));

      cluster.assertFenced("node1");
      assertThat(cluster.isRunning("peer", "node2")).as(cluster::log).isEqualTo(!isStorageOnly);
      if (isStorageOnly) {
        assertThat(cluster.status())
            .contains(
                "fencing has cut node1 off from its storage", "stonith confirm --it-is-off node1")
            .doesNotContain("is-managed");
        cluster.succeed("fence-confirm", Map.of("node", "node1"));
        cluster.awaitRunning("peer", "node2");
      }
    }
  }
}
