package dev.drover.daemon.membership;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.messaging.Messaging;
import dev.drover.protocol.ClusterMessage;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerIdentity;

/**
 * Takes the list of nodes from the log, and passes it on to all nodes. So it also reaches worker
 * nodes, and members whose log is not open or that do not know the leader yet. On the event loop
 * only.
 */
public final class NodeListExchange {
  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final Membership membership;
  private final Messaging messaging;
  private NodeList previous;

  public NodeListExchange(
      NodeContext context,
      ReplicatedState replicatedState,
      Membership membership,
      Messaging messaging) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.membership = membership;
    this.messaging = messaging;
    this.previous = context.site().nodeList();
    context.nodes().onChange(this::changed);
  }

  /** Uses the list of the entries that were applied, unless this member has a later one. */
  public void readLog() {
    NodeList applied = replicatedState.applied().nodes();
    if (applied != null) {
      context.nodes().adopt(applied);
    }
    context.nodes().ensureStored();
  }

  private void changed(NodeList list) {
    for (String node : previous.names()) {
      if (!list.keeps(node, previous)) {
        membership.log().forget(node);
        // The list may come from the successor itself, whose heartbeats arrive already.
        if (list.roleOf(node) != previous.roleOf(node) || !messaging.linkStates().isAnyUp(node)) {
          membership.reachableNodes().remove(node);
        }
      }
    }
    previous = list;
    messaging.connections().peers().forEach(this::sendTo);
  }

  /** Sends the list to a node, if it is replicated. */
  public void sendTo(PeerIdentity peer) {
    NodeList list = context.site().replicatedNodes();
    if (list != null && !peer.role().isOperator()) {
      messaging.sender().send(peer.name(), new ClusterMessage.NodeListMessage(list));
    }
  }
}
