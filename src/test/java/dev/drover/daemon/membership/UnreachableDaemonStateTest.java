package dev.drover.daemon.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.membership.FailureDetector.UnreachableDaemonState;
import dev.drover.daemon.membership.HostProbe.Result;
import dev.drover.transport.ReservedPorts;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.SiteConfiguration;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Shows how long an unreachable daemon has to return. */
class UnreachableDaemonStateTest {
  @AutoClose private final TcpHostProbe hostProbe = new TcpHostProbe();

  private static Duration returnTimeout(Result result, boolean hasEnded, boolean listens) {
    return UnreachableDaemonState.of(result, hasEnded, listens)
        .returnTimeout(SiteConfiguration.Timeouts.DEFAULT);
  }

  @Test
  void unreachableMachineHasNoTime() {
    assertEquals(Duration.ZERO, returnTimeout(Result.NO_ANSWER, true, true));
  }

  @Test
  void startingDaemonHasBootTimeout() {
    assertEquals(Duration.ofSeconds(5), returnTimeout(Result.REFUSED, true, true));
    assertEquals(Duration.ofSeconds(20), returnTimeout(Result.ACCEPTED, true, true));
  }

  @Test
  void hungDaemonHasStandstillTimeout() {
    assertEquals(Duration.ofSeconds(45), returnTimeout(Result.ACCEPTED, false, true));
  }

  @Test
  void acceptedConnectionIsNoWorkerDaemon() {
    assertEquals(Duration.ofSeconds(5), returnTimeout(Result.ACCEPTED, true, false));
  }

  @Test
  void startupListenerAcceptsConnections() throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    Address address = new Address("127.0.0.1", port);
    Duration time = Duration.ofSeconds(5);
    assertEquals(Result.REFUSED, hostProbe.probe(address, time).join());
    try (ReservedPorts connectionAcceptor = new ReservedPorts(List.of(address))) {
      assertEquals(Result.ACCEPTED, hostProbe.probe(address, time).join());
    }
    assertEquals(Result.REFUSED, hostProbe.probe(address, time).join());
  }

  @Test
  void onlyADaemonThatReplacesAHungOneHasItsOwnTime() {
    assertTrue(UnreachableDaemonState.ENDED.hasReplacedHungOne(UnreachableDaemonState.HUNG));
    assertTrue(UnreachableDaemonState.STARTING.hasReplacedHungOne(UnreachableDaemonState.HUNG));
    assertFalse(UnreachableDaemonState.UNREACHABLE.hasReplacedHungOne(UnreachableDaemonState.HUNG));
    assertFalse(UnreachableDaemonState.STARTING.hasReplacedHungOne(UnreachableDaemonState.ENDED));
    assertFalse(UnreachableDaemonState.ENDED.hasReplacedHungOne(null));
  }
}
