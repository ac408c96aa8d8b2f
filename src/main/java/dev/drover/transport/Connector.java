package dev.drover.transport;

import dev.drover.transport.Connection.ConnectionListener;
import dev.drover.transport.peer.PeerIdentity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ScheduledExecutorService;

/** Port: opens and accepts authenticated connections. */
public interface Connector {
  /**
   * Accepts connections until the result is closed.
   *
   * @throws IOException if the address is not available
   */
  AutoCloseable listen(InetSocketAddress address, Admission admission, ConnectionListener listener)
      throws IOException;

  /**
   * Keeps a connection to one peer until the result is closed, and reconnects whenever it ends. The
   * remote certificate must name exactly the expected peer, and the host of the address.
   *
   * @param scheduler runs the next attempts; must not be shut down before the result is closed
   */
  AutoCloseable connect(
      InetSocketAddress address,
      PeerIdentity expectedPeer,
      ConnectionListener listener,
      Backoff backoff,
      ScheduledExecutorService scheduler);
}
