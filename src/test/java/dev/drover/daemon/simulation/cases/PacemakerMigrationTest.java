package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.rules.PlannerLoader.RuleLoader;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.daemon.simulation.SimulatedServices;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.model.PacemakerState;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Overrides;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a cluster neither manages nor fences while Pacemaker may. It has started {@code web}
 * on n1.
 */
@Tag(TestLevel.SWEEPS)
class PacemakerMigrationTest {
  private static final Map<String, String> FORCE = Map.of("force", "");

  private static ScriptedCluster imported(Setup setup, String... booted) {
    ScriptedCluster cluster = new ScriptedCluster(setup);
    setup.nodeNames().forEach(node -> cluster.machine(node).setPacemaker(PacemakerState.RUNNING));
    cluster.boot(booted.length > 0 ? booted : setup.machineNames().toArray(String[]::new));
    cluster.machine("n1").services.adopt("web", SimulatedServices.State.STARTED);
    cluster.apply(
        cluster.configuration().replaceFirst("options: \\{", "$0pacemaker-migration: started, "));
    cluster.awaitLog("web on n1: probe");
    cluster.awaitIdle();
    return cluster;
  }

  private static void setPacemaker(ScriptedCluster cluster, PacemakerState state, String... nodes) {
    for (String node : nodes) {
      cluster.machine(node).setPacemaker(state);
    }
    cluster.runFor(Duration.ofSeconds(2));
  }

  private static void assertRefused(CommandResponse response, String reason) {
    assertThat(response.text()).contains(reason);
    assertThat(response.exitCode()).isEqualTo(1);
  }

  private static void assertNothingHappens(ScriptedCluster cluster) {
    cluster.assertFenced();
    assertThat(cluster.simulation.agentCalls).isEmpty();
    assertThat(cluster.log()).doesNotContain(": the watchdog resets this machine");
  }

  @Test
  void takesOverOnlyAfterEveryNodeHasMaskedPacemaker() {
    try (ScriptedCluster cluster = imported(Setup.of(3, 1))) {
      setPacemaker(cluster, PacemakerState.STOPPED, "n1", "n2", "n3");
      assertRefused(cluster.send("migration-finish", FORCE), "w1: Pacemaker or Corosync runs");
      assertRefused(
          cluster.send("config-apply", Map.of("name", "c.yaml", "text", cluster.configuration())),
          "w1: Pacemaker");
      assertRefused(
          cluster.send(
              "amend",
              Map.of("kind", "CLUSTER_OPTION", "name", "pacemaker-migration", "value", "none")),
          "w1: Pacemaker");
      setPacemaker(cluster, PacemakerState.UNMASKED, "w1");
      assertRefused(
          cluster.send("migration-finish", FORCE), "w1: Pacemaker or Corosync is not masked");
      setPacemaker(cluster, PacemakerState.STOPPED, "w1");
      cluster.succeed("migration-finish", Map.of("simulate", ""));
      assertThat(cluster.status()).contains("in maintenance for a migration");

      cluster.succeed("migration-finish", Map.of());
      cluster.awaitLog("web on n1: monitor succeeded");
      assertThat(cluster.simulation.agentCalls).isEmpty();
      cluster.cutPower("n1");
      cluster.awaitRunningElsewhere("web", "n1");
    }
  }

  @Test
  void needsForceForAPreviewThatMovesAServiceEvenInOrdinaryMaintenance() {
    try (ScriptedCluster cluster = imported(Setup.of(2, 0))) {
      setPacemaker(cluster, PacemakerState.STOPPED, "n1", "n2");
      cluster.succeed(
          "amend", Map.of("kind", "PLACE", "subject", "web", "name", "n2", "value", "INFINITY"));
      cluster.succeed(
          "amend", Map.of("kind", "CLUSTER_OPTION", "name", "maintenance-mode", "value", "true"));
      assertRefused(cluster.send("migration-finish", Map.of()), "would disturb `web`");
      cluster.succeed(
          "amend", Map.of("kind", "CLUSTER_OPTION", "name", "maintenance-mode", "value", "false"));
      assertNothingHappens(cluster);
      cluster.succeed("migration-finish", FORCE);
      cluster.awaitRunning("web", "n2");
    }
  }

