package dev.drover.daemon.membership;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.protocol.Capability;
import dev.drover.raft.replica.LogStore;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.peer.SiteConfiguration;
import java.util.Collections;
import java.util.List;

/** The parts of a member that know its log, and which other nodes are reachable. */
public record Membership(
    StartupLogSelection log,
    ReachableNodes reachableNodes,
    VoterReachability voters,
    NodeLossConfirmation lossConfirmation,
    NodeTimeout nodeTimeout,
    NodeContacts contacts) {
  /** Creates the parts of a member that has opened no log, and knows no other node. */
  public static Membership create(
      NodeContext context, ReplicatedState state, LogStore store, NodeProtocolVersions versions) {
    SiteConfiguration site = context.site();
    StartupLogSelection log = new StartupLogSelection(context::site, store, context.logger());
    VoterReachability voters = new VoterReachability(context::site, log);
    NodeTimeout timeout =
        new NodeTimeout(
            context::site,
            () -> state.current().state().configuration(),
            () -> findPair(context.site(), log, voters),
            member -> versions.isUnderstoodBy(member, Capability.VIRTUAL_NODE_TIMEOUT),
            context.clock());
    return new Membership(
        log,
        new ReachableNodes(context::site),
        voters,
        new NodeLossConfirmation(
            site.node(),
            voters,
            () -> Collections.max(List.of(site.timeouts().boot(), timeout.get())),
            context.monotonicClock(),
            context.pauses()),
        timeout,
        new NodeContacts(context.clock(), () -> context.site().heartbeat().timeout()));
  }

  /** Two voters are still a pair while the site files list a third one that is being added. */
  private static List<String> findPair(
      SiteConfiguration site, StartupLogSelection log, VoterReachability voters) {
    if (site.members().size() <= 2) {
      return site.memberNames();
    }
    RaftReplica replica = log.replica();
    boolean isPair = replica != null && log.intendedVoters() <= 2 && replica.isTwoMemberCluster();
    return isPair ? voters.names() : List.of();
  }
}
