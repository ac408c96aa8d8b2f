package dev.drover.daemon.messaging;

import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.protocol.ClusterMessage;
import dev.drover.transport.peer.PeerIdentity;

/** Sends messages to other nodes, and through the event loop to this node itself. */
public final class MessageSender {
  private final PeerIdentity self;
  private final NodeEventLoop loop;
  private final NodeConnections nodeConnections;
  private final NodeConnections.NodeListener listener;

  public MessageSender(
      PeerIdentity self,
      NodeEventLoop loop,
      NodeConnections nodeConnections,
      NodeConnections.NodeListener listener) {
    this.self = self;
    this.loop = loop;
    this.nodeConnections = nodeConnections;
    this.listener = listener;
  }

  /**
   * Sends a message. It is lost if there is no connection, or if the connection ends too soon.
   *
   * @return false if there is no connection
   */
  public boolean send(String node, ClusterMessage message) {
    if (node.equals(self.name())) {
      loop.execute(() -> listener.messageReceived(self, null, message));
      return true;
    }
    return nodeConnections.send(node, message);
  }
}
