package dev.drover.daemon.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.executor.process.TimeLimitedProgram;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimestampFormatTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @ParameterizedTest
  @CsvSource({
    "%FT%T%:z, 2027-01-03T15:04:05+01:00",
    "%-d.%-m. %-I %p, 3.1. 3 PM",
    "%x %X, 01/03/27 15:04:05",
    "%G-W%V-%u, 2026-W53-7",
    "[%e] %c, [ 3] Sun Jan  3 15:04:05 2027",
    "%S.%06N %3N, 05.012345 012",
    "%Q 100%, %Q 100%"
  })
  void formatsTime(String format, String expected) {
    ZonedDateTime time = ZonedDateTime.parse("2027-01-03T15:04:05.012345678+01:00");
    assertEquals(expected, TimestampFormat.format(format, time));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTC", "Europe/Berlin", "America/St_Johns"})
  void agreesWithDate(String zone) throws Exception {
    assumeTrue(
        TimeLimitedProgram.run(List.of("date", "--version"), new byte[0], TIMEOUT)
                .output()
                .contains("GNU coreutils")
            && Files.exists(Path.of("/usr/share/zoneinfo", zone)),
        "GNU date or the time zone is not installed");
    String format = allDirectives();
    List<Instant> times = sampleTimes();
    String input =
        times.stream()
            .map(time -> "@%d.%09d\n".formatted(time.getEpochSecond(), time.getNano()))
            .collect(Collectors.joining());
    List<String> expected =
        TimeLimitedProgram.run(
                List.of("env", "LC_ALL=C", "TZ=" + zone, "date", "--file=-", "+" + format),
                input.getBytes(StandardCharsets.UTF_8),
                TIMEOUT)
            .output()
            .lines()
            .toList();
    assertEquals(times.size(), expected.size(), expected.toString());
    for (int i = 0; i < times.size(); i++) {
      assertEquals(
          expected.get(i), TimestampFormat.format(format, times.get(i).atZone(ZoneId.of(zone))));
    }
  }

  private static String allDirectives() {
    StringBuilder format =
        new StringBuilder("%c|%^c|%D|%x|%F|%r|%R|%T|%12X|%z|%:z|%::z|%:::z|%N|%3N|%06N|%12N|%t|%%");
    for (char conversion : "YCyGgqmVUWjdeuwHkIlMSsaAbhBpPZ".toCharArray()) {
      for (String flags : List.of("", "-", "_", "0", "^", "#", "12", "_5", "012")) {
        format.append("|%").append(flags).append(conversion);
      }
    }
    return format.append("|%Ey|%Od|%Q|").toString();
  }

  /** Returns times around the ends of years, where weeks differ, and some others. */
  private static List<Instant> sampleTimes() {
    Random random = new Random(1);
    List<Instant> times = new ArrayList<>();
    for (int year = 2020; year < 2028; year++) {
      Instant newYear = Instant.parse(year + "-01-01T00:00:00Z");
      for (int day : List.of(-1, 0, 2, random.nextInt(365))) {
        times.add(
            newYear.plus(Duration.ofDays(day)).plusNanos(random.nextLong(86_400_000_000_000L)));
      }
    }
    return times;
  }
}
