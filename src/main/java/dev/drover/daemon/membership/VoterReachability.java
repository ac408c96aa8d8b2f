package dev.drover.daemon.membership;

import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.SiteConfiguration;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Lists the voters in this member's log, and how long each of them has been reachable. */
public final class VoterReachability implements NodeLossConfirmation.Voters {
  private final Supplier<SiteConfiguration> site;
  private final OpenLog log;
  private Function<PeerIdentity, Duration> reachableTimes = peer -> Duration.ZERO;

  /** Creates an instance for which no voter is reachable yet. */
  public VoterReachability(Supplier<SiteConfiguration> site, OpenLog log) {
    this.site = site;
    this.log = log;
  }

  /**
   * Uses the heartbeats from now on.
   *
   * @param heartbeats returns how long a node has been reachable without a gap
   */
  public void useHeartbeats(Function<PeerIdentity, Duration> heartbeats) {
    reachableTimes = heartbeats;
  }

  /** Returns whether a node has a vote in the log although the site file does not list it. */
  public boolean isUnlistedVoter(String node) {
    return site.get().member(node).isEmpty() && names().contains(node);
  }

  @Override
  public List<String> names() {
    RaftReplica openReplica = log.replica();
    return openReplica == null
        ? List.of()
        : openReplica.members().stream().map(voter -> voter.name()).toList();
  }

  /** Also returns one of two members that is being removed, because that needs its vote. */
  public List<String> namesWithLeavingPartner() {
    RaftReplica openReplica = log.replica();
    return openReplica != null && openReplica.isOnlyVoter()
        ? site.get().memberNames().stream().filter(openReplica::hasVote).toList()
        : names();
  }

  @Override
  public boolean isMajority(Set<String> names) {
    RaftReplica openReplica = log.replica();
    return openReplica != null && openReplica.isMajority(names);
  }

  @Override
  public Duration reachableTime(String voter) {
    return site.get()
        .member(voter)
        .map(site.get()::identityOf)
        .map(reachableTimes)
        .orElse(Duration.ZERO);
  }
}
