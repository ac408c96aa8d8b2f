package dev.drover.daemon.membership;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.raft.replica.LogStore;
import dev.drover.transport.peer.SiteConfiguration;
import java.util.Collections;
import java.util.List;

/** The parts of a member that know its log, and which other nodes are reachable. */
public record Membership(
    StartupLogSelection log,
    ReachableNodes reachableNodes,
    VoterReachability voters,
    NodeLossConfirmation lossConfirmation,
    NodeTimeout nodeTimeout) {
  /** Creates the parts of a member that has opened no log, and knows no other node. */
  public static Membership create(NodeContext context, ReplicatedState state, LogStore store) {
    SiteConfiguration site = context.site();
    StartupLogSelection log = new StartupLogSelection(context::site, store, context.logger());
    VoterReachability voters = new VoterReachability(context::site, log);
    NodeTimeout timeout =
        new NodeTimeout(
            context::site, () -> state.current().state().configuration(), context.clock());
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
        timeout);
  }
}
