package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.SimulatedServices;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the worker node {@code w1}, which {@code web} prefers, as a remote or guest node. */
@Tag(TestLevel.SWEEPS)
class RemoteNodesTest {
  private static ScriptedCluster started(int members, Feature... features) {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(members, 1, features));
    cluster.start(cluster.simulation.setup.configuration());
    cluster.awaitRunning("web", "w1");
    cluster.awaitIdle();
    return cluster;
  }

  private static CommandResponse apply(ScriptedCluster cluster, String text) {
    return cluster.send("config-apply", Map.of("name", "cluster.yaml", "text", text));
  }

  private static void assertHealthy(ScriptedCluster cluster) {
    CommandResponse check = cluster.send("status", Map.of("check", ""));
    assertThat(check.exitCode()).as(check.text()).isEqualTo(CommandResponse.OK);
  }

  @Test
  void lostRemoteNodeIsFencedOnceAndConnectedWhenItIsBack() {
    try (ScriptedCluster cluster = started(1, Feature.REMOTE_NODE)) {
      assertThat(cluster.status()).contains("RemoteOnline: [ w1 ]");
      Runnable restorePower = cluster.cutPower("w1");
      cluster.awaitRunning("web", "n1");
      cluster.assertLogged("w1: lost", "w1: is fenced", "n1: agent: start web");
      cluster.assertFenced("w1");
      assertThat(cluster.succeed("why", Map.of("subject", "w1")))
          .contains("fenced", "its daemon does not answer");
      assertThat(cluster.status()).contains("RemoteOFFLINE: [ w1 ]", "w1 was fenced");

      restorePower.run();
      cluster.awaitRunning("web", "w1");
      cluster.awaitIdle();
      assertHealthy(cluster);
    }
  }

  @Test
  void withoutFencingALostRemoteNodeCountsAsStopped() {
    try (ScriptedCluster cluster = started(1, Feature.REMOTE_NODE)) {
      String unfenced =
          cluster
              .simulation
              .setup
              .configuration()
              .replace("fencing-action: reboot", "fencing-enabled: false");
      assertThat(apply(cluster, unfenced).succeeded()).isTrue();
      Runnable restorePower = cluster.cutPower("w1");
      cluster.awaitRunning("web", "n1");
      restorePower.run();
      cluster.awaitRunning("web", "w1");
      cluster.assertFenced();
    }
  }

  @Test
  void reconnectIntervalDelaysTheReturn() {
    try (ScriptedCluster cluster = started(1, Feature.REMOTE_NODE, Feature.RECONNECT_INTERVAL)) {
      Duration lostAt = cluster.now();
      cluster.machine("w1").reset();
      cluster.awaitLog("w1 on n1: start succeeded", 2);
      assertThat(cluster.now().minus(lostAt)).isGreaterThan(Duration.ofSeconds(30));
      cluster.assertFenced("w1");
    }
  }

  @Test
  void clockThatIsSetBackRepeatsTheReconnectIntervalOnce() {
    try (ScriptedCluster cluster = started(1, Feature.REMOTE_NODE, Feature.RECONNECT_INTERVAL)) {
      cluster.machine("w1").reset();
      cluster.awaitLog("w1: fencing succeeded");
      cluster.machine("n1").clockOffset = Duration.ofHours(-1);
      cluster.awaitLog("w1 on n1: start succeeded", 2);
    }
  }

  @Test
  void newOrReturningRemoteNodeIsUnfencedBeforeItIsUsed() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(1, 1, Feature.REMOTE_NODE))) {
      cluster.start(
          cluster
              .simulation
              .setup
              .configuration()
              .replace("primitive: power,", "primitive: power, options: {provides: unfencing},"));
      cluster.awaitRunning("web", "w1");
      assertThat(cluster.log().indexOf("w1: unfencing succeeded"))
          .isBetween(0, cluster.log().indexOf("web on w1: probe requested"));
      Runnable restorePower = cluster.cutPower("w1");
      cluster.awaitRunning("web", "n1");
      restorePower.run();
      cluster.awaitRunning("web", "w1");
      String log = cluster.log();
      assertThat(log.substring(log.indexOf("w1: is fenced")))
          .containsSubsequence("w1: unfencing succeeded", "web on w1: probe requested");
    }
  }

  @Test
  void deletedConnectionIsForgottenOnANodeInStandby() {
    try (ScriptedCluster cluster = started(2, Feature.REMOTE_NODE)) {
      cluster.begin(Step.Kind.STANDBY, "n2");
      Runnable endStandby = cluster.begin(Step.Kind.STANDBY, "w1");
      cluster.awaitRunning("web", "n1");
      cluster.apply(Setup.of(2, 1).configuration());
      endStandby.run();
      cluster.awaitRunning("web", "w1");
      cluster.assertFenced();
    }
  }

  @Test
  void connectionMovesAndLosesItsHostWithoutDisturbingTheNode() {
    try (ScriptedCluster cluster = started(3, Feature.REMOTE_NODE)) {
      long stops = cluster.countCalls("stop web");
      cluster.succeed(
          "amend", Map.of("kind", "PLACE", "subject", "w1", "name", "n3", "value", "INFINITY"));
      cluster.awaitLog("w1 on n3: monitor succeeded");
      cluster.succeed("cleanup", Map.of("resource", "w1"));
      cluster.cutPower("n3");
      cluster.assertFenced("n3");
      assertThat(cluster.status()).contains("RemoteOnline: [ w1 ]");
      assertThat(cluster.countCalls("stop web")).as(cluster::log).isEqualTo(stops);
    }
  }

  @Test
  void connectionMovesToAMemberThatCannotReachTheNodeWithoutDisturbingIt() {
    try (ScriptedCluster cluster = started(3, Feature.REMOTE_NODE, Feature.RECONNECT_INTERVAL)) {
      long stops = cluster.countCalls("stop web");
      String member = cluster.awaitFollower();
      Step separation = new Step(0, Step.Trigger.NOW, Step.Kind.SEPARATE, member, "w1", 0);
      cluster.simulation.faults.begin(separation, cluster.machine(member));
      cluster.succeed(
          "amend", Map.of("kind", "PLACE", "subject", "w1", "name", member, "value", "INFINITY"));
      cluster.runFor(Duration.ofMinutes(2));
      cluster.assertFenced();
      assertThat(cluster.status()).contains("RemoteOnline: [ w1 ]");
      assertThat(cluster.countCalls("stop web")).as(cluster::log).isEqualTo(stops);
    }
  }

  @Test
  void remoteNodeShutsDownAlsoWhileItsConnectionIsNotManaged() {
    try (ScriptedCluster cluster = started(1, Feature.REMOTE_NODE)) {
      cluster.shutDown("w1");
      cluster.awaitRunning("web", "n1");
      cluster.boot("w1");
      cluster.awaitRunning("web", "w1");
      cluster.awaitIdle();

      cluster.begin(Step.Kind.MAINTENANCE, "n1");
      cluster.awaitStatus("maintenance");
      cluster.machine("w1").shutDown();
      cluster.await("the daemon has exited", () -> cluster.machine("w1").process() == null);
      cluster.assertFenced();
      assertThat(cluster.isRunning("web", "w1")).isTrue();
    }
  }

  @Test
  void lostGuestIsFencedByAStopOfItsMachine() {
    try (ScriptedCluster cluster = started(1, Feature.GUEST_NODE)) {
      assertThat(cluster.status()).contains("GuestOnline: [ w1 ]");
      assertHealthy(cluster);
      cluster.succeed("cleanup", Map.of("resource", "vm"));
      cluster.awaitIdle();
      assertThat(cluster.countCalls("stop")).as(cluster::log).isZero();

      Runnable reconnect = cluster.begin(Step.Kind.ISOLATE, "w1");
      cluster.awaitLog("w1: down (its machine has stopped)");
      cluster.awaitStatus("web does not run yet: it starts on w1");
      reconnect.run();
      cluster.awaitRunning("web", "w1");
      cluster.assertFenced();
      assertThat(cluster.succeed("why", Map.of("subject", "w1"))).contains("w1 runs web");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void memberWithoutQuorumDoesNotWaitForAStartOnAGuest(boolean isHost) {
    try (ScriptedCluster cluster = started(3, Feature.GUEST_NODE, Feature.PROMOTABLE)) {
      cluster.machine("w1").services.callTimes.put("start db", Duration.ofSeconds(15));
      long starts = cluster.countCalls("start db w1");
      cluster.machine("w1").services.kill("db");
      cluster.await("db restarts", () -> cluster.countCalls("start db w1") > starts);
      String host = cluster.simulation.hypervisor.lastHost();
      List<String> members = cluster.simulation.setup.memberNames();
      String survivor =
          members.stream().filter(name -> name.equals(host) == isHost).findFirst().orElseThrow();
      members.stream().filter(name -> !name.equals(survivor)).forEach(cluster::cutPower);
      SimulatedServices services = cluster.machine(survivor).services;
      cluster.await(
          "all is stopped",
          () -> !services.state("db").isActive() && !services.state("vm").isActive());
    }
  }

  @Test
  void machineWhoseGuestDoesNotConnectIsRestartedAndNotMigrated() {
    try (ScriptedCluster cluster = started(2, Feature.GUEST_NODE, Feature.LIVE_MIGRATION)) {
      cluster.cutPower("w1");
      cluster.awaitLog("w1: power on", 2);
      cluster.cutPower("w1");
      cluster.awaitLog("has not connected within");
      cluster.awaitRunning("web", "w1");
      assertThat(cluster.countCalls("migrate vm")).as(cluster::log).isZero();
    }
  }

  @Test
  void guestWhoseMachineIsDisabledIsNoProblem() {
    try (ScriptedCluster cluster = started(1, Feature.GUEST_NODE)) {
      String disabled =
          cluster
              .simulation
              .setup
              .configuration()
              .replace("{remote-node", "{target-role: Stopped, remote-node");
      assertThat(apply(cluster, disabled).succeeded()).isTrue();
      cluster.awaitRunning("web", "n1");
      cluster.restart("n1");
      cluster.assertFenced();
      assertThat(cluster.machine("w1").isOn()).isFalse();
      assertThat(cluster.succeed("why", Map.of("subject", "w1"))).contains("vm", "disabled");
      assertHealthy(cluster);
    }
  }

  @Test
  void liveMigrationLeavesTheGuestConnected() {
    try (ScriptedCluster cluster = started(2, Feature.GUEST_NODE, Feature.LIVE_MIGRATION)) {
      String host = cluster.simulation.hypervisor.lastHost();
      cluster.begin(Step.Kind.STANDBY, host);
      cluster.awaitRunningElsewhere("vm", host);
      cluster.assertFenced();
      assertThat(cluster.countCalls("stop web")).as(cluster::log).isZero();
      assertThat(cluster.countLogLines("w1: power on")).isEqualTo(1);
    }
  }

  @Test
  void daemonOfAGuestMayExitWhileItsLeaderShutsDown() {
    try (ScriptedCluster cluster = started(1, Feature.GUEST_NODE)) {
      cluster.machine("n1").services.callTimes.put("stop vm", Duration.ofSeconds(15));
      cluster.machine("n1").shutDown();
      cluster.awaitCall("stop vm");
      cluster.machine("w1").shutDown();
      cluster.await("the daemon has exited", () -> cluster.machine("w1").process() == null);
      assertThat(cluster.machine("w1").isOn()).isTrue();
    }
  }

  @Test
  void workerNodeBecomesARemoteNodeWhileItsServiceRuns() {
    try (ScriptedCluster cluster = started(1)) {
      long stops = cluster.countCalls("stop web");
      assertThat(apply(cluster, Setup.of(1, 1, Feature.REMOTE_NODE).configuration()).succeeded())
          .isTrue();
      cluster.assertFenced();
      assertThat(cluster.status()).contains("RemoteOnline: [ w1 ]");
      assertThat(cluster.countCalls("stop web")).as(cluster::log).isEqualTo(stops);

      String plain = cluster.simulation.setup.configuration();
      assertThat(apply(cluster, plain).text())
          .contains("web may be active there", "drover node standby w1");
      Runnable endStandby = cluster.begin(Step.Kind.STANDBY, "w1");
      cluster.awaitRunning("web", "n1");
      assertThat(apply(cluster, plain).succeeded()).isTrue();
      endStandby.run();
      cluster.awaitRunning("web", "w1");
      cluster.assertFenced();
      cluster.awaitAllOnline();
    }
  }
}
