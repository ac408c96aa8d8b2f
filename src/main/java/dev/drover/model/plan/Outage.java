package dev.drover.model.plan;

import org.jspecify.annotations.Nullable;

/**
 * A running service that would be down after a change or a fault.
 *
 * @param cause a clause without a full stop
 * @param isTargetUnfit whether it is started on a node where it is not expected to work
 * @param isDoubtful true if it only may be down; otherwise null
 */
public record Outage(
    String service, String cause, boolean isTargetUnfit, @Nullable Boolean isDoubtful) {
  public Outage(String service, String cause, boolean isTargetUnfit) {
    this(service, cause, isTargetUnfit, null);
  }

  public Outage(String service, String cause) {
    this(service, cause, false);
  }

  public String describe() {
    return service + " " + predicate();
  }

  /** Returns the description without the name of the service. */
  public String predicate() {
    return (Boolean.TRUE.equals(isDoubtful) ? "may" : "would") + " be down afterwards: " + cause;
  }
}
