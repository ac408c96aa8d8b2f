package dev.drover.model.fact;

import dev.drover.model.FormerName;

/**
 * The cluster does not start, stop or move a resource in this transition.
 *
 * @param resource the resource's id
 * @param byMaintenance whether maintenance is the reason
 */
@FormerName("LeftAlone")
public record ManagementSuspended(
    String resource, @FormerName("maintenance") boolean byMaintenance) {
  /** Maintenance is not the reason. */
  public static ManagementSuspended of(String resource) {
    return new ManagementSuspended(resource, false);
  }

  public static ManagementSuspended forMaintenance(String resource) {
    return new ManagementSuspended(resource, true);
  }
}
