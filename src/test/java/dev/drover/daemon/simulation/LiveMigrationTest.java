package dev.drover.daemon.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.Setup.Feature;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Interrupts the live migration of a guest's machine, in which {@code web} runs. */
class LiveMigrationTest {
  private static final Duration MIGRATION_TIME = Duration.ofSeconds(10);

  /** A cluster in which the machine has begun to move from one follower to another. */
  private record Migration(ScriptedCluster cluster, String source, String target)
      implements AutoCloseable {
    static Migration begin() {
      ScriptedCluster cluster =
          new ScriptedCluster(Setup.of(5, 1, Feature.GUEST_NODE, Feature.LIVE_MIGRATION));
      cluster.start(cluster.simulation.setup.configuration());
      cluster.awaitRunning("web", "w1");
      String leader = cluster.awaitLeader();
      List<String> followers =
          cluster.simulation.setup.memberNames().stream()
              .filter(name -> !name.equals(leader))
              .toList();
      Migration migration = new Migration(cluster, followers.get(0), followers.get(1));
      migration.moveTo(migration.source);
      cluster.awaitRunning("vm", migration.source);
      cluster.awaitIdle();
      cluster.machine(migration.source).services.callTimes.put("migrate_to vm", MIGRATION_TIME);
      migration.moveTo(migration.target);
      cluster.runFor(Duration.ofSeconds(1));
      return migration;
    }

    private void moveTo(String node) {
      cluster.succeed(
          "amend", Map.of("kind", "PLACE", "subject", "vm", "name", node, "value", "INFINITY"));
    }

    void assertUndisturbed() {
      cluster.awaitRunning("vm", target);
      cluster.assertFenced();
      assertThat(cluster.countLogLines("w1: power on")).as(cluster::log).isEqualTo(1);
      assertThat(cluster.isRunning("web", "w1")).isTrue();
    }

    @Override
    public void close() {
      cluster.close();
    }
  }

  @Test
  void newPlanDoesNotRestartTheGuest() {
    try (Migration migration = Migration.begin()) {
      migration.cluster.succeed("cleanup", Map.of("resource", "power"));
      migration.assertUndisturbed();
    }
  }

  @Test
  void secondMigrationToTheSameTargetSurvivesANewPlan() {
    try (Migration migration = Migration.begin()) {
      ScriptedCluster cluster = migration.cluster;
      cluster.awaitRunning("vm", migration.target);
      cluster.awaitIdle();
      migration.moveTo(migration.source);
      cluster.awaitRunning("vm", migration.source);
      cluster.awaitIdle();
      migration.moveTo(migration.target);
      cluster.succeed("cleanup", Map.of("resource", "power"));
      migration.assertUndisturbed();
    }
  }

  @Test
  void cleanupOfTheMachineDoesNotRestartTheGuest() {
    try (Migration migration = Migration.begin()) {
      migration.cluster.succeed("cleanup", Map.of("resource", "vm"));
      migration.assertUndisturbed();
    }
  }

  @Test
  void targetShutsDownOnlyAfterItHasStoppedWhatArrives() {
    try (Migration migration = Migration.begin()) {
      ScriptedCluster cluster = migration.cluster;
      cluster.machine(migration.target).shutDown();
      cluster.await(
          "the daemon has exited", () -> cluster.machine(migration.target).process() == null);
      cluster.assertLogged("agent: migrate vm", migration.target + ": agent: stop vm");
      cluster.assertFenced();
    }
  }

  @Test
  void machineIsFoundOnTheTargetIfTheSourceLosesItsRecord() {
    try (Migration migration = Migration.begin()) {
      ScriptedCluster cluster = migration.cluster;
      cluster.runFor(MIGRATION_TIME.minusSeconds(2));
      // The agent completes the migration without its daemon.
      cluster.machine(migration.source).killDaemon();
      cluster.awaitLog("vm on " + migration.target + ": probe");
      migration.assertUndisturbed();
    }
  }
}
