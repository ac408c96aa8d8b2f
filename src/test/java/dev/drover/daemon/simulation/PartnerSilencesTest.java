package dev.drover.daemon.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Only an empty disk after a silence excuses a member that does not continue alone. */
@Tag(TestLevel.SWEEPS)
class PartnerSilencesTest {
  private static ScriptedCluster pairWithoutFencing() {
    ScriptedCluster cluster = ScriptedCluster.started(2);
    cluster.runFor(Duration.ofSeconds(5));
    cluster.breakFencing();
    return cluster;
  }

  private static void separateDuring(ScriptedCluster cluster, Runnable fault) {
    Runnable heal = cluster.begin(Kind.SEPARATE, "n1", "n2");
    fault.run();
    cluster.runFor(Duration.ofSeconds(20));
    heal.run();
  }

  private static boolean isExcusedWithinAMinute(ScriptedCluster cluster) {
    for (int second = 0; second < 60; second++) {
      cluster.runFor(Duration.ofSeconds(1));
      if (cluster.simulation.history.silences.hasMetEmptiedPartner("n1")) {
        return true;
      }
    }
    return false;
  }

  @Test
  void diskThatIsEmptiedDuringASilenceIsAnExcuse() {
    try (ScriptedCluster cluster = pairWithoutFencing()) {
      separateDuring(cluster, cluster.machine("n2")::wipeDisk);

      assertThat(isExcusedWithinAMinute(cluster)).as(cluster::log).isTrue();
    }
  }

  @Test
  void damagedLogIsNoExcuse() {
    try (ScriptedCluster cluster = pairWithoutFencing()) {
      separateDuring(cluster, cluster.machine("n2")::damageSnapshot);

      assertThat(isExcusedWithinAMinute(cluster)).as(cluster::log).isFalse();
    }
  }

  @Test
  void silenceThatHasEndedIsNoExcuse() {
    try (ScriptedCluster cluster = pairWithoutFencing()) {
      separateDuring(cluster, () -> {});
      cluster.runFor(Duration.ofSeconds(30));

      cluster.machine("n2").wipeDisk();

      assertThat(isExcusedWithinAMinute(cluster)).as(cluster::log).isFalse();
    }
  }
}
