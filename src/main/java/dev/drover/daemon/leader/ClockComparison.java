package dev.drover.daemon.leader;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.messaging.Messaging;
import dev.drover.model.signer.ClockReadings;
import dev.drover.model.signer.NodeClock;
import dev.drover.model.signer.SignerRecord;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.RememberedAttributes;
import dev.drover.protocol.Capability;
import dev.drover.protocol.ClockReading;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.MemberRequest;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures the clocks of the other nodes while this member leads a cluster with a signer. The
 * signer's record keeps the results for the next leader. On the event loop only.
 */
public final class ClockComparison {
  private static final long INTERVAL_MS = Duration.ofSeconds(2).toMillis();

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final Messaging messaging;
  private final Supplier<Set<String>> reachableNodes;
  private final Map<String, MeasuredClock> measured = new HashMap<>();
  private final Set<String> unanswered = new HashSet<>();
  private long nextRound = Long.MIN_VALUE;

  /** The attributes in the replicated state, and the monotonic time since which they are known. */
  private Map<String, RememberedAttributes> attributes = Map.of();

  private long attributesSince;

  public ClockComparison(
      NodeContext context,
      ReplicatedState replicatedState,
      Messaging messaging,
      Supplier<Set<String>> reachableNodes) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.messaging = messaging;
    this.reachableNodes = reachableNodes;
    this.attributesSince = context.monotonicClock().millis();
  }

  /** Forgets the measurements of an earlier term, because another leader may have newer ones. */
  void leadershipBegins() {
    measured.clear();
    nextRound = Long.MIN_VALUE;
  }

  /** Returns this member's clocks, and how those of the others relate to them. */
  ClockReadings read() {
    ClockReading own = context.daemonClock().read();
    Map<String, NodeClock> clocks = new HashMap<>();
    measured.forEach((node, clock) -> clocks.put(node, clock.relativeTo(own)));
    clocks.put(context.node(), new NodeClock(0, own.daemonId(), own.origin()));
    return new ClockReadings(
        own.wallTime(),
        context.node(),
        clocks,
        context.site().nodeList().names(),
        measureQuietTime(own.monotonicTime()));
  }

  private long measureQuietTime(long now) {
    Map<String, RememberedAttributes> present = replicatedMemory().attributes();
    if (!present.equals(attributes)) {
      attributes = present;
      attributesSince = now;
    }
    return now - attributesSince;
  }

  private ClusterMemory replicatedMemory() {
    return replicatedState.current().state().status().memory();
  }

  /**
   * Sends the requests that are due. Called about once a second.
   *
   * @param leader null unless this member leads
   */
  public void poll(@Nullable ActiveLeader leader) {
    if (replicatedMemory().signerRecords().isEmpty()) {
      measured.clear();
      return;
    }
    long now = context.monotonicClock().millis();
    measureQuietTime(now);
    if (leader == null || now < nextRound) {
      return;
    }
    nextRound = now + INTERVAL_MS;
    measured.keySet().retainAll(context.site().nodeList().names());
    reachableNodes.get().stream()
        .filter(node -> isDue(node, leader))
        .sorted()
        .forEach(node -> ask(node, leader));
    recordChanges(leader);
  }

  private boolean isDue(String node, ActiveLeader leader) {
    boolean isRelevant =
        context.site().member(node).isPresent()
            || recordsOf(leader).stream()
                .anyMatch(each -> each.mayHaveSigned(node) || each.blockTimes().containsKey(node));
    return isRelevant
        && !node.equals(context.node())
        && !unanswered.contains(node)
        && messaging.protocolVersions().isUnderstoodBy(node, Capability.CLOCK_READING);
  }

  private void ask(String node, ActiveLeader leader) {
    long sentAt = context.monotonicClock().millis();
    unanswered.add(node);
    messaging
        .pendingRequests()
        .send(
            node,
            new MemberRequest.ReadClock(node).sentFor(context.node()),
            response -> {
              unanswered.remove(node);
              JsonResponse.read(response, ClockReading.class)
                  .ifPresent(reading -> answerReceived(node, reading, sentAt, leader));
            });
  }

  private void answerReceived(String node, ClockReading reading, long sentAt, ActiveLeader leader) {
    ClockReading own = context.daemonClock().read();
    measured.put(node, MeasuredClock.of(reading, sentAt, own, measured.get(node)));
    recordChanges(leader);
  }

  private void recordChanges(ActiveLeader leader) {
    ClockReadings readings = read();
    if (recordsOf(leader).stream().anyMatch(each -> each.chainTimes().lacksClockOf(readings))) {
      leader.clocksChanged();
    }
  }

  private static Collection<SignerRecord> recordsOf(ActiveLeader leader) {
    return leader.state().status().memory().signerRecords().values();
  }
}
