package dev.drover.daemon.messaging;

import dev.drover.protocol.ClusterMessage;
import dev.drover.transport.Connection;
import dev.drover.transport.peer.PeerIdentity;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Calls the handler that is registered for the type of a message. */
public final class MessageHandlers {
  /** Handles messages of one type. */
  @FunctionalInterface
  public interface Handler<M extends ClusterMessage> {
    /**
     * Handles a message.
     *
     * @param connection the connection that the message arrived on; null if this node sent it to
     *     itself
     */
    void handle(PeerIdentity from, @Nullable Connection connection, M message);
  }

  private final Map<Class<? extends ClusterMessage>, Handler<ClusterMessage>> handlers =
      new HashMap<>();

  /** Registers the handler for a type of message. */
  public <M extends ClusterMessage> void register(Class<M> type, Handler<M> handler) {
    handlers.put(
        type, (from, connection, message) -> handler.handle(from, connection, type.cast(message)));
  }

  /**
   * Handles a message.
   *
   * @return false if no handler is registered for its type
   */
  public boolean handle(
      PeerIdentity from, @Nullable Connection connection, ClusterMessage message) {
    Handler<ClusterMessage> handler = handlers.get(message.getClass());
    if (handler == null) {
      return false;
    }
    handler.handle(from, connection, message);
    return true;
  }
}
