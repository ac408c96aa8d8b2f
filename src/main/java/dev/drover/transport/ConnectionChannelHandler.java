package dev.drover.transport;

import dev.drover.model.DurationFormat;
import dev.drover.transport.Connection.ConnectionListener;
import dev.drover.transport.Disconnection.DisconnectReason;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.pki.CertificateIssuer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.net.InetSocketAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Handles one connection from the TLS handshake to its end.
 *
 * <p>The dialing side completes its handshake before the accepting side has checked its
 * certificate. So the accepting side sends a heartbeat after it has admitted the peer, and the
 * dialing side reports the connection as open only then.
 */
final class ConnectionChannelHandler extends SimpleChannelInboundHandler<Frame> {
  private enum CloseRequest {
    BY_THIS_SIDE,
    TO_MAKE_ROOM
  }

  private final boolean isIncoming;
  private final InetSocketAddress listenAddress;
  private final Admission admission;
  private final Predicate<PeerIdentity> hasRoomFor;
  private final ConnectionLimits limits;
  private final ConnectionListener connectionListener;

  private @Nullable NettyConnection connection;
  private @Nullable Disconnection disconnection;
  private boolean isOpen;

  /**
   * Creates the handler of a new channel.
   *
   * @param isIncoming whether the remote side dialed
   * @param listenAddress the address at which the accepting side listens
   * @param hasRoomFor whether the connection limits allow one more connection with this peer
   */
  ConnectionChannelHandler(
      boolean isIncoming,
      InetSocketAddress listenAddress,
      Admission admission,
      Predicate<PeerIdentity> hasRoomFor,
      ConnectionLimits limits,
      ConnectionListener connectionListener) {
    this.isIncoming = isIncoming;
    this.listenAddress = listenAddress;
    this.admission = admission;
    this.hasRoomFor = hasRoomFor;
    this.limits = limits;
    this.connectionListener = connectionListener;
  }

  /**
   * Adds the handlers for TLS, frames and timeouts to a channel, and this one as the last. The idle
   * timeout counts whole frames, because single bytes do not show that the peer works.
   */
  void addTo(Channel channel, SslHandler tls) {
    tls.setHandshakeTimeoutMillis(limits.handshakeTimeout().toMillis());
    channel
        .pipeline()
        .addLast(
            tls,
            new FrameCodec(limits.maxPayloadBytes()),
            new IdleStateHandler(limits.idleTimeout().toMillis(), 0, 0, TimeUnit.MILLISECONDS),
            this);
  }

  /** Closes a channel from any thread, and reports that this side closed it. */
  static void close(Channel channel) {
    channel.pipeline().fireUserEventTriggered(CloseRequest.BY_THIS_SIDE);
    channel.close();
  }

  /** Closes an unauthenticated channel from any thread, because a newer one needs its place. */
  static void closeToMakeRoom(Channel channel) {
    channel.pipeline().fireUserEventTriggered(CloseRequest.TO_MAKE_ROOM);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent handshake) {
      if (handshake.isSuccess()) {
        authorizePeer(context);
      } else {
        exceptionCaught(context, handshake.cause());
      }
    } else if (event == CloseRequest.BY_THIS_SIDE) {
      disconnect(context, DisconnectReason.CLOSED_LOCALLY, "closed by this side");
    } else if (event == CloseRequest.TO_MAKE_ROOM) {
      disconnect(
          context,
          DisconnectReason.TOO_MANY_CONNECTIONS,
          "closed before authentication to make room for a newer connection");
    } else if (event instanceof IdleStateEvent) {
      disconnect(
          context,
          DisconnectReason.IDLE_TIMEOUT,
          "no complete frame for " + DurationFormat.format(limits.idleTimeout()));
    }
  }

  private void authorizePeer(ChannelHandlerContext context) {
    PeerIdentity peer;
    Instant certificateTime;
    try {
      SSLSession session = context.pipeline().get(SslHandler.class).engine().getSession();
      peer = PeerIdentity.ofRemote(session);
      certificateTime =
          CertificateIssuer.creationTime((X509Certificate) session.getPeerCertificates()[0]);
    } catch (SSLPeerUnverifiedException e) {
      disconnect(context, DisconnectReason.NO_CERTIFICATE, String.valueOf(e.getMessage()));
      return;
    } catch (CertificateParsingException e) {
      disconnect(context, DisconnectReason.NO_IDENTITY, String.valueOf(e.getMessage()));
      return;
    }
    DisconnectReason rejectionReason = admission.rejectionReason(peer);
    if (rejectionReason != null) {
      disconnect(context, rejectionReason, "`" + peer.uri() + "` may not connect here");
      return;
    }
    if (!hasRoomFor.test(peer)) {
      disconnect(
          context,
          DisconnectReason.TOO_MANY_CONNECTIONS,
          "the limit is %d connections, and %d for `%s`"
              .formatted(limits.maxAuthenticated(), limits.maxPerPeer(), peer.uri()));
      return;
    }
    connection =
        new NettyConnection(peer, certificateTime, listenAddress, context.channel(), limits);
    if (isIncoming) {
      connection.send(Frame.heartbeat());
      reportOpened(connection);
    } else {
      context
          .executor()
          .schedule(
              () -> disconnectIfNotAdmitted(context),
              limits.handshakeTimeout().toMillis(),
              TimeUnit.MILLISECONDS);
    }
  }

  private void disconnectIfNotAdmitted(ChannelHandlerContext context) {
    if (!isOpen) {
      disconnect(
          context,
          DisconnectReason.HANDSHAKE_TIMEOUT,
          "not admitted within " + limits.handshakeTimeout());
    }
  }

  private void reportOpened(NettyConnection openedConnection) {
    isOpen = true;
    connectionListener.opened(openedConnection);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, Frame frame) {
    NettyConnection sender = connection;
    if (sender == null || disconnection != null) {
      return;
    }
    if (!isOpen) {
      reportOpened(sender);
    }
    connectionListener.received(sender, frame);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    disconnect(context, ExceptionClassifier.reason(cause), ExceptionClassifier.detail(cause));
  }

  /** Closes the channel. Only the first reason is kept, because later ones are its consequences. */
  private void disconnect(ChannelHandlerContext context, DisconnectReason reason, String detail) {
    if (disconnection == null) {
      disconnection = toDisconnection(context, reason, detail);
      context.close();
    }
  }

  private Disconnection toDisconnection(
      ChannelHandlerContext context, DisconnectReason reason, String detail) {
    PeerIdentity peer = connection == null ? null : connection.peer();
    return new Disconnection(
        reason, SocketAddresses.format(context.channel().remoteAddress()), peer, detail);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (disconnection == null) {
      disconnection =
          toDisconnection(context, DisconnectReason.CLOSED_BY_REMOTE, "closed by the remote side");
    }
    if (isOpen && connection != null) {
      connectionListener.closed(connection, disconnection);
    } else {
      connectionListener.connectFailed(disconnection);
    }
  }
}
