package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.MessageCodec;
import dev.drover.state.LogEntry;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests when daemons give a service of two lines its defaults. */
@Tag(TestLevel.SWEEPS)
class FileDefaultsTest {
  private static final String BEGUN = "the defaults of cluster files apply from now on";
  private static final String JOB = "  - {primitive: job, agent: \"ocf:test:service\"}\n";

  private static String withJob(ScriptedCluster cluster) {
    return cluster.configuration().replaceFirst("(?m)^resources:\n", "$0" + JOB);
  }

  /** Returns a cluster whose file was stored as a leader of release 0.7.0 does. */
  private static ScriptedCluster startUpgraded() {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0));
    cluster.boot("n1", "n2", "n3");
    cluster.awaitLeader();
    cluster.runFor(Duration.ofSeconds(10));
    ClusterMember leader = cluster.machine(cluster.awaitLeader()).member().orElseThrow();
    byte[] entry =
        MessageCodec.encode(
            new LogEntry.ConfigurationChange(-1, "cluster.yaml", withJob(cluster), "ann", 0, null));
    leader
        .loop()
        .execute(
            () -> {
              var unused = leader.replica().append(entry);
            });
    return cluster;
  }

  private static String hostOfJob(ScriptedCluster cluster) {
    cluster.await("job runs", () -> cluster.isLogged("job on ", ": start succeeded"));
    cluster.awaitIdle();
    return cluster.simulation.setup.nodeNames().stream()
        .filter(node -> cluster.isRunning("job", node))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void newClusterMonitorsAtOnce() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0))) {
      cluster.start(withJob(cluster));

      cluster.machine(hostOfJob(cluster)).services.kill("job");
      cluster.runFor(Duration.ofSeconds(30));

      assertThat(cluster.countCalls("start job")).as(cluster::log).isEqualTo(2);
      assertThat(cluster.events()).doesNotContain(BEGUN);
    }
  }

  @Test
  void upgradedClusterGetsThemOnce() {
    try (ScriptedCluster cluster = startUpgraded()) {
      String host = hostOfJob(cluster);
      cluster.runFor(Duration.ofMinutes(1));
      assertThat(cluster.events()).containsOnlyOnce(BEGUN);

      cluster.machine(host).services.kill("job");
      cluster.runFor(Duration.ofSeconds(30));

      assertThat(cluster.countCalls("start job")).as(cluster::log).isEqualTo(2);
    }
  }

  @Test
  void ordersKeepTheirMeaningUntilAnOperatorAppliesAFile() {
    try (ScriptedCluster cluster = startUpgraded()) {
      cluster.await("the defaults apply", () -> cluster.events().contains(BEGUN));
      cluster.apply(withJob(cluster) + "# edited by a command\n");
      assertThat(keepsOrders(cluster)).isTrue();

      cluster.succeed(
          "config-apply", Map.of("name", "cluster.yaml", "text", withJob(cluster), "whole", ""));

      assertThat(keepsOrders(cluster)).isFalse();
    }
  }

  private static boolean keepsOrders(ScriptedCluster cluster) {
    ClusterMember leader = cluster.machine(cluster.awaitLeader()).member().orElseThrow();
    return leader.replicatedState().current().state().configuration().fileDefaults().keepsOrders();
  }

  @Test
  void jobThatHasExitedIsNotRepeated() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0))) {
      String disabled = "service\", operations: {monitor: {interval: 10s, enabled: false}}}\n";
      cluster.start(withJob(cluster).replace(JOB, JOB.replace("service\"}\n", disabled)));
      cluster.machine(hostOfJob(cluster)).services.kill("job");

      cluster.apply(withJob(cluster));
      cluster.runFor(Duration.ofMinutes(2));

      assertThat(cluster.countCalls("start job")).as(cluster::log).isEqualTo(1);
      assertThat(cluster.status())
          .contains("job counts as started, but its monitor has never found it running");
    }
  }
}
