package dev.drover.transport;

import dev.drover.transport.peer.PeerIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which links and nodes are up.
 *
 * <p>A link is up from its first message until it is closed or the timeout passes without a
 * message. A node is up until the timeout passes without a message on any link. So a node stays up
 * while a link reconnects.
 *
 * <p>Uses no clock and no thread; the instants passed in must not jump. Not safe for several
 * threads.
 */
public final class HeartbeatMonitor {
  /** Whether a message arrived within the timeout. */
  public enum State {
    UP,
    DOWN
  }

  /**
   * A link or node that went up or down.
   *
   * @param link null if the state of the node itself has changed
   */
  public record StateChange(PeerIdentity node, @Nullable String link, State state) {}

  private static final class MessageTimes {
    private final PeerIdentity node;
    private @Nullable Instant lastMessageAt;

    /** The first message after the latest gap. */
    private Instant steadySince = Instant.MIN;

    private boolean isReportedUp;

    private MessageTimes(PeerIdentity node) {
      this.node = node;
    }

    private void recordMessage(Instant now, Duration minGap) {
      if (lastMessageAt == null || !now.isBefore(lastMessageAt.plus(minGap))) {
        steadySince = now;
      }
      if (lastMessageAt == null || now.isAfter(lastMessageAt)) {
        lastMessageAt = now;
      }
    }
  }

  private final Duration timeout;

  /**
   * The time without messages that counts as a gap: half the timeout, but at least one and a half
   * intervals. An ordinary delay of a heartbeat is shorter.
   */
  private final Duration minGap;

  private final Map<String, MessageTimes> timesByLink = new LinkedHashMap<>();
  private final Map<PeerIdentity, MessageTimes> timesByNode = new LinkedHashMap<>();

  /**
   * Creates a monitor without links.
   *
   * @param interval time between two heartbeats
   * @param missedHeartbeats number of missing heartbeats after which a link is down; 1 or more
   */
  HeartbeatMonitor(Duration interval, int missedHeartbeats) {
    if (interval.isZero() || interval.isNegative() || missedHeartbeats < 1) {
      throw new IllegalArgumentException(
          "%d heartbeats of `%s`: expected 1 or more, and a positive interval"
              .formatted(missedHeartbeats, interval));
    }
    this.timeout = interval.multipliedBy(missedHeartbeats);
    this.minGap = interval.multipliedBy(Math.max(3, missedHeartbeats)).dividedBy(2);
  }

  /** Adds a link to a node. It is down until its first message. */
  void addLink(String link, PeerIdentity node) {
    timesByLink.put(link, new MessageTimes(node));
  }

  /** Records a message on a link, unless the link was removed. */
  void recordMessage(String link, Instant now) {
    MessageTimes times = timesByLink.get(link);
    if (times != null) {
      times.recordMessage(now, minGap);
      timesByNode.computeIfAbsent(times.node, MessageTimes::new).recordMessage(now, minGap);
    }
  }

  /** Removes a link that was closed, and returns its change to "down" if it was up. */
  List<StateChange> removeLink(String link) {
    MessageTimes times = timesByLink.remove(link);
    return times == null || !times.isReportedUp
        ? List.of()
        : List.of(new StateChange(times.node, link, State.DOWN));
  }

  /** Returns the state of a link, which is "down" if the link is unknown. */
  State linkState(String link, Instant now) {
    return state(timesByLink.get(link), now);
  }

  /**
   * Returns the time since the last message from a node on any link, or zero if the node is
   * unknown.
   */
  Duration timeSinceLastMessage(PeerIdentity node, Instant now) {
    MessageTimes times = timesByNode.get(node);
    return times == null || times.lastMessageAt == null
        ? Duration.ZERO
        : Duration.between(times.lastMessageAt, now);
  }

  /**
   * Returns how long messages from a node have arrived without a gap. The result is zero if the
   * node is unknown or has a gap now.
   */
  Duration timeWithoutGap(PeerIdentity node, Instant now) {
    MessageTimes times = timesByNode.get(node);
    return times == null
            || times.lastMessageAt == null
            || !now.isBefore(times.lastMessageAt.plus(minGap))
        ? Duration.ZERO
        : Duration.between(times.steadySince, now);
  }

  /** Returns what has changed since the last call: links first, then nodes. */
  List<StateChange> takeChanges(Instant now) {
    List<StateChange> changes = new ArrayList<>();
    timesByLink.forEach((link, times) -> addIfChanged(times, link, now, changes));
    timesByNode.forEach((node, times) -> addIfChanged(times, null, now, changes));
    // forgets nodes that may never return
    timesByNode.values().removeIf(times -> state(times, now) == State.DOWN);
    return changes;
  }

  /** Returns when the first node will be down, unless a message from it arrives before. */
  Optional<Instant> nextExpiry() {
    return timesByNode.values().stream()
        .flatMap(times -> Stream.ofNullable(times.lastMessageAt))
        .min(Instant::compareTo)
        .map(last -> last.plus(timeout));
  }

  private void addIfChanged(
      MessageTimes times, @Nullable String link, Instant now, List<StateChange> changes) {
    State state = state(times, now);
    if (times.isReportedUp != (state == State.UP)) {
      times.isReportedUp = !times.isReportedUp;
      changes.add(new StateChange(times.node, link, state));
    }
  }

  private State state(@Nullable MessageTimes times, Instant now) {
    return times != null
            && times.lastMessageAt != null
            && now.isBefore(times.lastMessageAt.plus(timeout))
        ? State.UP
        : State.DOWN;
  }
}
