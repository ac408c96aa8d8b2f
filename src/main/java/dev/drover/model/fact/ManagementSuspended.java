package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * The cluster does not start, stop or move a resource in this transition.
 *
 * @param resource the resource's id
 * @param byMaintenance whether maintenance is the reason
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record ManagementSuspended(@InstanceId String resource, boolean byMaintenance) {
  /** Maintenance is not the reason. */
  public static ManagementSuspended of(String resource) {
    return new ManagementSuspended(resource, false);
  }

  public static ManagementSuspended forMaintenance(String resource) {
    return new ManagementSuspended(resource, true);
  }
}
