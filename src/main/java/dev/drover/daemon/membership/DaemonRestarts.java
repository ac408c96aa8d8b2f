package dev.drover.daemon.membership;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Tracks which nodes are restarting their daemons. A restart begins when a daemon exits or
 * announces that. It ends when the new daemon has had the time to join, or as soon as the node is
 * lost or its machine does not answer. On the event loop only.
 */
public final class DaemonRestarts {
  private record Restart(Instant end, boolean hasReturned) {}

  private final InstantSource clock;
  private final Supplier<Duration> bootTimeout;
  private final Map<String, Restart> restarts = new HashMap<>();

  /** The last daemon of each node that has announced its exit. */
  private final Map<String, String> exitingDaemons = new HashMap<>();

  DaemonRestarts(InstantSource clock, Supplier<Duration> bootTimeout) {
    this.clock = clock;
    this.bootTimeout = bootTimeout;
  }

  /** Handles that a daemon is about to exit. It repeats that message, which gains it no time. */
  public void exitAnnounced(String node, String daemonId) {
    if (!daemonId.equals(exitingDaemons.put(node, daemonId))) {
      daemonMissing(node);
    }
  }

  /** Handles that the daemon of a node has exited or is starting, while its machine answers. */
  void daemonMissing(String node) {
    restarts.put(node, new Restart(clock.instant().plus(bootTimeout.get()), false));
  }

  /** Handles that heartbeats of a node arrive again. */
  void daemonReturned(String node) {
    Restart restart = restarts.get(node);
    if (restart != null && !restart.hasReturned() && isRestarting(node)) {
      restarts.put(node, new Restart(clock.instant().plus(bootTimeout.get()), true));
    }
  }

  /** Prolongs the restart of a node whose new daemon is reachable, while no leader is elected. */
  public void electionPending(String node) {
    if (isRestarting(node)) {
      restarts.put(node, new Restart(clock.instant().plus(bootTimeout.get()), true));
    }
  }

  /** Handles that a node is lost, or that its machine does not answer. */
  void restartFailed(String node) {
    restarts.remove(node);
  }

  public boolean isRestarting(String node) {
    Restart restart = restarts.get(node);
    return restart != null && clock.instant().isBefore(restart.end());
  }
}
