package dev.drover.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.transport.Connection.ConnectionListener;
import dev.drover.transport.ConnectionFactory.NetworkThreads;
import dev.drover.transport.Disconnection.DisconnectReason;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.tls.TlsCredentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectionFactoryTest {
  private static final ConnectionLimits LIMITS =
      new ConnectionLimits(1000, 2100, 10, 2, 3, 3, Duration.ofSeconds(20), Duration.ofSeconds(20));

  @TempDir private Path root;
  private final ScheduledExecutorService scheduler = Executors.newScheduledThreadPool(1);
  private final RecordingConnectionListener aliceListener = new RecordingConnectionListener();
  private final RecordingConnectionListener bobListener = new RecordingConnectionListener();
  private final NetworkThreads networkThreads = new NetworkThreads();
  private ConnectionFactory aliceFactory;
  private ConnectionFactory bobFactory;

  @BeforeEach
  void createFactories() throws Exception {
    TestCertificates certificates = new TestCertificates(Clock.systemUTC());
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
  }

  @AfterEach
  void close() {
    networkThreads.close();
    scheduler.shutdownNow();
  }

  @Test
  void dialerReconnectsUntilClosed() throws Exception {
    ConnectionAcceptor connectionAcceptor = listen(0, aliceListener);
    InetSocketAddress address = connectionAcceptor.boundAddress();
    Dialer dialer = dial(address, bobListener);
    RecordingConnectionListener.awaitNext(bobListener.opened);
    connectionAcceptor.close();
    assertEquals(
        DisconnectReason.CLOSED_BY_REMOTE,
        RecordingConnectionListener.awaitNext(bobListener.disconnections).reason());
    Disconnection refused = RecordingConnectionListener.awaitNext(bobListener.disconnections);
    assertEquals(DisconnectReason.UNREACHABLE, refused.reason());
    assertEquals(address.getHostString() + ":" + address.getPort(), refused.remoteAddress());
    assertTrue(refused.detail().endsWith("Connection refused"), refused::detail);
    try (ConnectionAcceptor reopenedAcceptor = listen(address.getPort(), aliceListener)) {
      Connection connection = RecordingConnectionListener.awaitNext(bobListener.opened);
      dialer.close();
      assertEquals(reopenedAcceptor.boundAddress(), address);
      awaitClosedLocally(bobListener);
      assertFalse(connection.send(Frame.heartbeat()));
    }
  }

  @Test
  void dialerFollowsTheNewAddressOfAHostName() throws Exception {
    InetAddress former = InetAddress.getByAddress("localhost", new byte[] {127, 0, 0, 9});
    try (ConnectionAcceptor acceptor = listen(0, aliceListener);
        Dialer dialer =
            dial(new InetSocketAddress(former, acceptor.boundAddress().getPort()), bobListener)) {
      assertEquals(
          "127.0.0.1", RecordingConnectionListener.awaitNext(bobListener.opened).remoteHost());
    }
  }

  @Test
  void sendFailsWhenQueueIsFull() throws Exception {
    try (ConnectionAcceptor connectionAcceptor = listen(0, aliceListener);
        Dialer dialer = dial(connectionAcceptor.boundAddress(), bobListener)) {
      Connection connection = RecordingConnectionListener.awaitNext(bobListener.opened);
      assertThrows(
          IllegalArgumentException.class, () -> connection.send(new Frame(1, new byte[1001])));
      assertFalse(sendUntilRejected(connection));
      connection.close();
      awaitClosedLocally(bobListener);
      assertFalse(connection.send(Frame.heartbeat()));
    }
  }

  @Test
  void limitsConnectionsPerPeer() throws Exception {
    try (ConnectionAcceptor connectionAcceptor = listen(0, aliceListener);
        Dialer first = dial(connectionAcceptor.boundAddress(), bobListener);
        Dialer second = dial(connectionAcceptor.boundAddress(), bobListener);
        Dialer third = dial(connectionAcceptor.boundAddress(), bobListener)) {
      assertEquals(
          DisconnectReason.TOO_MANY_CONNECTIONS,
          RecordingConnectionListener.awaitNext(aliceListener.disconnections).reason());
    }
  }

  @Test
  void pausedReadingKeepsFrames() throws Exception {
    Frame firstFrame = new Frame(1, new byte[1000]);
    RecordingConnectionListener pausingListener =
        new RecordingConnectionListener() {
          @Override
          public void received(Connection connection, Frame frame) {
            connection.setReadingEnabled(!frame.equals(firstFrame));
            super.received(connection, frame);
          }
        };
    Frame secondFrame = new Frame(2, new byte[1000]);
    Frame otherFrame = new Frame(3, new byte[1000]);
    try (ConnectionAcceptor connectionAcceptor = listen(0, pausingListener);
        Dialer first = dial(connectionAcceptor.boundAddress(), bobListener)) {
      Connection sender = RecordingConnectionListener.awaitNext(bobListener.opened);
      Connection receiver = RecordingConnectionListener.awaitNext(pausingListener.opened);
      assertTrue(sender.send(firstFrame));
      assertEquals(firstFrame, RecordingConnectionListener.awaitNext(pausingListener.received));
      assertTrue(sender.send(secondFrame));
      try (Dialer second = dial(connectionAcceptor.boundAddress(), bobListener)) {
        assertTrue(RecordingConnectionListener.awaitNext(bobListener.opened).send(otherFrame));
        assertEquals(otherFrame, RecordingConnectionListener.awaitNext(pausingListener.received));
        receiver.setReadingEnabled(true);
        assertEquals(secondFrame, RecordingConnectionListener.awaitNext(pausingListener.received));
      }
    }
  }

  @Test
  void idleUnauthenticatedConnectionsMakeRoomForPeer() throws Exception {
    List<Socket> idle = new ArrayList<>();
    try (ConnectionAcceptor connectionAcceptor = listen(0, aliceListener)) {
      for (int i = 0; i < LIMITS.maxUnauthenticatedPerHost() + 1; i++) {
        InetAddress otherHost = InetAddress.getByName("127.0.0.2");
        idle.add(
            new Socket(
                connectionAcceptor.boundAddress().getAddress(),
                connectionAcceptor.boundAddress().getPort(),
                otherHost,
                0));
      }
      Disconnection rejected = RecordingConnectionListener.awaitNext(aliceListener.disconnections);
      assertEquals(DisconnectReason.TOO_MANY_CONNECTIONS, rejected.reason());
      assertTrue(rejected.detail().startsWith("3 unauthenticated connections"), rejected.detail());
      try (Dialer authenticated = dial(connectionAcceptor.boundAddress(), bobListener)) {
        RecordingConnectionListener.awaitNext(bobListener.opened);
        Disconnection evicted = RecordingConnectionListener.awaitNext(aliceListener.disconnections);
        assertEquals(DisconnectReason.TOO_MANY_CONNECTIONS, evicted.reason());
        assertTrue(
            evicted.detail().contains("to make room for a newer connection"), evicted.detail());
      }
    } finally {
      for (Socket socket : idle) {
        socket.close();
      }
    }
  }

  @Test
  void heartbeatsReportNodeUpAndDown() throws Exception {
    BlockingQueue<HeartbeatMonitor.StateChange> changes = new LinkedBlockingQueue<>();
    try (HeartbeatService aliceHeartbeats = createHeartbeatService(changes, aliceListener);
        HeartbeatService bobHeartbeats =
            createHeartbeatService(new LinkedBlockingQueue<>(), bobListener);
        ConnectionAcceptor connectionAcceptor = listen(0, aliceHeartbeats)) {
      Dialer dialer = dial(connectionAcceptor.boundAddress(), bobHeartbeats);
      assertEquals(
          HeartbeatMonitor.State.UP, RecordingConnectionListener.awaitNext(changes).state());
      HeartbeatMonitor.StateChange nodeUp = RecordingConnectionListener.awaitNext(changes);
      assertEquals(
          new HeartbeatMonitor.StateChange(nodeUp.node(), null, HeartbeatMonitor.State.UP), nodeUp);
      dialer.close();
      assertEquals(
          HeartbeatMonitor.State.DOWN, RecordingConnectionListener.awaitNext(changes).state());
      HeartbeatMonitor.StateChange nodeDown = RecordingConnectionListener.awaitNext(changes);
      assertEquals(
          new HeartbeatMonitor.StateChange(
              TestCertificates.member("bob"), null, HeartbeatMonitor.State.DOWN),
          nodeDown);
    }
  }

  @Test
  void rejectsInvalidPemFiles() throws IOException {
    Path file = Files.writeString(root.resolve("x.pem"), "hello");
    assertThrows(
        IOException.class,
        () -> TlsCredentials.read(new SiteConfiguration.TlsFiles(file, file, file)));
  }

  private static void awaitClosedLocally(RecordingConnectionListener listener)
      throws InterruptedException {
    Disconnection disconnection;
    do {
      disconnection = RecordingConnectionListener.awaitNext(listener.disconnections);
    } while (disconnection.reason() != DisconnectReason.CLOSED_LOCALLY);
  }

  /** Sends faster than the connection can transmit, until its queue is full. */
  private static boolean sendUntilRejected(Connection connection) {
    boolean isSent = true;
    for (int i = 0; isSent && i < 1_000_000; i++) {
      isSent = connection.send(new Frame(1, new byte[1000]));
    }
    return isSent;
  }

  private HeartbeatService createHeartbeatService(
      BlockingQueue<HeartbeatMonitor.StateChange> changes, ConnectionListener connectionListener) {
    return new HeartbeatService(
        Duration.ofMillis(300),
        10,
        new MonotonicClock(),
        new Random(1),
        scheduler,
        changes::add,
        connectionListener);
  }

  private ConnectionAcceptor listen(int port, ConnectionListener connectionListener)
      throws IOException {
    return aliceFactory.listen(
        new InetSocketAddress(InetAddress.getByName("127.0.0.1"), port),
        TestCertificates.admitting(TestCertificates.CLUSTER, Set.of(PeerRole.MEMBER)),
        connectionListener);
  }

  private Dialer dial(InetSocketAddress address, ConnectionListener connectionListener) {
    return bobFactory.connect(
        address,
        TestCertificates.member("alice"),
        connectionListener,
        new Backoff(Duration.ofMillis(50), Duration.ofMillis(200), new Random(1)),
        scheduler);
  }
}
