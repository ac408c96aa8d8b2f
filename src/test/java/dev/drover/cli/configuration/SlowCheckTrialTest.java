package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a check which Drover cuts short does not count as failed. */
@Tag(TestLevel.SWEEPS)
class SlowCheckTrialTest extends SignerAndWebCluster {
  /** Each trial takes the real 30 s. */
  @Test
  void checkThatOutlastsItsTrialIsLate() throws IOException {
    String check = "checks: {up: {command: sleep 35, timeout: 60s, interval: 2min, startup: 5min}}";
    assertThat(expect(75, apply(withSigner(check)), "nothing was changed", "30 s", "`--force`"))
        .doesNotContain("fails now", "correct the check");
  }

  @Test
  void checkThatExceedsItsOwnTimeoutHasFailed() throws IOException {
    String check = "checks: {up: {command: sleep 35, timeout: 1s}}";
    expect(1, apply(withSigner(check)), "fails now: timed out");
  }
}
