package dev.drover.model.fact;

import dev.drover.model.TimeZones;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import java.time.Instant;
import java.time.ZonedDateTime;

/**
 * The time for which the decision is made.
 *
 * @param seconds seconds since 1970
 */
@InputFact(from = Stage.ASSESS)
public record CurrentTime(long seconds) {
  /**
   * The hour of the day, from 0 to 23.
   *
   * @param zone a time zone such as {@code Europe/Berlin} or {@code UTC}
   */
  public int hour(String zone) {
    return in(zone).getHour();
  }

  /**
   * The day of the week, from 1 for Monday to 7 for Sunday.
   *
   * @param zone a time zone such as {@code Europe/Berlin} or {@code UTC}
   */
  public int weekday(String zone) {
    return in(zone).getDayOfWeek().getValue();
  }

  private ZonedDateTime in(String zone) {
    return TimeZones.at(Instant.ofEpochSecond(seconds), zone);
  }
}
