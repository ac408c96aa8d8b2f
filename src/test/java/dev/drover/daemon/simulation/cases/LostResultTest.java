package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills a daemon before a leader has recorded the result of its start. */
@Tag(TestLevel.SWEEPS)
class LostResultTest {
  private static final Duration SHORT_START = Duration.ofMillis(500);

  /** This start is still running when the next daemon reports. */
  private static final Duration LONG_START = Duration.ofSeconds(12);

  @Test
  void unitThatIsStillStartingIsAwaited() {
    try (ScriptedCluster cluster = starting(LONG_START, Feature.UNIT)) {
      cluster.machine("n1").killDaemon();

      assertRunsAfter(cluster, "start web n1");
      cluster.assertLogged("n1: the daemon ends", "n1: joined", "web on n1: start succeeded");
    }
  }

  @Test
  void unitWhoseStartFailsUnseenIsStoppedAndStartedAgain() {
    try (ScriptedCluster cluster = starting(LONG_START, Feature.UNIT)) {
      cluster.machine("n1").services.failingTasks.add("start");
      cluster.machine("n1").killDaemon();

      cluster.awaitCall("stop web n1");
      cluster.machine("n1").services.failingTasks.clear();

      assertRunsAfter(cluster, "start web n1", "stop web n1", "start web n1");
    }
  }

  @Test
  void startThatHasSucceededIsNotRepeated() {
    try (ScriptedCluster cluster = starting(SHORT_START)) {
      loseResult(cluster);

      assertRunsAfter(cluster, "start web n1");
    }
  }

  @Test
  void serviceThatHasDiedSinceItsStartIsRecovered() {
    try (ScriptedCluster cluster = starting(SHORT_START)) {
      loseResult(cluster);
      cluster.machine("n1").services.kill("web");

      cluster.await("web starts again", () -> cluster.countCalls("start web") == 2);
      cluster.assertLogged("web dies", "web on n1: stop succeeded");
    }
  }

  @Test
  void agentWithoutAResultIsFollowedByAStop() {
    try (ScriptedCluster cluster = starting(SHORT_START)) {
      cluster.machine("n1").killDaemon();

      cluster.awaitCall("stop web n1");
      assertRunsAfter(cluster, "start web n1", "stop web n1", "start web n1");
    }
  }

  private static ScriptedCluster starting(Duration startTime, Feature... features) {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 0, features));
    cluster.machine("n1").services.callTimes.put("start web", startTime);
    cluster.boot("n1", "n2");
    cluster.apply(cluster.configuration());
    cluster.awaitCall("start web n1");
    return cluster;
  }

  /** Without the other member, nothing is recorded. */
  private static void loseResult(ScriptedCluster cluster) {
    cluster.machine("n2").killDaemon();
    cluster.awaitLog("web on n1: start completed here");
    cluster.machine("n1").killDaemon();
  }

  private static void assertRunsAfter(ScriptedCluster cluster, String... calls) {
    cluster.awaitRunning("web", "n1");
    cluster.awaitAllOnline();
    cluster.awaitIdle();
    cluster.assertFenced();
    assertThat(cluster.simulation.agentCalls).as(cluster::log).containsExactly(calls);
    assertThat(cluster.succeed("status", Map.of("full", ""))).doesNotContain("fail-count");
  }
}
