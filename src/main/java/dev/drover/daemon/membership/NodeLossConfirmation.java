package dev.drover.daemon.membership;

import dev.drover.daemon.core.PauseDetector;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Decides whether an unreachable node is really lost. It is lost if this member has reached a
 * majority all the time since. Otherwise this member may have been cut off or paused, and the node
 * may be well.
 *
 * <p>Pauses of this member do not count as time in which a node could have connected.
 */
public final class NodeLossConfirmation {
  /** Port: the current voters. */
  interface Voters {
    Collection<String> names();

    /** Returns whether the given voters are a majority. */
    boolean isMajority(Set<String> names);

    /** Returns how long a voter has been reachable without a gap; zero if it is unreachable. */
    Duration reachableTime(String voter);
  }

  /** The time after its first link in which a node has tried all its other links, too. */
  private static final Duration LINK_SETUP_TIME = Duration.ofSeconds(3);

  private final String self;
  private final Voters voters;
  private final Supplier<Duration> bootTimeout;
  private final InstantSource clock;
  private final PauseDetector pauses;

  /** The running time at which this member started. */
  private final Instant startedAt;

  /** The time of the last heartbeat of each unreachable node. */
  private final Map<String, Instant> unreachableSince = new HashMap<>();

  /** When each node was first reachable since this member started. */
  private final Map<String, Instant> firstReachable = new HashMap<>();

  /**
   * Creates an instance that knows no node yet.
   *
   * @param bootTimeout how long a node may take until its first heartbeat
   * @param clock a clock that never jumps
   */
  public NodeLossConfirmation(
      String self,
      Voters voters,
      Supplier<Duration> bootTimeout,
      InstantSource clock,
      PauseDetector pauses) {
    this.self = self;
    this.voters = voters;
    this.bootTimeout = bootTimeout;
    this.clock = clock;
    this.pauses = pauses;
    this.startedAt = pauses.runningTime();
  }

  /** Returns how long a node may take until its first heartbeat. */
  public Duration bootTimeout() {
    return bootTimeout.get();
  }

  /** Handles that heartbeats of a node arrive. */
  public void nodeReachable(String node) {
    firstReachable.putIfAbsent(node, clock.instant());
    unreachableSince.remove(node);
  }

  /** Handles that heartbeats of a node have been missing for the given time. */
  public void nodeUnreachable(String node, Duration unreachableTime) {
    unreachableSince.putIfAbsent(node, clock.instant().minus(unreachableTime));
  }

  /** Returns whether a node was reachable at any time since this member started. */
  public boolean wasEverReachable(String node) {
    return firstReachable.containsKey(node);
  }

  /**
   * Returns whether a node was reachable before, or had enough time to connect for the first time.
   */
  public boolean hadTimeToConnect(String node) {
    return firstReachable.containsKey(node)
        || Duration.between(startedAt, pauses.runningTime()).compareTo(bootTimeout.get()) >= 0;
  }

  /** Returns whether an unreachable node is lost for the majority as well. */
  public boolean confirmsLossOf(String node) {
    if (!pauses.timeToCatchUp().isZero()) {
      return false;
    }
    Instant first = firstReachable.get(node);
    if (first == null) {
      return hadTimeToConnect(node) && hadMajorityFor(bootTimeout.get());
    }
    Instant now = clock.instant();
    return !now.isBefore(first.plus(LINK_SETUP_TIME))
        && hadMajorityFor(Duration.between(unreachableSince.getOrDefault(node, first), now));
  }

  /** Returns whether this member has reached a majority for the given time without a gap. */
  private boolean hadMajorityFor(Duration time) {
    Set<String> reachable = new HashSet<>();
    reachable.add(self);
    for (String voter : voters.names()) {
      if (!voter.equals(self) && voters.reachableTime(voter).compareTo(time) >= 0) {
        reachable.add(voter);
      }
    }
    return voters.isMajority(reachable);
  }
}
