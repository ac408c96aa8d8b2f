package dev.drover.explanation.reason;

import dev.drover.model.ElapsedTime;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Selects the words and the clock of a sentence.
 *
 * @param isPlain false for the terse words of the rules, which nothing prints
 * @param start the time from which a scenario counts; null to show dates
 */
public record Style(boolean isPlain, @Nullable Instant start) {
  /** Expectations in scenarios may quote these words too. */
  static final Style OF_RULES = new Style(false, null);

  public static final Style PLAIN = new Style(true, null);

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Formats milliseconds since 1970. */
  String time(long millis) {
    Instant time = Instant.ofEpochMilli(millis);
    return start == null || time.isBefore(start)
        ? DATE.format(time)
        : ElapsedTime.format(start, time);
  }
}
