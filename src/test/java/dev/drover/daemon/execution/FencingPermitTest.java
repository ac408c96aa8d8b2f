package dev.drover.daemon.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.core.PauseDetector;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests which fencing requests a pause of the daemon makes outdated. */
class FencingPermitTest {

  private Instant now = Instant.EPOCH;
  private final PauseDetector pauses = new PauseDetector(() -> now);
  private final FencingPermit permit = new FencingPermit(() -> now, pauses);

  @Test
  void requestWithoutPauseIsCarriedOut() {
    Instant arrival = now;
    runFor(30);
    assertThat(permit.rejects("a", arrival)).isFalse();
  }

  @Test
  void pauseDuringDelayRejectsTheRequestBeforeAndAfterTheEventLoopResumes() {
    runFor(1);
    Instant arrival = now;
    now = now.plusSeconds(5);
    assertThat(permit.rejects("a", arrival)).isTrue();
    runFor(10);
    assertThat(permit.rejects("a", arrival)).isTrue();
    assertThat(permit.rejects("a", now)).isFalse();
  }

  @Test
  void overloadedDaemonStillFences() {
    runFor(1);
    for (int round = 0; round < 2; round++) {
      for (int i = 0; i < FencingPermit.MAX_REJECTIONS; i++) {
        assertThat(isRejectedDuringOverload()).isTrue();
      }
      assertThat(isRejectedDuringOverload()).isFalse();
      assertThat(permit.rejects("b", now)).isTrue();
      runFor(FencingPermit.REJECTION_EXPIRY.toSeconds());
    }
  }

  private boolean isRejectedDuringOverload() {
    runFor(2);
    Instant arrival = now;
    assertThat(permit.rejects("a", arrival)).isFalse();
    now = now.plusSeconds(5);
    pauses.tick();
    return permit.rejects("a", arrival);
  }

  private void runFor(long seconds) {
    for (int i = 0; i < seconds; i++) {
      now = now.plusSeconds(1);
      pauses.tick();
    }
  }
}
