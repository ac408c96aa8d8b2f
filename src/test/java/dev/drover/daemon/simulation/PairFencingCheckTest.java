package dev.drover.daemon.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Cuts the power of the active member behind the daemons' back, so that the check must object. */
class PairFencingCheckTest {
  private static final String PAIR =
      "seed 3, members 2, workers 0, validator, priority-delay, power-check, retrying-device\n";

  /** Plays a step, and lets the backup n1 cut the power of n2 at a time. */
  private static void cutPower(String step, int askedAtSeconds, int cutAtSeconds) {
    Story story = Story.parse(PAIR + step);
    try (SimulatedCluster cluster = new SimulatedCluster(story.setup(), line -> {})) {
      cluster.boot();
      story.steps().forEach(cluster.faults::schedule);
      cluster.time.runFor(Duration.ofSeconds(cutAtSeconds).minusMillis(cluster.time.millis()));
      cluster.fencingCheck.pair.powerCut(
          cluster.machine("n1").process(), cluster.machine("n2"), askedAtSeconds * 1000L);
    }
  }

  @Test
  void rejectsACallThatActsWhenTheSwitchReturns() {
    assertThatThrownBy(() -> cutPower("90s switch-outage n1 for 21s", 106, 112))
        .isInstanceOf(Violation.class)
        .hasMessageContaining("silent only while the caller had no network");
  }

  @Test
  void rejectsADelayedCallAfterASplitHasHealed() {
    assertThatThrownBy(() -> cutPower("90s partition n1 n1 for 0.3s", 90, 105))
        .isInstanceOf(Violation.class)
        .hasMessageContaining("has been well and within reach");
  }

  @Test
  void acceptsTheFencingOfAMemberWhoseCableIsPulled() {
    cutPower("90s isolate n2 for 60s", 93, 94);
  }
}
