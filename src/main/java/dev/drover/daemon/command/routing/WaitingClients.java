package dev.drover.daemon.command.routing;

import dev.drover.protocol.MemberRequest.ClientLeft;
import dev.drover.transport.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Tracks the commands that have arrived over the network and have no response yet, to notice when
 * nobody waits for one any more. On the event loop only.
 */
final class WaitingClients {
  /**
   * The sender of one command.
   *
   * @param disconnection completes when the sender has left
   */
  record Client(Connection connection, long requestId, CompletableFuture<Void> disconnection) {}

  private final List<Client> clients = new ArrayList<>();

  Client add(Connection connection, long requestId) {
    Client client = new Client(connection, requestId, new CompletableFuture<>());
    clients.add(client);
    return client;
  }

  void remove(Client answered) {
    clients.remove(answered);
  }

  /** Handles that a connection has ended. */
  void retainConnected(Predicate<Connection> isOpen) {
    disconnect(client -> !isOpen.test(client.connection()));
  }

  /** Handles that the client of a forwarded command has left the member that forwarded it. */
  void clientLeft(ClientLeft notice) {
    disconnect(client ->
        client.requestId() == notice.requestId()
            && !client.connection().peer().role().isOperator()
            && client.connection().peer().name().equals(notice.member()));
  }

  private void disconnect(Predicate<Client> hasLeft) {
    List<Client> gone = clients.stream().filter(hasLeft).toList();
    clients.removeAll(gone);
    gone.forEach(client -> client.disconnection().complete(null));
  }
}
