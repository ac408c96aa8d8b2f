package dev.drover.transport;

import dev.drover.transport.peer.PeerIdentity;
import org.jspecify.annotations.Nullable;

/**
 * A connection that failed or ended.
 *
 * @param remoteAddress remote address and port, for messages
 * @param peer null if the remote side was not authenticated
 * @param detail text for messages; may contain what the remote side sent
 */
public record Disconnection(
    DisconnectReason reason, String remoteAddress, @Nullable PeerIdentity peer, String detail) {

  /** Why a connection failed or ended. */
  public enum DisconnectReason {
    /** The remote side does not use TLS. */
    PLAIN_TEXT,
    /** The remote side sent no certificate. */
    NO_CERTIFICATE,
    /**
     * The certificate is not valid now, comes from another authority, or is for another address.
     */
    UNTRUSTED,
    /** TLS failed for another reason. The remote side may have rejected this side's certificate. */
    TLS,
    /** The handshake or the admission after it took too long. */
    HANDSHAKE_TIMEOUT,
    /** The certificate does not have exactly one identity. */
    NO_IDENTITY,
    /** The peer belongs to another cluster. */
    OTHER_CLUSTER,
    /** The peer may not connect here. */
    NOT_ADMITTED,
    /** Another peer than the dialed one answered. */
    UNEXPECTED_IDENTITY,
    /** The first frame from a node was not a heartbeat, so it does not come from a daemon. */
    NO_HEARTBEAT,
    /** The acceptor or the peer has too many connections. */
    TOO_MANY_CONNECTIONS,
    /** The length of a frame is not allowed. */
    BAD_LENGTH,
    /** A frame has another protocol version. */
    WRONG_VERSION,
    /** A frame was repeated or is missing. */
    OUT_OF_SEQUENCE,
    /** The connection ended within a frame. */
    TRUNCATED,
    /** No complete frame arrived for too long. */
    IDLE_TIMEOUT,
    /** Nothing answered at the address. */
    UNREACHABLE,
    /** The remote side closed the connection. */
    CLOSED_BY_REMOTE,
    /** This side closed the connection. */
    CLOSED_LOCALLY,
    /** Reading, writing or a listener failed. */
    FAILED
  }
}
