package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedServices;
import dev.drover.daemon.simulation.SimulatedServices.State;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.MessageCodec;
import dev.drover.state.LogEntry;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
        .execute(() -> {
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

  @ParameterizedTest
  @ValueSource(strings = {"systemd:job", "lsb:job"})
  void jobThatHasExitedIsNotRepeated(String agent) {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0))) {
      beforeFirstMonitor(cluster, agent, host -> host.kill("job"));

      assertThat(cluster.countCalls("start job")).as(cluster::log).isEqualTo(1);
      assertThat(cluster.status())
          .contains("job counts as started, but its monitor has never found it running");
    }
  }

  @Test
  void ocfServiceThatDiesBeforeItsFirstMonitorIsRecovered() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0))) {
      beforeFirstMonitor(cluster, "ocf:test:service", host -> host.kill("job"));

      assertThat(cluster.countCalls("start job")).as(cluster::log).isEqualTo(2);
    }
  }

  @Test
  void errorOfTheFirstMonitorCounts() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0))) {
      beforeFirstMonitor(cluster, "systemd:job", host -> host.failingTasks.add("monitor:job"));

      assertThat(cluster.countCalls("start job")).as(cluster::log).isGreaterThan(1);
    }
  }

  @Test
  void serviceThatWasOnlyFoundIsLeftAloneUntilItsMonitorSucceeds() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0))) {
      cluster.start(cluster.configuration());
      cluster.machine("n2").services.adopt("job", State.STARTED);
      cluster.apply(withoutMonitor(withJob(cluster)));
      cluster.runFor(Duration.ofSeconds(10));
      cluster.machine("n2").services.kill("job");

      cluster.apply(withJob(cluster));
      cluster.runFor(Duration.ofMinutes(2));

      assertThat(cluster.countCalls("start job")).as(cluster::log).isZero();
    }
  }

  /** The monitor is disabled at first, so that the event certainly precedes it. */
  private static void beforeFirstMonitor(
      ScriptedCluster cluster, String agent, Consumer<SimulatedServices> event) {
    String file = withJob(cluster).replace(JOB, JOB.replace("ocf:test:service", agent));
    cluster.start(withoutMonitor(file));
    event.accept(cluster.machine(hostOfJob(cluster)).services);

    cluster.apply(file);
    cluster.runFor(Duration.ofMinutes(2));
  }

  private static String withoutMonitor(String file) {
    return file.replace(
        "primitive: job,",
        "primitive: job, operations: {monitor: {interval: 10s, enabled: false}},");
  }
}
