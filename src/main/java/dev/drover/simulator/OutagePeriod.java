package dev.drover.simulator;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * A simulated time in which a service was down.
 *
 * @param detectionDelay how much longer a real cluster takes to notice the cause
 */
public record OutagePeriod(Instant start, Instant end, Duration detectionDelay) {
  /** Returns the downtime of periods that do not overlap. */
  public static Duration total(List<OutagePeriod> periods) {
    return periods.stream()
        .map(period -> Duration.between(period.start, period.end).plus(period.detectionDelay))
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** Joins the periods that overlap, such as those of the members of a group. */
  public static List<OutagePeriod> union(List<OutagePeriod> periods) {
    List<OutagePeriod> joined = new ArrayList<>();
    for (OutagePeriod next :
        periods.stream().sorted(Comparator.comparing(OutagePeriod::start)).toList()) {
      int last = joined.size() - 1;
      if (last < 0 || joined.get(last).end.isBefore(next.start)) {
        joined.add(next);
      } else {
        joined.set(last, joined.get(last).extendedBy(next));
      }
    }
    return joined;
  }

  private OutagePeriod extendedBy(OutagePeriod later) {
    return new OutagePeriod(
        start,
        Collections.max(List.of(end, later.end)),
        Collections.max(List.of(detectionDelay, later.detectionDelay)));
  }

  /** Returns how much of another span of time lies in this period. */
  public Duration overlap(Instant from, Instant to) {
    Duration common =
        Duration.between(Collections.max(List.of(start, from)), Collections.min(List.of(end, to)));
    return common.isNegative() ? Duration.ZERO : common;
  }
}
