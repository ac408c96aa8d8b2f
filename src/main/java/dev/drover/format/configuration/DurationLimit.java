package dev.drover.format.configuration;

import dev.drover.model.DurationParser;

/** Names the limit of the durations in a configuration. */
public final class DurationLimit {
  private DurationLimit() {}

  /** Whether a text is a duration, in any form, that is longer than a cluster keeps. */
  public static boolean isExceededBy(String text) {
    return DurationParser.parseTyped(text)
        .filter(length -> length.compareTo(DurationParser.MAXIMUM) > 0)
        .isPresent();
  }

  /** Adds the limit to what was expected of a rejected duration, if that exceeds it. */
  public static String addTo(String expected, String rejected) {
    return isExceededBy(rejected)
        ? "%s, and at most %d days".formatted(expected, DurationParser.MAXIMUM.toDays())
        : expected;
  }
}
