package dev.drover.transport;

import dev.drover.transport.Connection.ConnectionListener;
import dev.drover.transport.ConnectionFactory.TlsContexts;
import dev.drover.transport.Disconnection.DisconnectReason;
import dev.drover.transport.peer.PeerIdentity;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one connection to one peer, and reconnects when it ends. A {@link ConnectionFactory}
 * creates it.
 */
public final class Dialer implements AutoCloseable {
  /**
   * The operating system repeats a connection request after 1 s, and then after ever longer pauses
   * (RFC 6298). A new attempt reaches a machine sooner after its link is back.
   */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

  private final InetSocketAddress address;
  private final HostLookup lookup;
  private final PeerIdentity expectedPeer;
  private final ConnectionListener connectionListener;
  private final Backoff backoff;
  private final ScheduledExecutorService scheduler;
  private final Bootstrap bootstrap;
  private @Nullable Channel channel;
  private boolean isClosed;

  Dialer(
      EventLoopGroup threads,
      TlsContexts tls,
      ConnectionLimits limits,
      InetSocketAddress address,
      PeerIdentity expectedPeer,
      ConnectionListener connectionListener,
      Backoff backoff,
      ScheduledExecutorService scheduler) {
    this.address = address;
    this.lookup =
        new HostLookup(
            address, () -> new InetSocketAddress(address.getHostString(), address.getPort()));
    this.expectedPeer = expectedPeer;
    this.connectionListener = connectionListener;
    this.backoff = backoff;
    this.scheduler = scheduler;
    this.bootstrap =
        new Bootstrap()
            .group(threads)
            .channel(NioSocketChannel.class)
            .option(
                ChannelOption.CONNECT_TIMEOUT_MILLIS,
                (int) Math.min(limits.handshakeTimeout().toMillis(), CONNECT_TIMEOUT.toMillis()))
            .handler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel newChannel) {
                    setUpChannel(newChannel, tls, limits);
                  }
                });
    connect();
  }

  private void setUpChannel(Channel opened, TlsContexts tls, ConnectionLimits limits) {
    Admission admission = Admission.forPeer(expectedPeer);
    ConnectionListener listener = new ReconnectingListener();
    SslHandler encryption =
        tls.clientContext().newHandler(opened.alloc(), address.getHostString(), address.getPort());
    new ConnectionChannelHandler(false, address, admission, peer -> true, limits, listener)
        .addTo(opened, encryption);
  }

  private synchronized void connect() {
    if (!isClosed) {
      ChannelFuture attempt = bootstrap.connect(lookup.getAndRefresh());
      channel = attempt.channel();
      attempt.addListener(result -> {
        if (!result.isSuccess()) {
          String detail =
              "`" + expectedPeer.uri() + "`: " + ExceptionClassifier.detail(result.cause());
          scheduleReconnect();
          connectionListener.connectFailed(
              new Disconnection(
                  DisconnectReason.UNREACHABLE, SocketAddresses.format(address), null, detail));
        }
      });
    }
  }

  private synchronized void scheduleReconnect() {
    if (!isClosed) {
      scheduler.schedule(this::connect, backoff.nextDelay().toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  /** Closes the connection, and does not reconnect. */
  @Override
  public synchronized void close() {
    isClosed = true;
    if (channel != null) {
      ConnectionChannelHandler.close(channel);
    }
  }

  /**
   * Schedules the next attempt before it forwards the end of a connection, because the other
   * listener may throw.
   */
  private final class ReconnectingListener implements ConnectionListener {
    @Override
    public void opened(Connection connection) {
      backoff.reset();
      connectionListener.opened(connection);
    }

    @Override
    public void received(Connection connection, Frame frame) {
      connectionListener.received(connection, frame);
    }

    @Override
    public void closed(Connection connection, Disconnection disconnection) {
      scheduleReconnect();
      connectionListener.closed(connection, disconnection);
    }

    @Override
    public void connectFailed(Disconnection disconnection) {
      scheduleReconnect();
      connectionListener.connectFailed(disconnection);
    }
  }
}
