package dev.drover.daemon.membership;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers when other nodes fell silent, because a timeline knows nothing about them from then on.
 * No decision reads this. Times are in milliseconds since 1970. On the event loop only.
 *
 * <p>Heartbeats count only once there is a leader, because nobody else records what a node reports.
 */
public final class NodeContacts {
  /** The leader records the return of a node within this time. */
  private static final Duration RETURN_TIME = Duration.ofMinutes(1);

  private final InstantSource clock;
  private final Supplier<Duration> heartbeatTimeout;
  private final Set<String> senders = new HashSet<>();
  private final Map<String, Long> countedSince = new HashMap<>();
  private final Map<String, Long> lastContacts = new HashMap<>();
  private boolean hasLeader;

  NodeContacts(InstantSource clock, Supplier<Duration> heartbeatTimeout) {
    this.clock = clock;
    this.heartbeatTimeout = heartbeatTimeout;
  }

  /** Handles that heartbeats of a node arrive, or do not arrive any more. */
  public void heartbeatsChanged(String node, boolean isUp) {
    if (isUp) {
      senders.add(node);
      countSenders();
    } else {
      senders.remove(node);
      if (countedSince.remove(node) != null) {
        lastContacts.put(node, beforeTimeout());
      }
    }
  }

  public void leaderChanged(boolean isKnown) {
    hasLeader = isKnown;
    countSenders();
  }

  private void countSenders() {
    if (hasLeader) {
      senders.forEach(node -> countedSince.putIfAbsent(node, clock.millis()));
    }
  }

  private long beforeTimeout() {
    return clock.millis() - heartbeatTimeout.get().toMillis();
  }

  public boolean isSilent(String node) {
    return !senders.contains(node);
  }

  /** Returns the last contact before a present or recent silence; null if it is unknown. */
  public @Nullable Long findLastContact(String node) {
    Long since = countedSince.get(node);
    if (since != null && clock.millis() - since > RETURN_TIME.toMillis()) {
      return beforeTimeout();
    }
    return lastContacts.get(node);
  }
}
