package dev.drover.daemon.messaging;

import dev.drover.transport.Connection;
import dev.drover.transport.Connection.ConnectionListener;
import dev.drover.transport.Disconnection;
import dev.drover.transport.Frame;
import dev.drover.transport.peer.SiteConfiguration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Closes the connections of removed nodes. The TLS handshake rejects them too, but not in a resumed
 * session, or if the connection is older than the removal.
 */
final class RevocationFilter implements ConnectionListener {
  private final Supplier<SiteConfiguration> site;
  private final ConnectionListener next;
  private final Set<String> neverOpened = ConcurrentHashMap.newKeySet();

  RevocationFilter(Supplier<SiteConfiguration> site, ConnectionListener next) {
    this.site = site;
    this.next = next;
  }

  /** Operators get an answer that explains their revocation instead. */
  private boolean isRevoked(Connection connection) {
    return !connection.peer().role().isOperator()
        && site.get().revokes(connection.peer(), connection.certificateTime());
  }

  @Override
  public void opened(Connection connection) {
    if (isRevoked(connection)) {
      neverOpened.add(connection.id());
      connection.close();
    } else {
      next.opened(connection);
    }
  }

  @Override
  public void received(Connection connection, Frame frame) {
    if (isRevoked(connection)) {
      connection.close();
    } else {
      next.received(connection, frame);
    }
  }

  @Override
  public void closed(Connection connection, Disconnection disconnection) {
    if (!neverOpened.remove(connection.id())) {
      next.closed(connection, disconnection);
    }
  }

  @Override
  public void connectFailed(Disconnection disconnection) {
    next.connectFailed(disconnection);
  }
}
