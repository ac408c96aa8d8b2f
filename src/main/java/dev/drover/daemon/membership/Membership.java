package dev.drover.daemon.membership;

import dev.drover.daemon.core.NodeContext;
import dev.drover.raft.replica.LogStore;
import dev.drover.transport.peer.SiteConfiguration;

/** The parts of a member that know its log, and which other nodes are reachable. */
public record Membership(
    StartupLogSelection log,
    ReachableNodes reachableNodes,
    VoterReachability voters,
    NodeLossConfirmation lossConfirmation) {
  /** Creates the parts of a member that has opened no log, and knows no other node. */
  public static Membership create(NodeContext context, LogStore store) {
    SiteConfiguration site = context.site();
    StartupLogSelection log = new StartupLogSelection(context::site, store, context.logger());
    VoterReachability voters = new VoterReachability(context::site, log);
    return new Membership(
        log,
        new ReachableNodes(context::site),
        voters,
        new NodeLossConfirmation(
            site.node(),
            voters,
            site.timeouts().boot(),
            context.monotonicClock(),
            context.pauses()));
  }
}
