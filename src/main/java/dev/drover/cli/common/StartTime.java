package dev.drover.cli.common;

import java.time.Instant;

/** Reads the time after {@code --since}. */
public final class StartTime {
  private StartTime() {}

  /**
   * Returns the time that a text means.
   *
   * @throws UsageException if it means none
   */
  public static Instant parse(String text, Instant now) {
    return TypedTime.parse(text, now)
        .map(TypedTime::start)
        .orElseThrow(() ->
            new UsageException(
                "found `%s` after `--since`, expected a time such as `2h` or `2026-01-31T03:00`"
                    .formatted(text)));
  }
}
