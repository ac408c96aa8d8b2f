package dev.drover.transport;

import dev.drover.transport.Connection.ConnectionListener;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.tls.NettyProviders;
import dev.drover.transport.tls.TlsCredentials;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.BouncyCastleUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/** Creates acceptors and dialers that share a certificate, limits and threads. */
public final class ConnectionFactory implements Connector {

  static {
    NettyProviders.useOnlyJdk(BouncyCastleUtil.class);
  }

  private final TlsContexts tls;
  private final Supplier<ConnectionLimits> limits;
  private final NetworkThreads networkThreads;
  private final ReservedPorts reservedPorts;

  /**
   * Creates a factory without connections.
   *
   * @param credentials can be reloaded later; new connections then use the new certificate
   * @param networkThreads serve the connections, and close them when they are closed themselves
   * @throws IOException if TLS does not support this kind of key
   */
  public ConnectionFactory(
      TlsCredentials credentials, ConnectionLimits limits, NetworkThreads networkThreads)
      throws IOException {
    this(credentials, () -> limits, networkThreads, new ReservedPorts(List.of()));
  }

  /** Creates a factory whose acceptors take over reserved ports, and whose limits can change. */
  public ConnectionFactory(
      TlsCredentials credentials,
      Supplier<ConnectionLimits> limits,
      NetworkThreads networkThreads,
      ReservedPorts reservedPorts)
      throws IOException {
    this.reservedPorts = reservedPorts;
    this.tls = new TlsContexts(credentials);
    this.limits = limits;
    this.networkThreads = networkThreads;
  }

  /**
   * Accepts connections.
   *
   * @param address port 0 chooses a free port
   * @throws IOException if the address is not available
   */
  @Override
  public ConnectionAcceptor listen(
      InetSocketAddress address, Admission admission, ConnectionListener connectionListener)
      throws IOException {
    return new ConnectionAcceptor(
        networkThreads.eventLoopGroup(),
        tls,
        limits,
        address,
        reservedPorts.take(address),
        admission,
        connectionListener);
  }

  @Override
  public Dialer connect(
      InetSocketAddress address,
      PeerIdentity expectedPeer,
      ConnectionListener connectionListener,
      Backoff backoff,
      ScheduledExecutorService scheduler) {
    return new Dialer(
        networkThreads.eventLoopGroup(),
        tls,
        limits.get(),
        address,
        expectedPeer,
        connectionListener,
        backoff,
        scheduler);
  }

  /**
   * Provides TLS contexts, and creates new ones when the credentials were reloaded. A context
   * remembers sessions, and a resumed session would use the old certificate.
   */
  static final class TlsContexts {
    private static final String TLS_VERSION = "TLSv1.3";

    private record ContextPair(Object credentialsVersion, SslContext server, SslContext client) {}

    private final TlsCredentials credentials;
    private ContextPair contexts;

    TlsContexts(TlsCredentials credentials) throws SSLException {
      this.credentials = credentials;
      this.contexts = createContexts();
    }

    private ContextPair createContexts() throws SSLException {
      Object version = credentials.version();
      SslContext server =
          build(
              SslContextBuilder.forServer(credentials.keyManager()).clientAuth(ClientAuth.REQUIRE));
      SslContext client =
          build(
              SslContextBuilder.forClient()
                  .keyManager(credentials.keyManager())
                  .endpointIdentificationAlgorithm("HTTPS"));
      return new ContextPair(version, server, client);
    }

    private SslContext build(SslContextBuilder context) throws SSLException {
      return context
          .sslProvider(SslProvider.JDK)
          .protocols(TLS_VERSION)
          .ciphers(TlsCredentials.CIPHERS)
          .trustManager(credentials.trustManager())
          .build();
    }

    private synchronized ContextPair upToDateContexts() {
      if (contexts.credentialsVersion != credentials.version()) {
        try {
          contexts = createContexts();
        } catch (SSLException e) {
          throw new IllegalStateException("TLS contexts can no longer be created", e);
        }
      }
      return contexts;
    }

    SslContext serverContext() {
      return upToDateContexts().server;
    }

    SslContext clientContext() {
      return upToDateContexts().client;
    }
  }

  /** The two Netty threads that serve connections. All connections of a process can share them. */
  public static final class NetworkThreads implements AutoCloseable {
    private static final int THREADS = 2;

    private final EventLoopGroup eventLoopGroup =
        new MultiThreadIoEventLoopGroup(
            THREADS, new DefaultThreadFactory("drover-net", true), NioIoHandler.newFactory());

    EventLoopGroup eventLoopGroup() {
      return eventLoopGroup;
    }

    /** Closes every connection, and waits up to 5 s for that. */
    @Override
    public void close() {
      eventLoopGroup
          .shutdownGracefully(0, 2, TimeUnit.SECONDS)
          .awaitUninterruptibly(5, TimeUnit.SECONDS);
    }
  }
}
