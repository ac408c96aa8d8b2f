package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Describes what was last reported about a node's membership. Remote and guest nodes have no such
 * fact, and neither has a member with {@link NeverReported}.
 *
 * @param node the node's id
 * @param memberSince since when the node has been in the cluster, in seconds since 1970; 0 if it is
 *     not in the cluster, −1 if it has never reported, and 1 if the time is unknown
 * @param onlineSince when the node last joined, after a start of its daemon or after it was lost,
 *     in seconds since 1970; 0 if its daemon does not answer; 1 if it joined before the simulation
 *     began, or in data of an earlier release
 * @param join the join state: {@code down}, {@code pending}, {@code member}, {@code banned} or
 *     empty
 * @param expected the expected state: {@code down}, {@code member} or empty
 */
@InputFact(from = Stage.ASSESS)
public record NodeMembership(
    String node, long memberSince, long onlineSince, String join, String expected) {
  /** Whether the node has ever reported. */
  public boolean hasReported() {
    return memberSince >= 0;
  }

  /** Whether the node is in the cluster. */
  public boolean isMember() {
    return memberSince > 0;
  }

  /** Whether the daemon on the node answers. */
  public boolean isOnline() {
    return onlineSince > 0;
  }

  /** Whether the node is expected to be down, or no expectation is known. */
  public boolean isExpectedDown() {
    return expected.isEmpty() || expected.equals("down");
  }
}
