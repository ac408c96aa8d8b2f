package dev.drover.controller.pair;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * All that a member remembers from one {@link PairStep} to the next.
 *
 * @param stateNumber grows whenever a state is entered, so that a late answer can be recognized
 * @param reachableNodes the nodes whose heartbeats have arrived, and that were not lost since
 * @param decidedNodes the nodes that this process has reached, or has given up
 * @param wasPair whether the two were a pair at the last tick
 * @param isShutdownBlocked whether this node cannot shut down until a leader has it fenced
 * @param networkWithoutPartner since when the network answers while the other member does not work
 * @param awaitedMember the absent member without which this one is about to start; otherwise null
 */
public record PairMember(
    PairState state,
    long stateNumber,
    Set<String> reachableNodes,
    Set<String> decidedNodes,
    boolean wasPair,
    boolean isShutdownBlocked,
    NoLogReports noLogReports,
    LastingCondition networkWithoutPartner,
    @Nullable String awaitedMember) {

  /** A member whose daemon has just started. */
  public static final PairMember STARTED =
      new PairMember(
          new PairState.Together(),
          0,
          Set.of(),
          Set.of(),
          false,
          false,
          NoLogReports.NONE,
          LastingCondition.UNCHECKED,
          null);

  /** Returns whether a node has been given up, and is not back. */
  public boolean isLost(String node) {
    return decidedNodes.contains(node) && !reachableNodes.contains(node);
  }

  /** Returns whether this member waits, because none of its network has answered. */
  public boolean isWithoutNetwork() {
    return state.isWithoutNetwork()
        || (awaitedMember != null && networkWithoutPartner.heldSince() == null);
  }

  /** Returns whether this member is free to take over from one that has taken over and failed. */
  public boolean isFreeToOvertake(PairFacts facts) {
    boolean isLeaderless = state instanceof PairState.Together && facts.leader() == null;
    return !facts.isShutdownRequested() && (state instanceof PairState.Superseded || isLeaderless);
  }
}
