package dev.drover.rules.source;

import java.time.Duration;
import java.util.Set;

/** Knows which fields of facts are times in seconds since 1970, and which values are none. */
public final class TimeFields {
  public static final String HINT =
      "add the duration to a time, as in `$time + 300` with `LastFencing($time : time)` or `TrueSince($time : time)`";

  private static final long TEN_YEARS = Duration.ofDays(3650).toSeconds();

  private static final Set<String> FIELDS =
      Set.of(
          "BanUntil.time",
          "BecameTrue.time",
          "CountedFailure.time",
          "CurrentTime.seconds",
          "LastFencing.time",
          "LastLocation.since",
          "LastNodeAttribute.changedAt",
          "LastNodeAttribute.erasedAt",
          "LastStart.time",
          "LastUnexpectedReboot.time",
          "PassedChecks.since",
          "PastMove.time",
          "RecheckAt.time",
          "RecordedFailCount.lastFailure",
          "RecordedResult.changedAt",
          "RetryAt.time",
          "StartNotBefore.time",
          "TrueSince.time");

  private TimeFields() {}

  public static boolean isTime(String fact, String field) {
    return FIELDS.contains(fact + "." + field);
  }

  /** Whether a time is long before any cluster existed. 0 and 1 stand for unknown times. */
  public static boolean looksLikeDuration(long time) {
    return time > 1 && time < TEN_YEARS;
  }

  /** Whether a time would be near the present if it were in milliseconds. */
  public static boolean looksLikeMillis(long time, long now) {
    return Math.abs(time / 1000 - now) < TEN_YEARS;
  }
}
