package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * States the position of a member in its group, and whether members start in order.
 *
 * @param member the member's id
 * @param group the group's id
 * @param previous the member before it; empty for the first
 * @param position the position in the group, from 0
 * @param ordered whether members start in order
 * @param promotable whether it is part of a promotable clone
 */
@InternalFact(from = Stage.ASSESS)
public record GroupMemberOrder(
    String member,
    String group,
    String previous,
    int position,
    boolean ordered,
    boolean promotable) {
  public static GroupMemberOrder inOrder(
      String member, String group, String previous, int position, boolean promotable) {
    return new GroupMemberOrder(member, group, previous, position, true, promotable);
  }

  public static GroupMemberOrder inAnyOrder(
      String member, String group, String previous, int position, boolean promotable) {
    return new GroupMemberOrder(member, group, previous, position, false, promotable);
  }
}
