package dev.drover.daemon.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.protocol.ClockReading;
import org.junit.jupiter.api.Test;

/** Tests what an answer shows about another clock, however long it has taken. */
class MeasuredClockTest {
  private static ClockReading own(long trueTime) {
    return new ClockReading("own", 1_000_000 + trueTime, trueTime);
  }

  private static ClockReading other(long trueTime, long error) {
    return new ClockReading("other", 1_000_000 + trueTime + error, 500 + trueTime);
  }

  @Test
  void slowAnswerShowsNoDifferenceThatDoesNotExist() {
    MeasuredClock clock = MeasuredClock.of(other(10, 0), 0, own(30_000), null);

    assertThat(clock.relativeTo(own(30_000)).offsetMs()).isZero();
  }

  @Test
  void fastAnswerCorrectsASlowOneAndOutlastsTheNext() {
    MeasuredClock slow = MeasuredClock.of(other(10, -9000), 0, own(30_000), null);
    MeasuredClock fast = MeasuredClock.of(other(40_001, -9000), 40_000, own(40_002), slow);
    MeasuredClock last = MeasuredClock.of(other(50_000, -9000), 42_000, own(70_000), fast);

    assertThat(last.relativeTo(own(70_000)).offsetMs()).isBetween(-9002L, -8998L);
  }

  @Test
  void jumpOfEitherClockChangesTheOffset() {
    MeasuredClock before = MeasuredClock.of(other(1, 0), 0, own(2), null);
    MeasuredClock after = MeasuredClock.of(other(2001, 60_000), 2000, own(9000), before);

    assertThat(after.relativeTo(own(9000)).offsetMs()).isEqualTo(60_000);
    assertThat(before.relativeTo(new ClockReading("own", 990_000, 0)).offsetMs()).isEqualTo(10_000);
  }
}
