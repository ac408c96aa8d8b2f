package dev.drover.simulator.exploration;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The outage of a service after a fault.
 *
 * @param downtime null if the service does not serve again without an operator
 * @param cause a clause without a full stop, as is the remedy
 * @param isCounted whether a limit on the downtime applies. It does not if the cluster is left with
 *     no node on which the service could safely serve
 */
public record Outage(
    String service, @Nullable Duration downtime, String cause, String remedy, boolean isCounted) {
  /** Returns a duration as the table shows it: in whole seconds, rounded up. */
  public static String format(Duration time) {
    return time.plusMillis(999).toSeconds() + " s";
  }

  boolean exceeds(Duration limit) {
    return isCounted && (downtime == null || downtime.compareTo(limit) > 0);
  }

  boolean isLongerThan(Outage other) {
    return other.downtime != null && (downtime == null || downtime.compareTo(other.downtime) > 0);
  }
}
