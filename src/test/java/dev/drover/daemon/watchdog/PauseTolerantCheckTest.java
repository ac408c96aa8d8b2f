package dev.drover.daemon.watchdog;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.fencing.ManualTimer;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PauseTolerantCheckTest {
  private final ManualTimer timer = new ManualTimer();
  private final PauseTolerantCheck ofSilentDaemon =
      new PauseTolerantCheck(() -> false, Duration.ofSeconds(5), timer);

  @Test
  void failsWithoutAPause() {
    timer.advance(1_000);
    assertFalse(ofSilentDaemon.getAsBoolean());
  }

  @Test
  void excusesOnlyTheFirstCheckAfterAPause() {
    timer.advance(8_000);
    assertTrue(ofSilentDaemon.getAsBoolean());
    timer.advance(8_000);
    assertFalse(ofSilentDaemon.getAsBoolean());
  }
}
