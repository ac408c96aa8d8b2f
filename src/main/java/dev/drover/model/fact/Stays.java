package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource keeps its node and role, whatever its scores; this is called a hold. A hold overrides
 * {@link Standby}, {@link Ban}, and a policy's own {@link RoleLimit} and {@link MustNotBePlaced}. A
 * policy's hold yields to an operator's stop, and to every other {@link HoldLimit}. A stopped
 * primitive that the fact names by its id starts only where it ran last, and stays stopped if it
 * has never run. A resource that a policy holds is stopped if a resource that it must run with has
 * to leave the node.
 *
 * @param resource the resource's id
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record Stays(@InstanceId String resource, String reason) implements HasReason {
  private static final String GROUP_REASON = "another member of its group stays";

  /** Creates the hold that a member of a group has because another member is held. */
  public static Stays withGroup(String resource) {
    return new Stays(resource, GROUP_REASON);
  }

  /** Whether the resource is held only because another member of its group is. */
  public boolean isForGroup() {
    return GROUP_REASON.equals(reason);
  }
}
