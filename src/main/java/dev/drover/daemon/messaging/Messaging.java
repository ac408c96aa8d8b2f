package dev.drover.daemon.messaging;

import dev.drover.daemon.core.NodeContext;
import java.time.Duration;

/** The parts by which a node exchanges messages with others. */
public record Messaging(
    LinkStates linkStates,
    NodeConnections connections,
    MessageSender sender,
    PendingRequests pendingRequests,
    NodeProtocolVersions protocolVersions) {
  /**
   * Creates the parts of a node without connections.
   *
   * @param responseTimeout how long a request to another node may take
   */
  public static Messaging create(
      NodeContext context, NodeConnections.NodeListener listener, Duration responseTimeout) {
    LinkStates linkStates = new LinkStates(context::site, context.clock(), context.logger());
    NodeConnections connections =
        new NodeConnections(context.loop(), context.logger(), linkStates, listener);
    MessageSender sender =
        new MessageSender(context.site().identity(), context.loop(), connections, listener);
    return new Messaging(
        linkStates,
        connections,
        sender,
        new PendingRequests(context.loop(), sender, responseTimeout),
        new NodeProtocolVersions(context.node(), context.logger()::warn));
  }
}
