package dev.drover.model.plan;

/**
 * A running service that would be down after a change or a fault.
 *
 * @param cause a clause without a full stop
 * @param isTargetUnfit whether it is started on a node where it is not expected to work
 */
public record Outage(String service, String cause, boolean isTargetUnfit) {
  public Outage(String service, String cause) {
    this(service, cause, false);
  }

  public String describe() {
    return "%s would be down afterwards: %s".formatted(service, cause);
  }
}
