package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.format.report.FailedOperation;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Interrupts live migrations: of {@code web}, or of the guest's machine in which it runs. */
@Tag(TestLevel.SWEEPS)
class LiveMigrationTest {
  private static final Duration MIGRATION_TIME = Duration.ofSeconds(10);

  private ScriptedCluster cluster;
  private String resource;
  private String source;
  private String target;
  private boolean isTargetListedFirst;

  @AfterEach
  void close() {
    cluster.close();
  }

  private void beginToMigrateMachine() {
    begin(Setup.of(5, 1, Feature.GUEST_NODE, Feature.LIVE_MIGRATION), "vm", text -> text);
  }

  private void beginToMigrateWeb(UnaryOperator<String> edit) {
    begin(
        Setup.of(5, 0),
        "web",
        text -> edit.apply(text.replace("priority: 10", "allow-migrate: true")));
  }

  /** Begins a migration between two followers. */
  private void begin(Setup setup, String migrated, UnaryOperator<String> edit) {
    cluster = new ScriptedCluster(setup);
    resource = migrated;
    cluster.boot(setup.machineNames().toArray(String[]::new));
    String leader = cluster.awaitLeader();
    List<String> followers =
        setup.memberNames().stream().filter(name -> !name.equals(leader)).toList();
    source = followers.get(isTargetListedFirst ? 1 : 0);
    target = followers.get(isTargetListedFirst ? 0 : 1);
    cluster.apply(
        edit.apply(setup.configuration().replaceFirst("(locate: web, on:) n\\d", "$1 " + source)));
    cluster.awaitLog(
        "web on " + (setup.has(Feature.GUEST_NODE) ? "w1" : source) + ": monitor succeeded");
    moveAndWait(source);
    cluster.machine(source).services.callTimes.put("migrate_to " + resource, MIGRATION_TIME);
    move(target);
    cluster.runFor(Duration.ofSeconds(1));
  }

  private void move(String node) {
    cluster.succeed(
        "amend", Map.of("kind", "PLACE", "subject", resource, "name", node, "value", "INFINITY"));
  }

  private void moveAndWait(String node) {
    move(node);
    cluster.awaitRunning(resource, node);
    cluster.awaitIdle();
  }

  private void assertGuestArrivesUndisturbed() {
    cluster.awaitRunning("vm", target);
    cluster.assertFenced();
    assertThat(cluster.countLogLines("w1: power on")).as(cluster::log).isEqualTo(1);
    assertThat(cluster.countLogLines("w1: down")).as(cluster::log).isZero();
    assertThat(cluster.isRunning("web", "w1")).isTrue();
  }

