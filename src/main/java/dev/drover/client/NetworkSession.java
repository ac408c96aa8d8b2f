package dev.drover.client;

import dev.drover.format.Await;
import dev.drover.format.DaemonThreads;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.MessageCodec;
import dev.drover.transport.Backoff;
import dev.drover.transport.Connection;
import dev.drover.transport.ConnectionFactory;
import dev.drover.transport.ConnectionFactory.NetworkThreads;
import dev.drover.transport.ConnectionLimits;
import dev.drover.transport.Dialer;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.tls.CertificatePeriod;
import dev.drover.transport.tls.TlsCredentials;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeoutException;

/** Sends commands over TLS connections to all members, which stay open. Thread-safe. */
final class NetworkSession implements ClusterAccess.Channel {
  private static final Duration FIRST_RETRY = Duration.ofMillis(200);

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** Exceeds the timeout of a handshake, which a new process on a busy machine may nearly need. */
  private static final Duration FIRST_ATTEMPT_TIMEOUT = Duration.ofSeconds(15);

  private final SiteConfiguration site;
  private final CommandClientConnections connections;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("calling"));
  private final List<Dialer> dialers = new ArrayList<>();
  private final NetworkThreads networkThreads = new NetworkThreads();

  NetworkSession(SiteConfiguration site) throws IOException {
    this.site = site;
    ConnectionFactory connectionFactory;
    try {
      TlsCredentials credentials = TlsCredentials.read(site.tls());
      credentials.follow(site::nodeList);
      CertificatePeriod period = CertificatePeriod.of(credentials.certificate());
      connections =
          new CommandClientConnections(
              () -> OperatorCertificate.explainRejection(site, period, Instant.now()));
      connectionFactory =
          new ConnectionFactory(credentials, ConnectionLimits.defaults(), networkThreads);
    } catch (IOException e) {
      timer.shutdownNow();
      networkThreads.close();
      throw e;
    }
    for (SiteConfiguration.Member member : site.members()) {
      if (member.isWitness()) {
        continue;
      }
      for (Address address : member.addresses()) {
        dialers.add(
            connectionFactory.connect(
                new InetSocketAddress(address.host(), address.port()),
                site.identityOf(member),
                connections,
                new Backoff(FIRST_RETRY, FIRST_RETRY.multipliedBy(5), new Random()),
                timer));
      }
    }
  }

  @Override
  public ClusterMessage.CommandResponse send(
      String verb, Map<String, String> arguments, Duration timeout) throws IOException {
    Connection connection =
        connections.awaitConnection(dialers.size(), CONNECT_TIMEOUT, FIRST_ATTEMPT_TIMEOUT);
    CompletableFuture<ClusterMessage.CommandResponse> response = new CompletableFuture<>();
    long number = connections.register(connection, response);
    try {
      var request = new ClusterMessage.CommandRequest(number, site.node(), verb, arguments);
      if (!connection.send(MessageCodec.toFrame(request))) {
        throw new IOException(connection.peer().name() + " is not accepting commands");
      }
      return Await.response(response, timeout);
    } catch (TimeoutException e) {
      throw new IOException(connection.peer().name() + " did not respond", e);
    } finally {
      connections.forget(number);
    }
  }

  @Override
  public void close() {
    dialers.forEach(Dialer::close);
    timer.shutdownNow();
    networkThreads.close();
  }
}
