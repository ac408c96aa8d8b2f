package dev.drover.model.plan;

/**
 * A running service that would be down after a change or a fault.
 *
 * @param cause a clause without a full stop
 */
public record Outage(String service, String cause) {
  public String describe() {
    return "%s would be down afterwards: %s".formatted(service, cause);
  }
}
