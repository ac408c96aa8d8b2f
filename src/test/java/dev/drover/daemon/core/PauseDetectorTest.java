package dev.drover.daemon.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests how pauses of the daemon affect the deadlines of other nodes. */
class PauseDetectorTest {
  private Instant now = Instant.EPOCH;
  private final PauseDetector pauses = new PauseDetector(() -> now);

  @Test
  void runningTimeStandsStillBeforeAndAfterTheNextTick() {
    tickAfter(0);
    now = now.plusSeconds(100);
    assertThat(pauses.runningTime()).isEqualTo(Instant.ofEpochMilli(1_500));
    tickAfter(0);
    tickAfter(1);
    assertThat(pauses.runningTime()).isEqualTo(Instant.ofEpochMilli(2_500));
  }

  @Test
  void overloadedDaemonReachesItsDeadlines() {
    tickAfter(0);
    for (int i = 0; i < 4; i++) {
      tickAfter(10);
    }
    assertThat(pauses.runningTime()).isEqualTo(Instant.ofEpochSecond(6));
  }

  @Test
  void nodesHaveTimeToReconnectAfterShortPause() {
    tickAfter(0);
    tickAfter(2);
    tickAfter(1);
    assertThat(pauses.timeToCatchUp()).isEqualTo(Duration.ofSeconds(2));
    assertThat(pauses.hadLongPauseSince(Instant.EPOCH)).isFalse();
    tickAfter(1);
    tickAfter(1);
    assertThat(pauses.timeToCatchUp()).isZero();
  }

  private void tickAfter(long seconds) {
    now = now.plusSeconds(seconds);
    pauses.tick();
  }
}
