package dev.drover.daemon.membership;

import dev.drover.transport.peer.SiteConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Tracks which nodes are restarting their daemons. A restart begins when a daemon exits or
 * announces that. It ends when the new daemon has had the time to join, or as soon as the node is
 * lost or its machine does not answer. On the event loop only.
 */
public final class DaemonRestarts {
  private record Restart(Instant end, boolean hasReturned) {}

  private enum Exit {
    RESTART,
    SHUTDOWN
  }

  /**
   * A machine that falls silent so soon after a sign of a restart may have a daemon without
   * contact.
   */
  private static final Duration CONTACT_TIME = Duration.ofSeconds(4);

  private final InstantSource clock;
  private final Supplier<Duration> bootTimeout;
  private final Map<String, Restart> restarts = new HashMap<>();

  /** The last daemon of each node that has announced its exit. */
  private final Map<String, String> exitingDaemons = new HashMap<>();

  /** When each node was last seen amid a restart. */
  private final Map<String, Instant> lastSigns = new HashMap<>();

  /** What the latest daemon of each node has announced. */
  private final Map<String, Exit> announcedExits = new HashMap<>();

  private final Map<String, Instant> unseenStarts = new HashMap<>();

  DaemonRestarts(InstantSource clock, Supplier<Duration> bootTimeout) {
    this.clock = clock;
    this.bootTimeout = bootTimeout;
  }

  /** Handles that a daemon is about to exit. It repeats that message, which gains it no time. */
  public void exitAnnounced(String node, String daemonId, boolean isShutdown) {
    if (!daemonId.equals(exitingDaemons.put(node, daemonId))) {
      daemonMissing(node);
    }
    announcedExits.put(node, isShutdown ? Exit.SHUTDOWN : Exit.RESTART);
    noteSign(node);
  }

  /** Notes that a node is amid a restart now. */
  void noteSign(String node) {
    lastSigns.put(node, clock.instant());
    unseenStarts.remove(node);
  }

  /** Handles that the daemon of a node has exited or is starting, while its machine answers. */
  void daemonMissing(String node) {
    noteSign(node);
    restarts.put(node, new Restart(clock.instant().plus(bootTimeout.get()), false));
  }

  /** Handles that heartbeats of a node arrive again. */
  void daemonReturned(String node) {
    announcedExits.remove(node);
    unseenStarts.remove(node);
    Restart restart = restarts.get(node);
    if (restart != null && !restart.hasReturned() && isRestarting(node)) {
      noteSign(node);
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

  /** Handles that a machine does not answer. Its restart may continue behind a split. */
  void machineSilent(String node, SiteConfiguration site) {
    Instant now = clock.instant();
    Instant lastSign = lastSigns.remove(node);
    Exit announced = announcedExits.get(node);
    if (lastSign != null
        && announced != Exit.SHUTDOWN
        && now.isBefore(lastSign.plus(site.heartbeat().timeout()).plus(CONTACT_TIME))) {
      Duration timeToStart =
          announced == Exit.RESTART ? site.timeouts().unresponsive() : site.timeouts().restart();
      unseenStarts.put(node, now.plus(timeToStart));
    }
  }

  /** Returns by when a node starts its new daemon; empty unless it fell silent amid a restart. */
  public Optional<Instant> latestUnseenStart(String node) {
    return Optional.ofNullable(unseenStarts.get(node));
  }

  /** Returns whether the latest daemon of a node has said that no other one follows it. */
  public boolean hasAnnouncedShutdown(String node) {
    return announcedExits.get(node) == Exit.SHUTDOWN;
  }

  public boolean isRestarting(String node) {
    Restart restart = restarts.get(node);
    return restart != null && clock.instant().isBefore(restart.end());
  }
}
