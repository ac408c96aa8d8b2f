package dev.drover.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedTimeTest {
  private static final Instant NOW = Instant.parse("2026-07-10T08:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "now, 2026-07-10T08:00:00Z, PT0S",
    "03:12, 2026-07-10T03:12:00Z, PT1M",
    "23:40:05, 2026-07-09T23:40:05Z, PT1S",
    "3am, 2026-07-10T03:00:00Z, PT1M",
    "11:40 pm, 2026-07-09T23:40:00Z, PT1M",
    "09:30 CEST, 2026-07-10T07:30:00Z, PT1M",
    "03:12 utc, 2026-07-10T03:12:00Z, PT1M",
    "3:12 America/New_York, 2026-07-10T07:12:00Z, PT1M",
    "yesterday 23:40 +02:00, 2026-07-09T21:40:00Z, PT1M",
    "Yesterday, 2026-07-09T00:00:00Z, P1D",
    "2026-01-31 03:12 Europe/Berlin, 2026-01-31T02:12:00Z, PT1M",
    "2026-01-31T03:12:41.250Z, 2026-01-31T03:12:41.250Z, PT0.001S",
    "2026-01-31T03:12-0500, 2026-01-31T08:12:00Z, PT1M",
    "2026-01-31, 2026-01-31T00:00:00Z, P1D",
    "20260131T031241Z, 2026-01-31T03:12:41Z, PT1S",
    "2h, 2026-07-10T06:00:00Z, PT0S",
    "1h30m, 2026-07-10T06:30:00Z, PT0S",
    "2 hours ago, 2026-07-10T06:00:00Z, PT0S"
  })
  void readsWhatPeopleType(String text, Instant start, Duration precision) {
    assertThat(TypedTime.parse(text, NOW)).contains(new TypedTime(start, precision));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "25:00",
        "13pm",
        "03:12 Mars/Olympus",
        "2026-02-30 03:00",
        "3 months ago",
        "n1-42"
      })
  void rejectsOtherTexts(String text) {
    assertThat(TypedTime.parse(text, NOW)).isEmpty();
  }
}
