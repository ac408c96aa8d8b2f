package dev.drover.model.status;

/**
 * What is known of a monitor that a primitive has only by default.
 *
 * @param hasSucceeded whether it has ever found the service running; if not, its failures are not
 *     recorded
 */
public record DefaultMonitor(String primitive, long intervalMs, boolean hasSucceeded) {
  /** Returns a text that is the same for all states of this monitor. */
  public String key() {
    return primitive + " " + intervalMs;
  }
}
