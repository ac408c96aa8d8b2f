package dev.drover.daemon.membership;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.FixedClockMachine;
import dev.drover.daemon.core.TestContexts;
import dev.drover.daemon.core.TestSites;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests when a node whose daemon kept restarting counts as recovered. */
class FaultyNodesTest {
  private static final PeerIdentity PEER = new PeerIdentity("ring", PeerRole.MEMBER, "b");

  private Instant now = Instant.EPOCH;
  private final FaultyNodes nodes =
      new FaultyNodes(
          TestContexts.of(
              TestSites.of("a"),
              null,
              new FixedClockMachine(() -> now),
              new DaemonLogger(new PrintWriter(new StringWriter()))),
          (peer, isReachable) -> {},
          peer -> {});

  private void exitAfter(int seconds) {
    runFor(seconds);
    nodes.disconnected(PEER, true);
    nodes.heartbeatsChanged(PEER, false);
    runFor(2);
  }

  private void runFor(int seconds) {
    for (int i = 0; i < seconds; i++) {
      now = now.plusSeconds(1);
      nodes.update(name -> false);
    }
  }

  private void start(String daemonId) {
    nodes.heartbeatsChanged(PEER, true);
    nodes.daemonSeen(PEER, daemonId, false);
  }

  @Test
  void exitBeforeALongAbsenceIsNoPartOfARestartLoop() {
    start("first");
    exitAfter(2);
    start("second");
    exitAfter(2);
    runFor(300);

    start("third");
    exitAfter(2);

    assertFalse(nodes.isFaulty(PEER));
  }

  @Test
  void daemonThatHangsHasNotExited() {
    start("first");
    exitAfter(2);
    start("second");
    exitAfter(2);
    start("third");

    nodes.disconnected(PEER, false);
    nodes.heartbeatsChanged(PEER, false);
    runFor(2);

    assertFalse(nodes.isFaulty(PEER));
  }

  @Test
  void daemonThatDoesNotNameItselfEndsTheRestartLoop() {
    for (int round = 0; round < 3; round++) {
      nodes.heartbeatsChanged(PEER, true);
      nodes.daemonSeen(PEER, "daemon" + round, false);
      exitAfter(2);
    }
    assertTrue(nodes.isFaulty(PEER));

    // This daemon never names itself.
    nodes.heartbeatsChanged(PEER, true);
    exitAfter(10);

    assertFalse(nodes.isFaulty(PEER));
  }
}