  @Test
  void nodeOnWhichPacemakerRunsCannotBeTakenOutOfSight() {
    try (ScriptedCluster cluster = imported(Setup.of(3, 0))) {
      assertRefused(cluster.send("nodes-change", Map.of("leaving", "n3")), "during a migration");
      String without =
          cluster
              .configuration()
              .replace("n1, n2, n3", "n1, n2")
              .replaceFirst("options: \\{", "$0pacemaker-migration: started, ");
      assertThat(cluster.send("config-apply", Map.of("name", "c.yaml", "text", without)).text())
          .contains("`n3` is missing under `nodes`, but Pacemaker runs there");
    }
  }

  @Test
  void survivorOfAPairWaitsForAConfirmation() {
    try (ScriptedCluster cluster = imported(Setup.of(2, 0))) {
      setPacemaker(cluster, PacemakerState.STOPPED, "n2");
      cluster.cutPower("n1");
      assertNothingHappens(cluster);
      cluster.succeed("fence-confirm", Map.of("node", "n1"));
      cluster.awaitIdle();
      assertRefused(cluster.send("migration-finish", Map.of()), "would disturb `web`");
      cluster.succeed("migration-finish", FORCE);
      cluster.awaitRunning("web", "n2");
    }
  }

  @Test
  void nodeWithoutQuorumNeitherStopsNorResetsItself() {
    try (ScriptedCluster cluster = imported(Setup.of(3, 0, Feature.WATCHDOGS))) {
      cluster.runFor(Duration.ofSeconds(5));
      cluster.begin(Step.Kind.ISOLATE, "n1");
      assertNothingHappens(cluster);
      assertThat(cluster.isRunning("web", "n1")).isTrue();
    }
  }

  @Test
  void staysInMaintenanceAfterAllMachinesHaveRebooted() {
    try (ScriptedCluster cluster = imported(Setup.of(2, 0))) {
      setPacemaker(cluster, PacemakerState.STOPPED, "n1", "n2");
      cluster.machine("n1").reset();
      cluster.machine("n2").reset();
      assertNothingHappens(cluster);
      assertThat(cluster.status()).contains("in maintenance for a migration");
    }
  }

  @Test
  void waitsForANodeThatHasNeverReported() {
    try (ScriptedCluster cluster = imported(Setup.of(2, 1), "n1", "n2")) {
      setPacemaker(cluster, PacemakerState.STOPPED, "n1", "n2");
      assertNothingHappens(cluster);
      assertRefused(cluster.send("migration-finish", FORCE), "w1: this node has not reported");
      cluster.succeed("fence-confirm", Map.of("node", "w1"));
      cluster.succeed("migration-finish", Map.of());
      assertNothingHappens(cluster);
    }
  }

  @Test
  void stopsManagingWhilePacemakerRunsAgain() {
    try (ScriptedCluster cluster = imported(Setup.of(2, 0))) {
      setPacemaker(cluster, PacemakerState.STOPPED, "n1", "n2");
      cluster.succeed("migration-finish", Map.of());
      cluster.awaitLog("web on n1: monitor succeeded");
      setPacemaker(cluster, PacemakerState.RUNNING, "n2");
      assertThat(cluster.status()).contains("n2: Pacemaker or Corosync runs on this node");
      cluster.machine("n1").services.kill("web");
      assertNothingHappens(cluster);
      setPacemaker(cluster, PacemakerState.STOPPED, "n2");
      cluster.awaitRunning("web", "n1");
    }
  }

