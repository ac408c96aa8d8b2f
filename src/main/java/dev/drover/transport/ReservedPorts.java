package dev.drover.transport;

import dev.drover.transport.peer.Address;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Listens at a member's addresses while its daemon starts, and answers no connection. The other
 * members see by this that the daemon is starting. The acceptors take the sockets over, so that no
 * connection is refused in between. Thread-safe.
 */
public final class ReservedPorts implements Closeable {
  /** The other members open a few connections each second, for as long as the start takes. */
  private static final int MAX_WAITING_CONNECTIONS = 4096;

  private final Map<InetSocketAddress, ServerSocketChannel> channels = new ConcurrentHashMap<>();

  /** Listens at all addresses that can be used. Their acceptors report the others. */
  public ReservedPorts(List<Address> addresses) {
    for (Address address : addresses) {
      try {
        reserve(new InetSocketAddress(address.host(), address.port()));
      } catch (IOException | UnresolvedAddressException e) {
        // The machine does not have the address yet, or another process uses the port.
      }
    }
  }

  private void reserve(InetSocketAddress address) throws IOException {
    ServerSocketChannel channel = ServerSocketChannel.open();
    try {
      channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      channel.bind(address, MAX_WAITING_CONNECTIONS);
      channels.put(address, channel);
    } catch (IOException | UnresolvedAddressException e) {
      channel.close();
      throw e;
    }
  }

  /**
   * Returns the socket of an address, or null if none is reserved. Waiting connections are closed,
   * because most are probes that have ended.
   */
  @Nullable ServerSocketChannel take(InetSocketAddress address) throws IOException {
    ServerSocketChannel channel = channels.remove(address);
    if (channel != null) {
      channel.configureBlocking(false);
      for (int i = 0; i < MAX_WAITING_CONNECTIONS; i++) {
        SocketChannel waiting = channel.accept();
        if (waiting == null) {
          break;
        }
        waiting.close();
      }
    }
    return channel;
  }

  /** Releases the addresses that no acceptor has taken over. */
  @Override
  public void close() throws IOException {
    for (ServerSocketChannel channel : channels.values()) {
      channel.close();
    }
  }
}
