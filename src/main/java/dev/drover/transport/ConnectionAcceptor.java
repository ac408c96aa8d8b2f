package dev.drover.transport;

import dev.drover.transport.Connection.ConnectionListener;
import dev.drover.transport.ConnectionFactory.TlsContexts;
import dev.drover.transport.Disconnection.DisconnectReason;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Accepts connections at one address. A {@link ConnectionFactory} creates it. */
public final class ConnectionAcceptor implements AutoCloseable {
  private final TlsContexts tls;
  private final Supplier<ConnectionLimits> limits;
  private final Admission admission;
  private final ConnectionListener connectionListener;
  private final InetSocketAddress configuredAddress;
  private final ConnectionLimiter connectionLimiter;
  private final ChannelGroup acceptedChannels =
      new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
  private final Channel serverChannel;

  ConnectionAcceptor(
      EventLoopGroup threads,
      TlsContexts tls,
      Supplier<ConnectionLimits> limits,
      InetSocketAddress configuredAddress,
      @Nullable ServerSocketChannel reserved,
      Admission admission,
      ConnectionListener connectionListener)
      throws IOException {
    this.tls = tls;
    this.limits = limits;
    this.admission = admission;
    this.connectionListener = connectionListener;
    this.configuredAddress = configuredAddress;
    this.connectionLimiter = new ConnectionLimiter(limits);
    ChannelFactory<NioServerSocketChannel> channels =
        () ->
            reserved == null ? new NioServerSocketChannel() : new NioServerSocketChannel(reserved);
    ServerBootstrap bootstrap =
        new ServerBootstrap()
            .group(threads)
            .channelFactory(channels)
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    setUpChannel(channel);
                  }
                });
    var bound =
        (reserved == null ? bootstrap.bind(configuredAddress) : bootstrap.register())
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(
          "cannot listen at `" + SocketAddresses.format(configuredAddress) + "`", bound.cause());
    }
    this.serverChannel = bound.channel();
  }

  private void setUpChannel(Channel channel) {
    ConnectionLimiter.CountedConnection countedConnection =
        new ConnectionLimiter.CountedConnection(
            NettyConnection.remoteHost(channel),
            () -> ConnectionChannelHandler.closeToMakeRoom(channel));
    if (!connectionLimiter.tryAdd(countedConnection)) {
      channel.close();
      connectionListener.connectFailed(
          new Disconnection(
              DisconnectReason.TOO_MANY_CONNECTIONS,
              SocketAddresses.format(channel.remoteAddress()),
              null,
              limits.get().maxUnauthenticatedPerHost()
                  + " unauthenticated connections from this host: limit reached"));
      return;
    }
    channel.closeFuture().addListener(closed -> connectionLimiter.remove(countedConnection));
    acceptedChannels.add(channel);
    new ConnectionChannelHandler(
            true,
            configuredAddress,
            admission,
            peer -> connectionLimiter.tryAuthenticate(countedConnection, peer),
            limits.get(),
            connectionListener)
        .addTo(channel, tls.serverContext().newHandler(channel.alloc()));
  }

  /** Returns the address at which this acceptor listens, with the real port if 0 was configured. */
  public InetSocketAddress boundAddress() {
    return (InetSocketAddress) serverChannel.localAddress();
  }

  /** Closes all accepted connections, and waits until the port is free. */
  @Override
  public void close() {
    serverChannel.close().awaitUninterruptibly();
    acceptedChannels.forEach(ConnectionChannelHandler::close);
    acceptedChannels.close();
  }
}
