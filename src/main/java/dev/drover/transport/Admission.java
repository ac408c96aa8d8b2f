package dev.drover.transport;

import dev.drover.transport.Disconnection.DisconnectReason;
import dev.drover.transport.peer.PeerIdentity;
import org.jspecify.annotations.Nullable;

/** Decides which authenticated peers may connect. */
@FunctionalInterface
public interface Admission {
  /** Returns why a peer is rejected, or null if it may connect. */
  @Nullable DisconnectReason rejectionReason(PeerIdentity peer);

  /** Admits one peer only. */
  static Admission forPeer(PeerIdentity expected) {
    return peer -> peer.equals(expected) ? null : DisconnectReason.UNEXPECTED_IDENTITY;
  }
}
