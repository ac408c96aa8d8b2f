package dev.drover.daemon.messaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.FakeConnection;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.transport.Connection;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Shows that each link between two nodes has its own state. */
class LinkStatesTest {
  private static final Instant STARTED_AT = Instant.parse("2026-01-02T03:04:05Z");
  private static final Address A1 = new Address("10.0.0.1", 7800);
  private static final Address A2 = new Address("fd00::1", 7800);
  private static final Address B1 = new Address("10.0.0.2", 7800);
  private static final Address B2 = new Address("fd00::2", 7800);

  private final StringWriter log = new StringWriter();
  private Instant now = STARTED_AT;

  private LinkStates statesOn(String node) {
    Path noFile = Path.of("none");
    Address replication = new Address("10.0.0.1", 7801);
    SiteConfiguration site =
        new SiteConfiguration(
            "ring",
            node,
            PeerRole.MEMBER,
            noFile,
            List.of(
                new SiteConfiguration.Member("a", List.of(A1, A2), replication, false),
                new SiteConfiguration.Member("b", List.of(B1, B2), replication, false)),
            new SiteConfiguration.TlsFiles(noFile, noFile, noFile),
            SiteConfiguration.Heartbeat.DEFAULT,
            SiteConfiguration.ElectionTimeout.DEFAULT,
            SiteConfiguration.Timeouts.DEFAULT,
            SiteConfiguration.ResourceAgents.DEFAULT,
            List.of(),
            null,
            List.of("box"),
            null,
            SiteConfiguration.RecordingLimits.DEFAULT,
            null);
    return new LinkStates(() -> site, () -> now, new DaemonLogger(new PrintWriter(log, true)));
  }

  private static Connection connection(PeerRole role, String node, Address called, String id) {
    return new FakeConnection(
        new PeerIdentity("ring", role, node), NodeTransport.socketAddress(called), id, List.of());
  }

  private static LinkStates.Link up(Address address, Instant since) {
    return new LinkStates.Link(address, true, since);
  }

  private static LinkStates.Link down(Address address, Instant since) {
    return new LinkStates.Link(address, false, since);
  }

  @Test
  void linksHaveSeparateStates() {
    LinkStates states = statesOn("a");
    assertEquals(
        List.of(down(B1, STARTED_AT), down(B2, STARTED_AT)), states.linksTo("b"), "b is called");
    assertFalse(states.isAnyUp("b"));
    now = STARTED_AT.plusSeconds(1);
    states.heartbeatsChanged(connection(PeerRole.MEMBER, "b", B2, "1"), true);
    assertEquals(List.of(down(B1, STARTED_AT), up(B2, now)), states.linksTo("b"));
    assertTrue(states.isAnyUp("b"));
    now = STARTED_AT.plusSeconds(2);
    states.heartbeatsChanged(connection(PeerRole.MEMBER, "b", B1, "2"), true);
    now = STARTED_AT.plusSeconds(3);
    states.heartbeatsChanged(connection(PeerRole.MEMBER, "b", B2, "1"), false);
    assertEquals(List.of(up(B1, STARTED_AT.plusSeconds(2)), down(B2, now)), states.linksTo("b"));
    assertEquals(
        """
        the link with b at [fd00:0:0:0:0:0:0:2]:7800 is up
        the link with b at 10.0.0.2:7800 is up
        the link with b at [fd00:0:0:0:0:0:0:2]:7800 is down
        """,
        log.toString());
  }

  @Test
  void secondConnectionOverSameLinkChangesNothing() {
    LinkStates states = statesOn("b");
    now = STARTED_AT.plusSeconds(1);
    states.heartbeatsChanged(connection(PeerRole.MEMBER, "a", B1, "1"), true);
    now = STARTED_AT.plusSeconds(2);
    states.heartbeatsChanged(connection(PeerRole.MEMBER, "a", B1, "2"), true);
    states.heartbeatsChanged(connection(PeerRole.MEMBER, "a", B1, "1"), false);
    states.heartbeatsChanged(connection(PeerRole.MEMBER, "a", B1, "1"), false);
    assertEquals(
        List.of(up(A1, STARTED_AT.plusSeconds(1)), down(A2, STARTED_AT)),
        states.linksTo("a"),
        "a connects to b, and is shown with its own addresses");
    states.heartbeatsChanged(connection(PeerRole.WORKER, "box", B2, "3"), true);
    assertEquals(List.of(down(B1, STARTED_AT), up(B2, now)), states.linksTo("box"));
    assertEquals(2, log.toString().lines().count(), log::toString);
  }
}
