package dev.drover.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.transport.Backoff;
import dev.drover.transport.Connection;
import dev.drover.transport.Connection.ConnectionListener;
import dev.drover.transport.ConnectionAcceptor;
import dev.drover.transport.ConnectionFactory;
import dev.drover.transport.ConnectionFactory.NetworkThreads;
import dev.drover.transport.ConnectionLimits;
import dev.drover.transport.Dialer;
import dev.drover.transport.Disconnection;
import dev.drover.transport.Disconnection.DisconnectReason;
import dev.drover.transport.Frame;
import dev.drover.transport.TestCertificates;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.pki.CertificateIssuer;
import dev.drover.transport.pki.CertificateIssuer.Credential;
import dev.drover.transport.pki.PemFiles;
import dev.drover.transport.tls.TlsCredentials;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows that an operator's connection lasts as long as its command. */
class CommandClientConnectionsTest {
  private static final Duration IDLE_TIMEOUT = Duration.ofMillis(1500);

  /** Together these heartbeats take longer than the idle timeout. */
  private static final int HEARTBEATS = 40;

  private static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(50);

  @TempDir Path folder;

  @Test
  void waitingOperatorAnswersHeartbeats() throws Exception {
    CertificateIssuer issuer = new CertificateIssuer(Clock.systemUTC(), new SecureRandom());
    Credential authority = issuer.createAuthority("ring", Duration.ofDays(1));
    new PemFiles(folder).writeAuthority(authority.certificate());
    ConnectionLimits defaults = ConnectionLimits.defaults();
    ConnectionLimits brief =
        new ConnectionLimits(
            defaults.maxPayloadBytes(),
            defaults.maxQueuedBytes(),
            defaults.maxAuthenticated(),
            defaults.maxPerPeer(),
            defaults.maxUnauthenticated(),
            defaults.maxUnauthenticatedPerHost(),
            defaults.handshakeTimeout(),
            IDLE_TIMEOUT);
    PeerIdentity member = new PeerIdentity("ring", PeerRole.MEMBER, "a");
    TlsCredentials here = credentials(issuer, authority, member);
    TlsCredentials there =
        credentials(issuer, authority, new PeerIdentity("ring", PeerRole.OPERATOR, "ann"));
    ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
    HeartbeatSender heartbeatSender = new HeartbeatSender(timer);
    try (NetworkThreads networkThreads = new NetworkThreads();
        ConnectionAcceptor connectionAcceptor =
            new ConnectionFactory(here, brief, networkThreads)
                .listen(
                    new InetSocketAddress("127.0.0.1", 0),
                    TestCertificates.admitting("ring", Set.of(PeerRole.OPERATOR)),
                    heartbeatSender);
        Dialer dialer =
            new ConnectionFactory(there, defaults, networkThreads)
                .connect(
                    connectionAcceptor.boundAddress(),
                    member,
                    new CommandClientConnections(() -> "rejected"),
                    new Backoff(Duration.ofSeconds(30), Duration.ofSeconds(30), new Random(1)),
                    timer)) {
      assertTrue(
          heartbeatSender.answers.await(30, TimeUnit.SECONDS),
          () -> "ended: " + heartbeatSender.disconnection);
      assertEquals("", heartbeatSender.disconnection);
    } finally {
      timer.shutdownNow();
    }
  }

  @Test
  void waitsBeyondTheTimeoutUntilEachAddressHasFailed() throws Exception {
    CommandClientConnections connections = new CommandClientConnections(() -> "rejected");
    connections.connectFailed(
        new Disconnection(DisconnectReason.UNREACHABLE, "a", null, "refused"));
    FutureTask<Connection> waiting =
        new FutureTask<>(
            () -> connections.awaitConnection(2, Duration.ZERO, Duration.ofMinutes(10)));
    new Thread(waiting).start();
    assertThatThrownBy(() -> waiting.get(200, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);

    connections.connectFailed(new Disconnection(DisconnectReason.UNREACHABLE, "b", null, "reset"));

    assertThatThrownBy(() -> waiting.get(1, TimeUnit.MINUTES))
        .hasMessageContaining("no member responds: a: refused; b: reset");
  }

  @Test
  void givesUpOnAnAttemptThatNeverEnds() {
    assertThatThrownBy(() ->
            new CommandClientConnections(() -> "rejected")
                .awaitConnection(1, Duration.ZERO, Duration.ofMillis(10)))
        .hasMessageContaining("none is reachable");
  }

  @Test
  void connectionThatTheOperatorClosesIsNotBlamedOnTheMember() {
    PeerIdentity member = new PeerIdentity("ring", PeerRole.MEMBER, "a");
    Connection connection = new SilentConnection(member);
    CommandClientConnections connections = new CommandClientConnections(() -> "rejected");
    connections.opened(connection);
    CompletableFuture<CommandResponse> response = new CompletableFuture<>();
    connections.register(connection, response);

    connections.closed(
        connection,
        new Disconnection(DisconnectReason.CLOSED_LOCALLY, "a", member, "closed by this side"));

    assertThatThrownBy(() -> response.getNow(null)).hasRootCauseMessage("a did not respond");
  }

  private TlsCredentials credentials(
      CertificateIssuer issuer, Credential authority, PeerIdentity peer) throws Exception {
    new PemFiles(folder)
        .writeNode(
            peer.name(), issuer.issue(authority, peer, List.of("127.0.0.1"), Duration.ofHours(1)));
    return TlsCredentials.read(
        new SiteConfiguration.TlsFiles(
            folder.resolve("authority.pem"),
            folder.resolve(peer.name() + ".pem"),
            folder.resolve(peer.name() + ".key")));
  }

  /** A connection to a member that never answers. */
  private record SilentConnection(PeerIdentity peer) implements Connection {
    @Override
    public Instant certificateTime() {
      return Instant.EPOCH;
    }

    @Override
    public String remoteHost() {
      return "127.0.0.1";
    }

    @Override
    public InetSocketAddress listenAddress() {
      return new InetSocketAddress(remoteHost(), 0);
    }

    @Override
    public String id() {
      return peer.name();
    }

    @Override
    public boolean send(Frame frame) {
      return true;
    }

    @Override
    public void setReadingEnabled(boolean enabled) {
      /* Nothing arrives. */
    }

    @Override
    public void close() {
      /* The test reports the end itself. */
    }
  }

  /** A member that sends only heartbeats. */
  private static final class HeartbeatSender implements ConnectionListener {
    private final ScheduledExecutorService timer;
    private final CountDownLatch answers = new CountDownLatch(HEARTBEATS);
    private volatile String disconnection = "";

    private HeartbeatSender(ScheduledExecutorService timer) {
      this.timer = timer;
    }

    @Override
    public void opened(Connection connection) {
      timer.scheduleAtFixedRate(
          () -> connection.send(Frame.heartbeat()),
          0,
          HEARTBEAT_INTERVAL.toMillis(),
          TimeUnit.MILLISECONDS);
    }

    @Override
    public void received(Connection connection, Frame frame) {
      answers.countDown();
    }

    @Override
    public void closed(Connection connection, Disconnection why) {
      disconnection = why.toString();
      while (answers.getCount() > 0) {
        answers.countDown();
      }
    }

    @Override
    public void connectFailed(Disconnection why) {
      disconnection = why.toString();
    }
  }
}
