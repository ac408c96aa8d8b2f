package dev.drover.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/** Formats a time on the clock of a scenario. */
public final class ElapsedTime {
  private ElapsedTime() {}

  /** Returns the hours, minutes and seconds since a start. */
  public static String format(Instant start, Instant time) {
    Duration elapsed = Duration.between(start, time);
    return String.format(
        Locale.ROOT,
        "%d:%02d:%02d",
        elapsed.toHours(),
        elapsed.toMinutesPart(),
        elapsed.toSecondsPart());
  }
}
