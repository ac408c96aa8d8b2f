package dev.drover.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.transport.Connection.ConnectionListener;
import dev.drover.transport.ConnectionFactory.NetworkThreads;
import dev.drover.transport.Disconnection.DisconnectReason;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.pki.CertificateIssuer.Credential;
import dev.drover.transport.tls.TlsCredentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that invalid connections are rejected with their reason, and do not disturb a valid one.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InvalidConnectionTest {
  private static final ConnectionLimits LIMITS =
      new ConnectionLimits(
          1000, 100_000, 20, 3, 20, 20, Duration.ofSeconds(2), Duration.ofSeconds(3));

  private final ScheduledExecutorService scheduler = Executors.newScheduledThreadPool(2);
  private final RecordingConnectionListener serverListener =
      new RecordingConnectionListener() {
        @Override
        public void received(Connection connection, Frame frame) {
          connection.send(frame);
        }
      };
  private final RecordingConnectionListener validClientListener = new RecordingConnectionListener();
  private TestCertificates certificates;
  private final NetworkThreads networkThreads = new NetworkThreads();
  private ConnectionFactory aliceFactory;
  private ConnectionFactory bobFactory;
  private ConnectionAcceptor connectionAcceptor;
  private Connection validConnection;

  @BeforeAll
  void connectValidClient(@TempDir Path root) throws Exception {
    certificates = new TestCertificates(Clock.systemUTC());
    aliceFactory =
        new ConnectionFactory(
            TlsCredentials.read(certificates.write(root, TestCertificates.member("alice"))),
            LIMITS,
            networkThreads);
    bobFactory =
        new ConnectionFactory(
            TlsCredentials.read(certificates.write(root, TestCertificates.member("bob"))),
            LIMITS,
            networkThreads);
    connectionAcceptor =
        aliceFactory.listen(
            new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0),
            TestCertificates.admitting(TestCertificates.CLUSTER, Set.of(PeerRole.MEMBER)),
            serverListener);
    dial(bobFactory, "alice", validClientListener);
    validConnection = RecordingConnectionListener.awaitNext(validClientListener.opened);
    assertEquals(
        TestCertificates.member("bob"),
        RecordingConnectionListener.awaitNext(serverListener.opened).peer());
    scheduler.scheduleAtFixedRate(
        () -> validConnection.send(Frame.heartbeat()), 0, 200, TimeUnit.MILLISECONDS);
  }

  @AfterAll
  void close() {
    scheduler.shutdownNow();
    connectionAcceptor.close();
    networkThreads.close();
  }

  private enum InvalidInput {
    NO_CERTIFICATE(DisconnectReason.NO_CERTIFICATE),
    OTHER_AUTHORITY(DisconnectReason.UNTRUSTED),
    EXPIRED_CERTIFICATE(DisconnectReason.UNTRUSTED),
    OLD_TLS(DisconnectReason.TLS),
    OTHER_CLUSTER(DisconnectReason.OTHER_CLUSTER),
    OTHER_ROLE(DisconnectReason.NOT_ADMITTED),
    NO_IDENTITY(DisconnectReason.NO_IDENTITY),
    SECOND_IDENTITY(DisconnectReason.NO_IDENTITY),
    FRAME_TOO_LONG(DisconnectReason.BAD_LENGTH),
    FRAME_NEGATIVE(DisconnectReason.BAD_LENGTH),
    FRAME_TOO_SHORT(DisconnectReason.BAD_LENGTH),
    OTHER_VERSION(DisconnectReason.WRONG_VERSION),
    TRUNCATED(DisconnectReason.TRUNCATED),
    REPLAYED(DisconnectReason.OUT_OF_SEQUENCE),
    SKIPPED(DisconnectReason.OUT_OF_SEQUENCE),
    ENDLESS_HANDSHAKE(DisconnectReason.HANDSHAKE_TIMEOUT),
    SLOW_MESSAGE(DisconnectReason.IDLE_TIMEOUT),
    PLAIN_TEXT(DisconnectReason.PLAIN_TEXT);

    private final DisconnectReason reason;

    InvalidInput(DisconnectReason reason) {
      this.reason = reason;
    }
  }

  @ParameterizedTest
  @EnumSource(InvalidInput.class)
  void rejectsInvalidInputAndKeepsOtherConnection(InvalidInput input) throws Exception {
    try (AutoCloseable client = sendInvalidInput(input)) {
      assertEquals(
          input.reason,
          RecordingConnectionListener.awaitNext(serverListener.disconnections).reason());
    }
    assertValidConnectionWorks();
  }

  /** The JDK's clients prefer AES, which is slow in a daemon's JVM. */
  @Test
  void listenerPrefersChaCha20() throws Exception {
    try (RawTlsClient client = connectWithTls(bobCredential())) {
      assertEquals("TLS_CHACHA20_POLY1305_SHA256", client.negotiatedCipher());
    }
    assertEquals(
        DisconnectReason.CLOSED_BY_REMOTE,
        RecordingConnectionListener.awaitNext(serverListener.disconnections).reason());
    assertValidConnectionWorks();
  }

  @Test
  void reportsPortProbeAsClosedByRemote() throws Exception {
    new Socket(
            connectionAcceptor.boundAddress().getAddress(),
            connectionAcceptor.boundAddress().getPort())
        .close();
    assertEquals(
        DisconnectReason.CLOSED_BY_REMOTE,
        RecordingConnectionListener.awaitNext(serverListener.disconnections).reason());
    assertValidConnectionWorks();
  }

  @ParameterizedTest
  @EnumSource(names = {"MEMBER", "WORKER"})
  void dialerRejectsUnexpectedPeer(PeerRole role) throws Exception {
    RecordingConnectionListener dialerListener = new RecordingConnectionListener();
    PeerIdentity expected =
        new PeerIdentity(
            TestCertificates.CLUSTER, role, role == PeerRole.WORKER ? "alice" : "carol");
    try (Dialer dialer = dial(bobFactory, expected, dialerListener)) {
      Disconnection disconnection =
          RecordingConnectionListener.awaitNext(dialerListener.disconnections);
      assertEquals(DisconnectReason.UNEXPECTED_IDENTITY, disconnection.reason());
      assertTrue(
          disconnection.detail().contains("drover://shop/member/alice"), disconnection.detail());
      assertNull(dialerListener.opened.peek());
      assertEquals(
          DisconnectReason.CLOSED_BY_REMOTE,
          RecordingConnectionListener.awaitNext(serverListener.disconnections).reason());
    }
    assertValidConnectionWorks();
  }

  private void assertValidConnectionWorks() throws InterruptedException {
    Frame frame = new Frame(9, new byte[] {1, 2});
    assertTrue(validConnection.send(frame));
    assertEquals(frame, RecordingConnectionListener.awaitNext(validClientListener.received));
    assertNull(validClientListener.disconnections.peek());
  }

  private AutoCloseable sendInvalidInput(InvalidInput input) throws Exception {
    Instant now = Instant.now();
    return switch (input) {
      case NO_CERTIFICATE -> connectWithTls(null).send(new byte[1]);
      case OTHER_AUTHORITY ->
          connectWithTls(
                  new TestCertificates(Clock.systemUTC()).issue(TestCertificates.member("bob")))
              .send(new byte[1]);
      case EXPIRED_CERTIFICATE ->
          connectWithTls(
                  certificates.issueWithUris(
                      now.minus(Duration.ofDays(2)), "drover://shop/operator/bob"))
              .send(new byte[1]);
      case OLD_TLS ->
          new RawTlsClient(
                  connectionAcceptor.boundAddress(),
                  certificates.authority,
                  bobCredential(),
                  "TLSv1.2")
              .send(new byte[1]);
      case OTHER_CLUSTER ->
          connectWithTls(certificates.issueWithUris(now, "drover://bank/member/bob"))
              .send(new byte[1]);
      case OTHER_ROLE ->
          connectWithTls(
                  certificates.issue(
                      new PeerIdentity(TestCertificates.CLUSTER, PeerRole.OPERATOR, "bob")))
              .send(new byte[1]);
      case NO_IDENTITY ->
          connectWithTls(certificates.issueWithUris(now, "https://bob")).send(new byte[1]);
      case SECOND_IDENTITY ->
          connectWithTls(
                  certificates.issueWithUris(
                      now, "drover://shop/member/bob", "drover://shop/member/eve"))
              .send(new byte[1]);
      case FRAME_TOO_LONG ->
          connectWithTls(bobCredential())
              .send(RawTlsClient.encodeHeader(2000, FrameCodec.VERSION, 1, 0));
      case FRAME_NEGATIVE ->
          connectWithTls(bobCredential())
              .send(RawTlsClient.encodeHeader(-1, FrameCodec.VERSION, 1, 0));
      case FRAME_TOO_SHORT ->
          connectWithTls(bobCredential())
              .send(RawTlsClient.encodeHeader(3, FrameCodec.VERSION, 1, 0));
      case OTHER_VERSION ->
          connectWithTls(bobCredential()).send(RawTlsClient.encodeHeader(20, 2, 1, 0));
      case TRUNCATED -> {
        try (RawTlsClient client = connectWithTls(bobCredential())) {
          yield client
              .send(RawTlsClient.encodeValidFrame(1))
              .send(Arrays.copyOf(RawTlsClient.encodeValidFrame(2), 9));
        }
      }
      case REPLAYED ->
          connectWithTls(bobCredential())
              .send(RawTlsClient.encodeValidFrame(1))
              .send(RawTlsClient.encodeValidFrame(1));
      case SKIPPED ->
          connectWithTls(bobCredential())
              .send(RawTlsClient.encodeValidFrame(1))
              .send(RawTlsClient.encodeValidFrame(3));
      case ENDLESS_HANDSHAKE -> connectWithoutTls(new byte[] {22, 3, 1, 1});
      case SLOW_MESSAGE ->
          sendByteByByte(connectWithTls(bobCredential()).send(RawTlsClient.encodeValidFrame(1)));
      case PLAIN_TEXT ->
          connectWithoutTls("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    };
  }

  /** Sends the header of a long frame, and then one byte at a time. */
  private AutoCloseable sendByteByByte(RawTlsClient client) {
    client.send(RawTlsClient.encodeHeader(900, FrameCodec.VERSION, 2, 0));
    var schedule =
        scheduler.scheduleAtFixedRate(
            () -> client.send(new byte[1]), 0, 100, TimeUnit.MILLISECONDS);
    return () -> {
      schedule.cancel(false);
      client.close();
    };
  }

  private Credential bobCredential() throws Exception {
    return certificates.issue(TestCertificates.member("bob"));
  }

  private RawTlsClient connectWithTls(@Nullable Credential clientCredential) throws Exception {
    return new RawTlsClient(
        connectionAcceptor.boundAddress(), certificates.authority, clientCredential, "TLSv1.3");
  }

  private Socket connectWithoutTls(byte[] bytes) throws IOException {
    Socket socket =
        new Socket(
            connectionAcceptor.boundAddress().getAddress(),
            connectionAcceptor.boundAddress().getPort());
    socket.getOutputStream().write(bytes);
    return socket;
  }

  private Dialer dial(
      ConnectionFactory factory, String node, ConnectionListener connectionListener) {
    return dial(factory, TestCertificates.member(node), connectionListener);
  }

  private Dialer dial(
      ConnectionFactory factory, PeerIdentity expected, ConnectionListener connectionListener) {
    return factory.connect(
        connectionAcceptor.boundAddress(),
        expected,
        connectionListener,
        new Backoff(Duration.ofMinutes(1), Duration.ofMinutes(1), new Random(1)),
        scheduler);
  }
}
