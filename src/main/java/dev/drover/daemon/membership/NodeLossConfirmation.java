package dev.drover.daemon.membership;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an unreachable node is really lost. It is lost if this member has reached a
 * majority all the time since. Otherwise this member may have been cut off or paused, and the node
 * may be well.
 *
 * <p>The given clock must not jump.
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

  /** A longer time between two ticks is a pause, in which no node could connect. */
  private static final Duration MAX_TICK_INTERVAL = Duration.ofSeconds(3);

  private final String self;
  private final Voters voters;
  private final Duration bootTimeout;
  private final InstantSource clock;

  /** When this member started, plus the time in which it was paused. */
  private Instant startedAt;

  private @Nullable Instant lastTick;
  private Instant resumedAt = Instant.MIN;

  /** The time of the last heartbeat of each unreachable node. */
  private final Map<String, Instant> unreachableSince = new HashMap<>();

  /** When each node was first reachable since this member started. */
  private final Map<String, Instant> firstReachable = new HashMap<>();

  /**
   * Creates an instance that knows no node yet.
   *
   * @param bootTimeout how long a node may take until its first heartbeat
   */
  public NodeLossConfirmation(
      String self, Voters voters, Duration bootTimeout, InstantSource clock) {
    this.self = self;
    this.voters = voters;
    this.bootTimeout = bootTimeout;
    this.clock = clock;
    this.startedAt = clock.instant();
  }

  /** Notes that this member is not paused. Must be called every second. */
  public void tick() {
    lastTick = nowAfterAnyPause();
  }

  private Instant nowAfterAnyPause() {
    Instant now = clock.instant();
    if (lastTick != null && now.isAfter(lastTick.plus(MAX_TICK_INTERVAL))) {
      startedAt = startedAt.plus(Duration.between(lastTick, now));
      resumedAt = now;
      lastTick = now;
    }
    return now;
  }

  /** Returns how long nodes may still need to connect again after a pause of this member. */
  public Duration timeToCatchUp() {
    Instant now = nowAfterAnyPause();
    Instant caughtUp = resumedAt.plus(LINK_SETUP_TIME);
    return now.isBefore(caughtUp) ? Duration.between(now, caughtUp) : Duration.ZERO;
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
    Instant now = nowAfterAnyPause();
    return firstReachable.containsKey(node)
        || Duration.between(startedAt, now).compareTo(bootTimeout) >= 0;
  }

  /** Returns whether an unreachable node is lost for the majority as well. */
  public boolean confirmsLossOf(String node) {
    if (!timeToCatchUp().isZero()) {
      return false;
    }
    Instant now = clock.instant();
    Duration unreachableTime =
        Duration.between(unreachableSince.getOrDefault(node, startedAt), now);
    Instant first = firstReachable.get(node);
    if (first == null) {
      return unreachableTime.compareTo(bootTimeout) >= 0 && hadMajorityFor(bootTimeout);
    }
    return !now.isBefore(first.plus(LINK_SETUP_TIME)) && hadMajorityFor(unreachableTime);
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