  private void shutDownTarget() {
    cluster.machine(target).shutDown();
    cluster.await("the daemon has exited", () -> cluster.machine(target).process() == null);
    cluster.runFor(MIGRATION_TIME);
    assertThat(cluster.isRunning(resource, target)).as(cluster::log).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"power", "vm"})
  void cleanupDoesNotRestartTheGuest(String cleaned) {
    beginToMigrateMachine();
    cluster.succeed("cleanup", Map.of("resource", cleaned));
    assertGuestArrivesUndisturbed();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void guestMigratesAgainBeforeItsFormerHostHasClearedUp(boolean returns) {
    beginToMigrateMachine();
    cluster.machine(source).services.callTimes.put("stop vm", MIGRATION_TIME);
    cluster.awaitRunning("vm", target);
    cluster.runFor(Duration.ofSeconds(2));

    target = returns ? source : cluster.awaitLeader();
    moveAndWait(target);

    assertGuestArrivesUndisturbed();
    assertThat(cluster.countCalls("stop web")).as(cluster::log).isZero();
  }

  @Test
  void probeOfThePausedCopyDoesNotEndTheMigration() {
    isTargetListedFirst = true;
    beginToMigrateMachine();
    cluster.succeed("cleanup", Map.of("resource", "vm"));
    assertGuestArrivesUndisturbed();
    assertThat(cluster.isLogged("web on w1: stop requested")).as(cluster::log).isFalse();
  }

  @Test
  void sourceThatIsNeverProbedKeepsWhatHasNotLeft() {
    beginToMigrateWeb(
        text -> text + "  - {locate: web, on: %s, score: 0, discovery: never}\n".formatted(source));
    cluster.machine(source).killDaemon();
    cluster.awaitRunning("web", target);
    cluster.assertFenced();
    assertThat(cluster.isRunning("web", source)).as(cluster::log).isFalse();
  }

  @Test
  void targetThatIsNeverProbedKeepsWhatHasArrived() {
    beginToMigrateWeb(
        text -> text + "  - {locate: web, on: %s, score: 0, discovery: never}\n".formatted(target));
    cluster.machine(target).services.callTimes.put("migrate_from web", MIGRATION_TIME);
    cluster.awaitLog("web on " + target + ": migrate_from requested");
    cluster.runFor(Duration.ofSeconds(1));
    cluster.machine(target).killDaemon();
    moveAndWait(cluster.awaitLeader());
    cluster.assertFenced();
  }

  /** The stop on the target is later than the migration, although its time is earlier. */
  @ParameterizedTest
  @ValueSource(strings = {"migrate_to", "migrate_from"})
  void failedMigrationIsRecoveredOnceAfterTheClockWasSetBack(String failing) {
    beginToMigrateWeb(text -> text);
    String node = failing.equals("migrate_to") ? source : target;
    cluster.machine(node).services.failingTasks.add(failing);
    cluster.awaitLog("web on " + node + ": " + failing + " failed");
    cluster.machine(cluster.awaitLeader()).clockOffset = Duration.ofHours(-1);
    cluster.awaitRunning("web", target);
    cluster.awaitIdle();
    String other = cluster.awaitLeader();
    cluster.machine(target).services.failingTasks.add("migrate_to");
    long starts = cluster.countCalls("start web");
    move(other);
    cluster.assertFenced();
    assertThat(cluster.countCalls("start web") - starts).as(cluster::log).isEqualTo(1);
    assertThat(cluster.isRunning("web", other)).as(cluster::log).isTrue();
  }

  /** An earlier stop on the target does not end the migration, although its time is later. */
  @Test
  void migrationSurvivesANewPlanAfterTheClockWasSetBack() {
    beginToMigrateMachine();
    moveAndWait(target);
    moveAndWait(source);
    cluster.machine(cluster.awaitLeader()).clockOffset = Duration.ofHours(-1);
    move(target);
    cluster.succeed("cleanup", Map.of("resource", "power"));
    assertGuestArrivesUndisturbed();
  }

  @Test
  void sourceThatReturnsAfterTheClockWasSetBackCausesNoRestart() {
    beginToMigrateWeb(text -> text);
    cluster.machine(target).services.failingTasks.add("migrate_from");
    cluster.machine(target).services.callTimes.put("stop web", Duration.ofSeconds(15));
    cluster.awaitLog("web on " + target + ": migrate_from failed");
    cluster.machine(cluster.awaitLeader()).clockOffset = Duration.ofHours(-1);
    long starts = cluster.countCalls("start web");
    cluster.machine(source).reset();
    cluster.assertFenced(source);
    assertThat(cluster.countCalls("start web") - starts).as(cluster::log).isEqualTo(1);
    assertThat(cluster.countLogLines("web on " + source + ": stop requested"))
        .as(cluster::log)
        .isEqualTo(1);
  }

  @Test
  void targetWithoutQuorumStopsWhatHasArrived() {
    beginToMigrateMachine();
    cluster.machine(source).shutDown();
    cluster.awaitLog(source + " requests its shutdown");
    cluster.runFor(Duration.ofSeconds(1));
    cluster.simulation.setup.memberNames().stream()
        .filter(member -> !member.equals(source) && !member.equals(target))
        .forEach(cluster::cutPower);
    cluster.awaitRunning("vm", target);
    cluster.await("vm is stopped", () -> !cluster.machine(target).services.state("vm").isActive());
  }

  @Test
  void stopOnTheSourceDoesNotEndTheGuestAfterACleanupOfTheTarget() {
    beginToMigrateMachine();
    cluster.machine(source).services.callTimes.put("stop vm", Duration.ofSeconds(5));
    long stops = cluster.countLogLines("vm on " + source + ": stop requested");
    cluster.awaitLog("vm on " + source + ": stop requested", stops + 1);
    cluster.machine(target).services.callTimes.put("monitor vm", MIGRATION_TIME);
    cluster.succeed("cleanup", Map.of("resource", "vm", "node", target));
    assertGuestArrivesUndisturbed();
  }

  @Test
  void cleanupEndsTheBlockOfAFailedArrival() {
    beginToMigrateWeb(text ->
        text.replaceFirst(
            "operations: \\{monitor: 10s}",
            "operations: [{operation: migrate_from, on-fail: block}, {operation: monitor, interval: 10s}]"));
    cluster.machine(target).services.failingTasks.add("migrate_from");
    cluster.awaitLog("web on " + target + ": migrate_from failed");
    cluster.succeed("cleanup", Map.of("resource", "web"));
    cluster.awaitLog("web on " + target + ": monitor succeeded");
    assertThat(FailedOperation.of(cluster.simulation.activeLeader().orElseThrow().state().status()))
        .as(cluster::log)
        .isEmpty();
  }

  @Test
  void runningMigrationIsNoFailure() {
    beginToMigrateMachine();
    assertThat(FailedOperation.of(cluster.simulation.activeLeader().orElseThrow().state().status()))
        .isEmpty();
  }

  @Test
  void migrationToAnotherNodeWaitsForTheRunningOne() {
    beginToMigrateWeb(text -> text);
    moveAndWait(cluster.awaitLeader());
    cluster.assertFenced();
    assertThat(cluster.countLogLines("migrate_to failed")).as(cluster::log).isZero();
  }

  @Test
  void secondMigrationToTheSameTargetSurvivesANewPlan() {
    beginToMigrateMachine();
    moveAndWait(target);
    moveAndWait(source);
    move(target);
    cluster.succeed("cleanup", Map.of("resource", "power"));
    assertGuestArrivesUndisturbed();
  }

  /** The agent is killed by the next daemon, or completes the migration before that starts. */
  @ParameterizedTest
  @ValueSource(ints = {0, 8})
  void machineIsFoundAfterTheDaemonOfTheSourceWasKilled(int secondsLater) {
    beginToMigrateMachine();
    cluster.runFor(Duration.ofSeconds(secondsLater));
    cluster.machine(source).killDaemon();
    assertGuestArrivesUndisturbed();
  }

  @Test
  void targetShutsDownOnlyAfterItHasStoppedWhatArrives() {
    beginToMigrateMachine();
    shutDownTarget();
  }

  @Test
  void targetThatIsNeverProbedStopsWhatArrives() {
    beginToMigrateWeb(
        text -> text + "  - {locate: web, on: %s, score: 0, discovery: never}\n".formatted(target));
    shutDownTarget();
  }

  @Test
  void withoutFencingTheTargetDoesNotWaitForALostSource() {
    beginToMigrateWeb(text -> text.replace("fencing-action: reboot", "fencing-enabled: false"));
    cluster.cutPower(source);
    shutDownTarget();
  }

  /** The migration may have been completed, and then the service is better left running. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void targetIsLeftAloneUntilTheSourceIsFenced(boolean isListedFirst) {
    isTargetListedFirst = isListedFirst;
    beginToMigrateWeb(text -> text);
    Runnable repair = cluster.breakFencing();
    cluster.cutPower(source);
    cluster.runFor(Duration.ofMinutes(1));
    assertThat(cluster.countLogLines("web on " + target + ": stop requested"))
        .as(cluster::log)
        .isZero();

    repair.run();
    cluster.awaitRunning("web", target);
    cluster.assertFenced(source);
  }
}
