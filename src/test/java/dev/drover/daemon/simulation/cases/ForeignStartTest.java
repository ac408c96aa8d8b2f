package dev.drover.daemon.simulation.cases;

import static dev.drover.daemon.simulation.Setup.Feature.DEFAULT_GUARD;
import static dev.drover.daemon.simulation.Setup.Feature.GUARDED_UNIT;
import static dev.drover.daemon.simulation.Setup.Feature.UNIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ClusterFile;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedServices;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a running cluster does and says when something else starts one of its units. */
@Tag(TestLevel.SWEEPS)
class ForeignStartTest {
  private static final Duration TWO_SECONDS = Duration.ofSeconds(2);

  private static void configure(ScriptedCluster cluster, String edits) {
    cluster.apply(new ClusterFile(cluster.simulation.setup).edit("prefer=n1+" + edits).text());
    cluster.runFor(Duration.ofSeconds(10));
  }

  private static void startFromOutside(ScriptedCluster cluster, String node) {
    cluster.machine(node).units.startFromOutside("web");
    cluster.runFor(TWO_SECONDS);
  }

  private static boolean isGuarded(ScriptedCluster cluster, String node) {
    return cluster.machine(node).units.isGuarded("web");
  }

  @Test
  void copyIsStoppedAndReportedUntilACleanup() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, UNIT)) {
      startFromOutside(cluster, "n2");

      assertThat(cluster.countCalls("stop web n2")).isEqualTo(1);
      assertThat(cluster.events())
          .contains("web on n2: started outside the cluster (it already runs on n1)");
      cluster.awaitIdle();
      assertThat(cluster.status())
          .containsIgnoringWhitespaces(
              "web was started on n2 outside the cluster less than a minute ago, and has been stopped there.",
              "drover resource cleanup web");

      cluster.succeed("cleanup", Map.of("resource", "web"));
      cluster.awaitStatus("Nothing is wrong");
      assertThat(cluster.countCalls("stop web n1")).isZero();
    }
  }

  @Test
  void workerNodeNoticesACopyAndGetsAGuard() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 1, UNIT))) {
      cluster.start(cluster.configuration());
      startFromOutside(cluster, "w1");
      assertThat(cluster.countCalls("stop web")).isEqualTo(1);
      assertThat(cluster.isRunning("web", "n1")).isTrue();

      configure(cluster, "x-drover-refuse-foreign-starts=true");
      assertThat(isGuarded(cluster, "w1")).isTrue();
    }
  }

  @Test
  void unitThatWasStoppedByAMoveIsWatched() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, UNIT)) {
      configure(cluster, "prefer=n2");
      assertThat(cluster.isRunning("web", "n2")).isTrue();

      startFromOutside(cluster, "n1");

      assertThat(cluster.countCalls("stop web n1")).isEqualTo(2);
      assertThat(cluster.countCalls("stop web n2")).isZero();
    }
  }

  @Test
  void copyIsLeftAloneUntilTheMaintenanceEnds() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, UNIT)) {
      configure(cluster, "maintenance-mode=true");
      startFromOutside(cluster, "n2");
      cluster.runFor(Duration.ofSeconds(30));
      assertThat(cluster.countCalls("stop web")).isZero();

      cluster.machine("n2").services.adopt("web", SimulatedServices.State.STOPPED);
      configure(cluster, "manage");
      assertThat(cluster.countCalls("stop web")).isZero();

      startFromOutside(cluster, "n2");
      assertThat(cluster.countCalls("stop web n2")).isEqualTo(1);
    }
  }

  @Test
  void unitThatWasMovedDuringAMaintenanceIsNoCopy() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, UNIT)) {
      configure(cluster, "resource-stickiness=100+maintenance-mode=true");
      cluster.machine("n1").services.adopt("web", SimulatedServices.State.STOPPED);
      startFromOutside(cluster, "n2");

      configure(cluster, "resource-stickiness=100");

      assertThat(cluster.events()).doesNotContain("outside the cluster");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"maintenance-mode=true", "maintenance=true", "is-managed=false"})
  void unitThatAProbeFindsDuringAMaintenanceIsNoCopy(String option) {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, UNIT)) {
      configure(cluster, "resource-stickiness=100+" + option);
      cluster.machine("n1").services.adopt("web", SimulatedServices.State.STOPPED);
      startFromOutside(cluster, "n2");
      cluster.succeed("cleanup", Map.of("resource", "web", "node", "n2"));
      cluster.runFor(TWO_SECONDS);
      assertThat(cluster.events()).contains("web on n2: probe found the resource running");

      configure(cluster, "resource-stickiness=100");

      assertThat(cluster.events()).doesNotContain("outside the cluster", "monitor failed");
      cluster.awaitStatus("Nothing is wrong");
    }
  }

  @Test
  void unitThatWasMovedDuringAMaintenanceKeepsRunningAfterACleanup() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, UNIT)) {
      configure(cluster, "resource-stickiness=100+maintenance-mode=true");
      cluster.machine("n1").services.adopt("web", SimulatedServices.State.STOPPED);
      startFromOutside(cluster, "n2");
      cluster.succeed("cleanup", Map.of("resource", "web"));
      cluster.runFor(TWO_SECONDS);

      configure(cluster, "resource-stickiness=100");

      assertThat(cluster.countCalls("stop web n2")).isZero();
      assertThat(cluster.isRunning("web", "n2")).isTrue();
    }
  }

  @Test
  void renamedResourceIsNoForeignStartOfTheFormerOne() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, UNIT)) {
      configure(cluster, "rename+prefer=n2");

      assertThat(cluster.isRunning("web", "n2")).isTrue();
      assertThat(cluster.events()).doesNotContain("outside the cluster");
    }
  }

  @Test
  void guardStaysDuringAMaintenanceAndGoesWithItsOption() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, UNIT, GUARDED_UNIT)) {
      configure(cluster, "maintenance-mode=true");
      assertThat(isGuarded(cluster, "n2")).isTrue();

      configure(cluster, "x-drover-refuse-foreign-starts=false");
      assertThat(isGuarded(cluster, "n2")).isFalse();
    }
  }

  @Test
  void nodeThatWasOffRemovesTheGuardOfARemovedResource() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, UNIT, GUARDED_UNIT)) {
      cluster.runFor(TWO_SECONDS);
      cluster.shutDown("n3");
      configure(cluster, "remove");
      cluster.restart(cluster.awaitLeader());
      assertThat(isGuarded(cluster, "n3")).isTrue();

      cluster.boot("n3");

      cluster.await("n3 has no guard", () -> !isGuarded(cluster, "n3"));
    }
  }

  @Test
  void guardThatCannotBeWrittenIsReportedAndRetried() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, UNIT)) {
      cluster.machine("n2").units.guardFailure = Optional.of("Read-only file system");
      configure(cluster, "x-drover-refuse-foreign-starts=true");
      assertThat(cluster.status())
          .containsIgnoringWhitespaces("n2 cannot prevent foreign starts: Read-only file system.");

      cluster.machine("n2").units.guardFailure = Optional.empty();

      cluster.awaitStatus("Nothing is wrong");
      assertThat(isGuarded(cluster, "n2")).isTrue();
    }
  }

  @Test
  void defaultGuardLetsAUnitStartOnlyWhereItsClaimIs() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, UNIT, DEFAULT_GUARD)) {
      configure(cluster, "maintenance-mode=true");
      cluster.machine("n1").services.adopt("web", SimulatedServices.State.STOPPED);
      startFromOutside(cluster, "n2");
      startFromOutside(cluster, "n1");
      assertThat(cluster.isRunning("web", "n1")).isTrue();
      assertThat(cluster.isRunning("web", "n2")).isFalse();

      configure(cluster, "manage+prefer=n2");
      startFromOutside(cluster, "n1");

      assertThat(cluster.isRunning("web", "n2")).isTrue();
      assertThat(cluster.events()).doesNotContain("outside the cluster");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"maintenance-mode=true", "maintenance=true", "is-managed=false"})
  void unmanagedUnitCanBeStartedWhereItLastRan(String option) {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, UNIT, DEFAULT_GUARD)) {
      configure(cluster, option);
      stopByHandAndProbe(cluster);

      startFromOutside(cluster, "n2");
      startFromOutside(cluster, "n1");

      assertThat(cluster.isRunning("web", "n1")).as(cluster::log).isTrue();
      assertThat(cluster.isRunning("web", "n2")).isFalse();
    }
  }

  @Test
  void unitCanBeStartedAfterARebootInMaintenance() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, UNIT, DEFAULT_GUARD)) {
      configure(cluster, "maintenance-mode=true");
      cluster.shutDown("n1");
      cluster.boot("n1");
      cluster.runFor(Duration.ofSeconds(30));

      startFromOutside(cluster, "n1");

      assertThat(cluster.isRunning("web", "n1")).as(cluster::log).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"maintenance-mode=true", "maintenance=true", "is-managed=false"})
  void formerNodeRefusesAUnitBeforeItStartsElsewhere(String option) {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, UNIT, DEFAULT_GUARD)) {
      configure(cluster, option);
      stopByHandAndProbe(cluster);

      cluster.apply(new ClusterFile(cluster.simulation.setup).edit("prefer=n2").text());
      cluster.awaitCall("start web n2");
      startFromOutside(cluster, "n1");

      assertThat(cluster.isLogged("web is started from outside")).as(cluster::log).isFalse();
    }
  }

  @Test
  void formerNodeRefusesAUnitThatWasMovedByHand() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, UNIT, DEFAULT_GUARD)) {
      configure(cluster, "maintenance-mode=true");
      stopByHandAndProbe(cluster);
      cluster.machine("n2").services.adopt("web", SimulatedServices.State.STARTED);
      cluster.succeed("cleanup", Map.of("resource", "web", "node", "n2"));
      cluster.runFor(Duration.ofSeconds(5));

      startFromOutside(cluster, "n1");

      assertThat(cluster.isRunning("web", "n1")).as(cluster::log).isFalse();
    }
  }

  @Test
  void nodeInMaintenanceRefusesAUnitThatHasStartedElsewhere() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, UNIT, DEFAULT_GUARD)) {
      cluster.begin(Step.Kind.MAINTENANCE, "n1");
      cluster.runFor(TWO_SECONDS);
      cluster.shutDown("n1");
      cluster.boot("n1");
      cluster.awaitRunningElsewhere("web", "n1");

      startFromOutside(cluster, "n1");

      assertThat(cluster.isLogged("web is started from outside")).as(cluster::log).isFalse();
    }
  }

  private static void stopByHandAndProbe(ScriptedCluster cluster) {
    cluster.machine("n1").services.adopt("web", SimulatedServices.State.STOPPED);
    cluster.succeed("cleanup", Map.of("resource", "web"));
    cluster.runFor(Duration.ofSeconds(30));
  }
}
