package dev.drover.raft.ratis;

import dev.drover.format.DaemonThreads;
import dev.drover.raft.RaftMember;
import dev.drover.raft.ReplicaDependencies;
import dev.drover.raft.engine.ElectionPacer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reconnects to a silent member over another of its links. A broken link may drop everything
 * without closing the connection, and neither gRPC nor Ratis gives up an open connection.
 */
final class ReplicationLinkFailover implements AutoCloseable {
  private final RatisServer ratisServer;
  private final Supplier<@Nullable RatisGroupView> group;
  private final Supplier<Map<RaftMember, List<String>>> additionalHosts;
  private final ElectionPacer elections;
  private final Duration silenceLimit;
  private final ScheduledExecutorService executor;
  private final PerMemberBackoff retryBackoff;

  /**
   * Starts to check. A member counts as silent after one and a half times the maximum election
   * timeout.
   */
  ReplicationLinkFailover(
      ReplicaDependencies replicaDependencies,
      RatisServer ratisServer,
      Supplier<@Nullable RatisGroupView> group,
      ElectionPacer elections) {
    this.elections = elections;
    this.ratisServer = ratisServer;
    this.group = group;
    this.additionalHosts = replicaDependencies.additionalHosts();
    this.silenceLimit =
        replicaDependencies.settings().maxElectionTimeout().multipliedBy(3).dividedBy(2);
    this.retryBackoff = new PerMemberBackoff(silenceLimit.multipliedBy(4), new Random());
    this.executor =
        Executors.newSingleThreadScheduledExecutor(
            DaemonThreads.named("raft-detour-" + replicaDependencies.self().name()));
    long intervalMillis = silenceLimit.dividedBy(4).toMillis();
    executor.scheduleWithFixedDelay(
        this::checkSilentMembers, intervalMillis, intervalMillis, TimeUnit.MILLISECONDS);
  }

  private void checkSilentMembers() {
    RatisGroupView openGroup = group.get();
    if (openGroup == null) {
      return;
    }
    List<RaftMember> silent;
    try {
      ratisServer.updateAddresses();
      silent = hasSeveralLinks() ? openGroup.silentVoters(silenceLimit) : List.of();
    } catch (RuntimeException e) {
      // the group is closing
      return;
    }
    // A new connection would fail the request for a vote that a slow disk is storing.
    if (!elections.isAwaitingResult()) {
      silent.forEach(this::switchLink);
    }
  }

  private boolean hasSeveralLinks() {
    return additionalHosts.get().values().stream().anyMatch(hosts -> !hosts.isEmpty());
  }

  private void switchLink(RaftMember member) {
    MemberAddresses memberAddresses =
        MemberAddresses.of(RatisConversions.toPeer(member).getAddress());
    if (memberAddresses == null
        || !memberAddresses.hasSeveralLinks()
        || !retryBackoff.tryStartAttempt(member, System.nanoTime())) {
      return;
    }
    memberAddresses.preferNext();
    ratisServer.reconnect(member);
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}
