package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A policy's hold of a primitive must yield, for safety or to an operator's stop.
 *
 * @param resource the primitive's id
 * @param onlyRole whether the primitive keeps its node, and only its role is decided anew
 */
@InternalFact(from = Stage.PLACE)
public record HoldLimit(@InstanceId String resource, boolean onlyRole) {
  /** The whole hold ends. */
  public static HoldLimit of(String resource) {
    return new HoldLimit(resource, false);
  }

  /** The instance keeps its node, and can be demoted. */
  public static HoldLimit ofRole(String resource) {
    return new HoldLimit(resource, true);
  }
}
