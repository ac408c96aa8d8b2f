package dev.drover.model;

import java.time.Duration;

/** Writes durations for YAML files and messages. */
public final class DurationFormat {
  private DurationFormat() {}

  /** Returns whole seconds such as {@code 10s}, or else milliseconds such as {@code 500ms}. */
  public static String format(Duration duration) {
    long millis = duration.toMillis();
    return millis % 1000 == 0 ? millis / 1000 + "s" : millis + "ms";
  }
}
