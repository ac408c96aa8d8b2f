package dev.drover.daemon.messaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.protocol.ClusterMessage;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageHandlersTest {
  private static final PeerIdentity PEER = new PeerIdentity("ring", PeerRole.MEMBER, "a");

  private final List<String> handled = new ArrayList<>();
  private final MessageHandlers handlers = new MessageHandlers();

  @Test
  void handlerOfTypeIsCalled() {
    handlers.register(
        ClusterMessage.ShutdownRequest.class,
        (from, connection, message) -> handled.add(from.name() + " " + message.node()));
    assertTrue(handlers.handle(PEER, null, new ClusterMessage.ShutdownRequest("b")));
    assertEquals(List.of("a b"), handled);
  }

  @Test
  void messageWithoutHandlerIsReported() {
    assertFalse(handlers.handle(PEER, null, new ClusterMessage.ShutdownRequest("b")));
  }
}
