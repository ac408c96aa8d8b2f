package dev.drover.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionLimiterTest {
  private static final ConnectionLimits LIMITS =
      new ConnectionLimits(1000, 1000, 2, 1, 3, 2, Duration.ofSeconds(1), Duration.ofSeconds(1));

  private ConnectionLimits limits = LIMITS;
  private final ConnectionLimiter connectionLimiter = new ConnectionLimiter(() -> limits);
  private final List<String> disconnected = new ArrayList<>();

  private ConnectionLimiter.CountedConnection createConnection(String remoteHost, String name) {
    return new ConnectionLimiter.CountedConnection(remoteHost, () -> disconnected.add(name));
  }

  @Test
  void evictsOldestConnectionOfBusiestHost() {
    ConnectionLimiter.CountedConnection first = createConnection("A", "first of A");
    assertTrue(connectionLimiter.tryAdd(first));
    assertTrue(connectionLimiter.tryAdd(createConnection("A", "second of A")));
    assertFalse(
        connectionLimiter.tryAdd(createConnection("A", "third of A")), "too many from one host");
    ConnectionLimiter.CountedConnection ofOtherHost = createConnection("B", "first of B");
    assertTrue(connectionLimiter.tryAdd(ofOtherHost));
    assertEquals(List.of(), disconnected);
    assertTrue(connectionLimiter.tryAdd(createConnection("C", "first of C")));
    assertEquals(List.of("first of A"), disconnected);
    assertFalse(
        connectionLimiter.tryAuthenticate(first, TestCertificates.member("a")),
        "it was disconnected");
    assertTrue(connectionLimiter.tryAuthenticate(ofOtherHost, TestCertificates.member("b")));
    assertTrue(connectionLimiter.tryAdd(createConnection("C", "second of C")));
    assertEquals(
        List.of("first of A"), disconnected, "authenticated connections do not count here");
  }

  @Test
  void limitsAuthenticatedConnectionsUntilTheyEnd() {
    List<ConnectionLimiter.CountedConnection> connections = new ArrayList<>();
    for (String name : List.of("a", "a", "b", "c")) {
      ConnectionLimiter.CountedConnection connection =
          createConnection(name + connections.size(), name);
      assertTrue(connectionLimiter.tryAdd(connection));
      boolean isAuthenticated =
          connectionLimiter.tryAuthenticate(connection, TestCertificates.member(name));
      assertEquals(connections.size() == 0 || connections.size() == 2, isAuthenticated, name);
      if (!isAuthenticated) {
        connectionLimiter.remove(connection);
      }
      connections.add(connection);
    }
    connectionLimiter.remove(connections.get(0));
    connectionLimiter.remove(connections.get(0));
    for (String name : List.of("c", "d")) {
      ConnectionLimiter.CountedConnection connection = createConnection(name, name);
      assertTrue(connectionLimiter.tryAdd(connection));
      assertEquals(
          name.equals("c"),
          connectionLimiter.tryAuthenticate(connection, TestCertificates.member(name)),
          name);
    }
  }

  @Test
  void makesRoomForAnAddedWorkerNode() {
    assertThat(List.of(connect("a"), connect("b"), connect("c")))
        .containsExactly(true, true, false);
    limits = LIMITS.withWorkerNodes(1);
    assertThat(connect("c")).isTrue();
  }

  private boolean connect(String worker) {
    ConnectionLimiter.CountedConnection connection = createConnection(worker, worker);
    return connectionLimiter.tryAdd(connection)
        && connectionLimiter.tryAuthenticate(
            connection, new PeerIdentity("shop", PeerRole.WORKER, worker));
  }
}