  @Test
  void adoptsAServiceOnARemoteNodeOnceItsOwnDaemonOfPacemakerHasStopped() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 1, Feature.REMOTE_NODE))) {
      cluster.machine("w1").setPacemaker(PacemakerState.RUNNING);
      cluster.boot("n1", "n2", "w1");
      cluster.machine("w1").services.adopt("web", SimulatedServices.State.STARTED);
      cluster.apply(
          cluster
              .simulation
              .setup
              .configuration()
              .replaceFirst("options: \\{", "$0pacemaker-migration: started, "));
      cluster.awaitLog("web on w1: probe found");
      cluster.awaitIdle();
      assertRefused(cluster.send("migration-finish", FORCE), "w1: Pacemaker or Corosync runs");
      setPacemaker(cluster, PacemakerState.STOPPED, "w1");
      cluster.succeed("migration-finish", Map.of());
      cluster.awaitLog("web on w1: monitor succeeded");
      assertNothingHappens(cluster);
    }
  }

  @Test
  void adoptsAGuestNodeWithItsMachineAndItsService() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 1, Feature.GUEST_NODE))) {
      cluster.boot("n1", "n2");
      cluster.machine("n2").services.adopt(Setup.VM, SimulatedServices.State.STARTED);
      cluster.machine("w1").services.adopt("web", SimulatedServices.State.STARTED);
      cluster.machine("w1").setPacemaker(PacemakerState.RUNNING);
      cluster.apply(
          cluster
              .simulation
              .setup
              .configuration()
              .replaceFirst("options: \\{", "$0pacemaker-migration: started, ")
              .replace("{remote-node", "{resource-stickiness: 100, remote-node"));
      cluster.awaitLog("web on w1: probe found");
      cluster.awaitIdle();
      assertRefused(cluster.send("migration-finish", FORCE), "w1: Pacemaker or Corosync runs");
      setPacemaker(cluster, PacemakerState.STOPPED, "w1");
      cluster.succeed("migration-finish", Map.of());
      cluster.awaitLog("web on w1: monitor succeeded");
      assertNothingHappens(cluster);
      assertThat(cluster.status()).contains("GuestOnline: [ w1 ]");

      cluster.cutPower("w1");
      cluster.awaitCall("stop vm n2");
    }
  }

  @Test
  void doesNotTrustTheLastReportOfANodeThatHasLeftOrIsLost() {
    try (ScriptedCluster cluster = imported(Setup.of(3, 1))) {
      setPacemaker(cluster, PacemakerState.STOPPED, "n1", "n2", "n3", "w1");
      cluster.machine("w1").shutDown();
      cluster.begin(Step.Kind.ISOLATE, "n3");
      assertNothingHappens(cluster);
      assertRefused(cluster.send("migration-finish", FORCE), "n3, w1: this node has not reported");
    }
  }

  @Test
  void neverCombinesAMigrationWithRulesThatDisregardIt() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(1, 0))) {
      Map<String, String> start =
          Map.of("kind", "CLUSTER_OPTION", "name", "pacemaker-migration", "value", "started");
      Overrides noMigration =
          new Overrides(
              List.of(
                  new ConfigurationOverride(
                      ConfigurationOverride.Kind.CLUSTER_OPTION,
                      "",
                      "pacemaker-migration",
                      "none")));
      RuleLoader builtIn = cluster.simulation.ruleLoader;
      cluster.simulation.ruleLoader =
          folder ->
              !Files.exists(folder.resolve("3-score/own.drl"))
                  ? builtIn.load(folder)
                  : (state, now) ->
                      SimulatedCluster.SCHEDULER.decideWithAgentCalls(
                          new ClusterState(
                              noMigration.apply(state.configuration()), state.status()),
                          now);
      cluster.start(cluster.configuration());
      Map<String, String> older = Map.of("3-score/own.drl", "// stands for a copy of older rules");

      cluster.succeed("amend", start);
      assertThat(cluster.send("policy-apply", older).text()).contains("would keep managing");
      cluster.awaitIdle();
      cluster.succeed("migration-finish", Map.of());
      cluster.succeed("policy-apply", older);
      cluster.awaitIdle();
      assertRefused(cluster.send("amend", start), "would keep managing");
    }
  }

  @Test
  void leavesServicesRunningOnTheWayBack() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.succeed(
          "amend",
          Map.of("kind", "CLUSTER_OPTION", "name", "pacemaker-migration", "value", "started"));
      cluster.simulation.agentCalls.clear();
      cluster.machine("n1").shutDown();
      cluster.machine("n2").shutDown();
      assertNothingHappens(cluster);
      assertThat(cluster.machine("n1").process()).isNull();
      assertThat(cluster.isRunning("web", "n1")).isTrue();
    }
  }
}
