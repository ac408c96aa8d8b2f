package dev.drover.model.signer;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The clocks and blocks from which the end of a signer is worked out. Nodes are given by name.
 *
 * <p>Block times and ends count on the chain's clock, and never change. All other times count on
 * the leader's wall clock. They are converted whenever that clock jumps or another member leads, so
 * their distance from the present is the time that has elapsed on a monotonic clock.
 *
 * @param clocks the last measurement of each node; a node of release 0.7.0 has none
 * @param sightings some recent blocks of each node, which end with its latest report
 * @param behindSince since when each node lacks blocks that the signer's node has
 * @param latestEnd the latest end since a node has taken the signer over; null if there is none
 */
public record ChainTimes(
    Map<String, NodeClock> clocks,
    Map<String, List<BlockSighting>> sightings,
    Map<String, Long> behindSince,
    @Nullable SignerEnd latestEnd) {

  /** No clock or block is known. */
  public static final ChainTimes NONE = new ChainTimes(Map.of(), Map.of(), Map.of(), null);

  /** Sorts the nodes, so that equal records are stored alike. */
  public ChainTimes {
    clocks = Collections.unmodifiableMap(new TreeMap<>(clocks));
    sightings = Collections.unmodifiableMap(new TreeMap<>(sightings));
    behindSince = Collections.unmodifiableMap(new TreeMap<>(behindSince));
  }

  /**
   * Returns the end of a signer that is confirmed now: the latest of the leader's time, the time of
   * the signer's machine, and each known block time plus the time since it was first reported.
   */
  public SignerEnd endOn(String machine, ClockReadings readings) {
    long now = readings.now();
    Stream<SignerEnd> byClocks =
        Stream.of(
            new SignerEnd(now, readings.leader(), null),
            new SignerEnd(now + offsetOf(machine), machine, null));
    Stream<SignerEnd> byBlocks =
        sightings.entrySet().stream()
            .flatMap(node ->
                node.getValue().stream()
                    .map(block -> new SignerEnd(block.chainTimeAt(now), node.getKey(), block)));
    return Stream.concat(byClocks, byBlocks)
        .max(Comparator.comparingLong(SignerEnd::time))
        .orElseThrow();
  }

  /** Returns how far a node's clock is ahead of the leader's; 0 if it was never measured. */
  public long offsetOf(String node) {
    NodeClock clock = clocks.get(node);
    return clock == null ? 0 : clock.offsetMs();
  }

  /** Returns the node whose clock is furthest ahead. */
  public Optional<String> findFastestClock() {
    return clocks.keySet().stream().max(Comparator.comparingLong(this::offsetOf));
  }

  /**
   * Returns the chain's present time, as far as the blocks show that the leader's clock is slow.
   */
  public long presentAt(long now) {
    return allSightings()
        .filter(block -> !block.isFromFuture())
        .mapToLong(block -> block.chainTimeAt(now))
        .reduce(now, Math::max);
  }

  /** Returns the latest report of a node. */
  public Optional<BlockSighting> findLatest(String node) {
    return sightings.getOrDefault(node, List.of()).stream().reduce((earlier, later) -> later);
  }

  public Stream<BlockSighting> allSightings() {
    return sightings.values().stream().flatMap(List::stream);
  }

  /** Whether the readings have a clock that is new or has changed. */
  public boolean lacksClockOf(ClockReadings readings) {
    return readings.clocks().entrySet().stream()
        .anyMatch(each -> !hasClock(each.getKey(), each.getValue()));
  }

  /** Whether a measurement of a node's clock is known already. */
  public boolean hasClock(String node, NodeClock measured) {
    NodeClock known = clocks.get(node);
    return known != null && known.matches(measured);
  }

  /**
   * Returns how far the leader's clock is ahead of the one on which these times count.
   *
   * <p>That is exact if the leader's daemon was measured. After a restart, its wall clock must tell
   * how much time has passed, but that cannot be less than the daemon has seen pass.
   */
  public long shiftTo(ClockReadings readings) {
    String leader = readings.leader();
    NodeClock own = leader == null ? null : readings.clocks().get(leader);
    if (leader == null || own == null) {
      return 0;
    }
    NodeClock known = clocks.get(leader);
    if (known != null && known.daemonId().equals(own.daemonId())) {
      return known.matches(own) ? 0 : own.origin() - known.origin();
    }
    return allSightings()
        .mapToLong(block -> readings.now() - readings.quietMs() - block.seenAt())
        .reduce(offsetOf(leader), Math::min);
  }

  ChainTimes shiftedBy(long millis) {
    Map<String, NodeClock> newClocks = new TreeMap<>(clocks);
    newClocks.replaceAll((node, clock) -> clock.shiftedBy(millis));
    Map<String, List<BlockSighting>> newSightings = new TreeMap<>(sightings);
    newSightings.replaceAll(
        (node, blocks) -> blocks.stream().map(block -> block.shiftedBy(millis)).toList());
    Map<String, Long> newBehindSince = new TreeMap<>(behindSince);
    newBehindSince.replaceAll((node, since) -> since + millis);
    return new ChainTimes(newClocks, newSightings, newBehindSince, latestEnd);
  }

  public ChainTimes withClocks(Map<String, NodeClock> all) {
    return new ChainTimes(all, sightings, behindSince, latestEnd);
  }

  public ChainTimes withSightings(Map<String, List<BlockSighting>> all) {
    return new ChainTimes(clocks, all, behindSince, latestEnd);
  }

  public ChainTimes withBehindSince(Map<String, Long> all) {
    return new ChainTimes(clocks, sightings, all, latestEnd);
  }

  /** Returns a copy that remembers where an end comes from, unless a later one is known. */
  public ChainTimes withEnd(SignerEnd end) {
    return latestEnd != null && latestEnd.time() >= end.time()
        ? this
        : new ChainTimes(clocks, sightings, behindSince, end);
  }

  ChainTimes withoutEnd() {
    return new ChainTimes(clocks, sightings, behindSince, null);
  }
}
