package dev.drover.transport;

import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Knows when this node and a member last heard each other. Each heartbeat says how long ago its
 * sender heard the receiver, so both find nearly the same instant, even if only one direction
 * fails. Not safe for several threads.
 */
final class MutualContacts {
  private final Map<String, Instant> lastHeard = new HashMap<>();
  private final Map<String, Instant> lastMutual = new HashMap<>();

  /** Returns the next heartbeat for a node. */
  Frame heartbeatFor(PeerIdentity node, Instant now) {
    Instant heard = node.role() == PeerRole.MEMBER ? lastHeard.get(node.name()) : null;
    if (heard == null) {
      return Frame.heartbeat();
    }
    long silenceMs = Duration.between(heard, now).toMillis();
    return new Frame(Frame.HEARTBEAT, ByteBuffer.allocate(Long.BYTES).putLong(silenceMs).array());
  }

  /** The latest heartbeat counts, because earlier ones may have waited in a queue for long. */
  void received(PeerIdentity node, Frame frame, Instant now) {
    if (node.role() != PeerRole.MEMBER) {
      return;
    }
    lastHeard.put(node.name(), now);
    if (frame.kind() == Frame.HEARTBEAT) {
      // The first heartbeat of a connection states no time, but follows a handshake.
      boolean statesTime = frame.payload().length == Long.BYTES;
      long silenceMs = statesTime ? Math.max(0, ByteBuffer.wrap(frame.payload()).getLong()) : 0;
      lastMutual.put(node.name(), now.minusMillis(silenceMs));
    }
  }

  Optional<Instant> lastWith(String member) {
    return Optional.ofNullable(lastMutual.get(member));
  }
}
