package dev.drover.transport;

import dev.drover.transport.peer.PeerIdentity;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of connections, separately before and after authentication. So connections that
 * never authenticate cannot take the place of known peers.
 *
 * <p>If there are too many unauthenticated ones, a new one replaces the oldest from the host that
 * has the most. Authentication takes milliseconds, so an old one is unlikely to complete it.
 *
 * <p>Safe for several threads.
 */
final class ConnectionLimiter {
  /** A connection that counts towards the limits. */
  static final class CountedConnection {
    private final String remoteHost;
    private final Runnable disconnect;

    /** The authenticated peer, or null before authentication. */
    private @Nullable PeerIdentity peer;

    /**
     * Creates a connection that does not count yet.
     *
     * @param remoteHost IP address of the remote machine
     * @param disconnect closes the connection
     */
    CountedConnection(String remoteHost, Runnable disconnect) {
      this.remoteHost = remoteHost;
      this.disconnect = disconnect;
    }
  }

  private final Supplier<ConnectionLimits> limits;
  private final Map<PeerIdentity, Integer> authenticatedByPeer = new HashMap<>();

  /** In the order of their arrival. */
  private final Set<CountedConnection> unauthenticated = new LinkedHashSet<>();

  private int authenticatedCount;

  ConnectionLimiter(Supplier<ConnectionLimits> limits) {
    this.limits = limits;
  }

  /**
   * Counts a new connection, unless its host already has too many unauthenticated ones.
   *
   * @return whether the connection may stay
   */
  boolean tryAdd(CountedConnection connection) {
    CountedConnection evicted;
    synchronized (this) {
      if (countUnauthenticated(connection.remoteHost) >= limits.get().maxUnauthenticatedPerHost()) {
        return false;
      }
      evicted =
          unauthenticated.size() >= limits.get().maxUnauthenticated()
              ? oldestOfBusiestHost()
              : null;
      unauthenticated.remove(evicted);
      unauthenticated.add(connection);
    }
    if (evicted != null) {
      evicted.disconnect.run();
    }
    return true;
  }

  private long countUnauthenticated(String remoteHost) {
    return unauthenticated.stream().filter(other -> other.remoteHost.equals(remoteHost)).count();
  }

  private CountedConnection oldestOfBusiestHost() {
    Map<String, Integer> counts = new HashMap<>();
    unauthenticated.forEach(connection -> counts.merge(connection.remoteHost, 1, Integer::sum));
    // Of equal elements, the first one is returned.
    return Collections.max(
        unauthenticated, Comparator.comparing(each -> counts.getOrDefault(each.remoteHost, 0)));
  }

  /**
   * Counts a connection as authenticated, unless the peer or the acceptor has too many.
   *
   * @return whether the connection may stay
   */
  synchronized boolean tryAuthenticate(CountedConnection connection, PeerIdentity peer) {
    int countOfPeer = authenticatedByPeer.getOrDefault(peer, 0);
    if (countOfPeer >= limits.get().maxPerPeer()
        || authenticatedCount >= limits.get().maxAuthenticated()
        || !unauthenticated.remove(connection)) {
      return false;
    }
    connection.peer = peer;
    authenticatedByPeer.put(peer, countOfPeer + 1);
    authenticatedCount++;
    return true;
  }

  /** Stops counting a connection, if it counts. */
  synchronized void remove(CountedConnection connection) {
    PeerIdentity peer = connection.peer;
    if (peer == null) {
      unauthenticated.remove(connection);
    } else {
      connection.peer = null;
      authenticatedCount--;
      authenticatedByPeer.computeIfPresent(peer, (key, count) -> count == 1 ? null : count - 1);
    }
  }
}
