package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * States how many members are configured and how many are online.
 *
 * @param members the number of configured members
 * @param online the number of members that are online
 */
@InternalFact(from = Stage.FENCE)
public record MemberNodeCount(int members, int online) {
  /** Whether more than half of the members are online. */
  public boolean isMajority() {
    return online > members / 2;
  }
}
