package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The options of a resource or of the cluster take the resource out of the cluster's management.
 *
 * @param resource the resource's id
 * @param baseName the resource's name without instance number
 * @param byMaintenance whether maintenance is the reason
 */
@InternalFact(from = Stage.ASSESS)
public record Unmanaged(@InstanceId String resource, String baseName, boolean byMaintenance) {
  /** Maintenance is not the reason. */
  public static Unmanaged of(String resource, String baseName) {
    return new Unmanaged(resource, baseName, false);
  }

  public static Unmanaged forMaintenance(String resource, String baseName) {
    return new Unmanaged(resource, baseName, true);
  }
}
