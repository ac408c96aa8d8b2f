package dev.drover.daemon.simulation.cases;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step.Kind;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader does not reach a node that another voter reaches. */
class BrokenPathTest {
  @ParameterizedTest
  @CsvSource({"3, false", "3, true", "2, false", "2, true"})
  void nodeIsFencedOnlyOnce(int members, boolean worksReplication) {
    try (ScriptedCluster cluster =
        members == 3
            ? ScriptedCluster.started(3)
            : ScriptedCluster.started(2, Setup.Feature.WITNESS)) {
      String leader = cluster.awaitLeader();
      String other = cluster.awaitFollower();
      cluster.simulation.network.isReplicationSpared = worksReplication;

      Runnable repair = cluster.begin(Kind.SEPARATE, leader, other);
      cluster.runFor(Duration.ofMinutes(10));

      cluster.assertFenced(other);
      repair.run();
      cluster.awaitAllOnline();
    }
  }

  @Test
  void workerNodeIsFencedOnlyOnce() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 1))) {
      cluster.start(cluster.configuration());

      cluster.begin(Kind.SEPARATE, cluster.awaitLeader(), "w1");
      cluster.runFor(Duration.ofMinutes(10));

      cluster.assertFenced("w1");
    }
  }
}
