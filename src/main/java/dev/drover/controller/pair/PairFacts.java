package dev.drover.controller.pair;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a member knows at the time of any event, without asking its disk or the network.
 *
 * @param partner the other voter of a pair; null if this member is not one of two voters
 * @param lacksVote whether the cluster should have two voters, and this member has no vote
 * @param epoch that of this member's log; 0 if the log is not open
 * @param reach the addresses that show whether this member has a network
 * @param reconnectTime how long the other member may take to connect after an outage
 */
public record PairFacts(
    String node,
    @Nullable String partner,
    boolean lacksVote,
    long epoch,
    @Nullable String leader,
    boolean isShutdownRequested,
    List<String> reach,
    Duration reconnectTime) {

  boolean isPair() {
    return partner != null;
  }

  boolean isPartner(String other) {
    return other.equals(partner);
  }
}
