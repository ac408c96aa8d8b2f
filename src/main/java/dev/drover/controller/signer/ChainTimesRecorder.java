package dev.drover.controller.signer;

import dev.drover.model.fact.ValueParser;
import dev.drover.model.signer.BlockSighting;
import dev.drover.model.signer.ChainTimes;
import dev.drover.model.signer.ClockReadings;
import dev.drover.model.signer.NodeClock;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.signer.SignerRecord;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.RememberedAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Keeps the {@link ChainTimes} of one signer up to date. */
final class ChainTimesRecorder {
  /**
   * For so long, a block stays known after its node has reported another one. A node that begins to
   * lag thus cannot hide what time it is, and one wrong block does not count forever.
   */
  private static final long RETENTION_MS = Duration.ofMinutes(10).toMillis();

  /** Limits the sightings of a node, of which only the best in each such period is kept. */
  private static final long SPACING_MS = RETENTION_MS / 2;

  /** No chain has a later block. It keeps sums of times from overflowing. */
  private static final long MAX_BLOCK_TIME = Long.MAX_VALUE / 4;

  private final SignerConfig signer;
  private final ClusterState state;
  private final ClockReadings readings;

  ChainTimesRecorder(SignerConfig signer, ClusterState state, ClockReadings readings) {
    this.signer = signer;
    this.state = state;
    this.readings = readings;
  }

  /** Returns a record with the present clocks and blocks, on the leader's present clock. */
  SignerRecord update(SignerRecord before) {
    ChainTimes known = before.times();
    SignerRecord record =
        known == null
            ? before.withTimes(readRememberedBlocks())
            : before.shiftedBy(known.shiftTo(readings));
    record = record.withTimes(record.chainTimes().withClocks(mergeClocks(record)));
    for (NodeState node : state.status().nodes()) {
      String text = node.attributes().get(signer.attribute());
      if (text != null) {
        record = withReport(record, node.name(), parse(text));
      }
    }
    return record;
  }

  /**
   * Release 0.7.0 keeps only the last value of each node, with its time by the clock of whichever
   * member led then.
   */
  private ChainTimes readRememberedBlocks() {
    Map<String, List<BlockSighting>> sightings = new TreeMap<>();
    long latest = readings.now() - readings.quietMs();
    for (var node : state.status().memory().attributes().entrySet()) {
      RememberedAttributes.Value value = node.getValue().values().get(signer.attribute());
      if (value != null) {
        long block = parse(value.text());
        boolean isFromFuture = block > value.changedAt() + signer.marginMs();
        long seenAt = Math.min(value.changedAt(), latest);
        sightings.put(node.getKey(), List.of(new BlockSighting(block, seenAt, isFromFuture)));
      }
    }
    return ChainTimes.NONE.withSightings(sightings);
  }

  private Map<String, NodeClock> mergeClocks(SignerRecord record) {
    ChainTimes times = record.chainTimes();
    Map<String, NodeClock> clocks = new TreeMap<>(times.clocks());
    if (readings.leader() != null) {
      clocks
          .keySet()
          .removeIf(node -> !readings.nodes().contains(node) && !record.mayHaveSigned(node));
    }
    readings.clocks().entrySet().stream()
        .filter(measured -> !times.hasClock(measured.getKey(), measured.getValue()))
        .forEach(measured -> clocks.put(measured.getKey(), measured.getValue()));
    return clocks;
  }

  private SignerRecord withReport(SignerRecord record, String node, long blockTime) {
    ChainTimes times = record.chainTimes();
    if (times.findLatest(node).filter(last -> last.blockTime() == blockTime).isPresent()) {
      return record;
    }
    boolean isFromFuture = blockTime > latestClock(record) + signer.marginMs();
    Map<String, List<BlockSighting>> all = new TreeMap<>(times.sightings());
    all.put(
        node,
        append(
            all.getOrDefault(node, List.of()),
            new BlockSighting(blockTime, readings.now(), isFromFuture)));
    // A node that may still sign, but no longer reports, may have had the only current blocks.
    all.replaceAll((name, blocks) ->
        name.equals(node) || !record.presences().containsKey(name)
            ? withoutExpired(name, blocks)
            : blocks);
    all.values().removeIf(List::isEmpty);
    return record.withTimes(times.withSightings(all));
  }

  /** A block may be ahead of the leader's clock as far as a clock that also sets the end is. */
  private long latestClock(SignerRecord record) {
    ChainTimes times = record.chainTimes();
    return readings.now()
        + times.clocks().keySet().stream()
            .filter(record::mayHaveSigned)
            .mapToLong(times::offsetOf)
            .reduce(0, Math::max);
  }

  private static List<BlockSighting> append(List<BlockSighting> earlier, BlockSighting latest) {
    List<BlockSighting> kept = new ArrayList<>();
    for (BlockSighting block : earlier) {
      boolean isSpaced =
          kept.isEmpty() || block.seenAt() >= kept.get(kept.size() - 1).seenAt() + SPACING_MS;
      if (isSpaced && block.lead() > latest.lead()) {
        kept.add(block);
      }
    }
    kept.add(latest);
    return kept;
  }

  private List<BlockSighting> withoutExpired(String node, List<BlockSighting> blocks) {
    BlockSighting latest = blocks.get(blocks.size() - 1);
    boolean isReported =
        state.status().findNode(node).stream()
            .anyMatch(each -> each.attributes().containsKey(signer.attribute()));
    return blocks.stream()
        .filter(block ->
            block.seenAt() > readings.now() - RETENTION_MS || (isReported && block.equals(latest)))
        .toList();
  }

  /** Forgets the blocks from the future that nodes in the cluster have read with former checks. */
  SignerRecord withoutFutureBlocks(SignerRecord record) {
    ChainTimes times = record.times();
    if (times == null) {
      return record;
    }
    Map<String, List<BlockSighting>> all = new TreeMap<>(times.sightings());
    all.replaceAll((node, blocks) ->
        state.status().findNode(node).filter(NodeState::belongsToCluster).isPresent()
            ? blocks.stream().filter(block -> !block.isFromFuture()).toList()
            : blocks);
    all.values().removeIf(List::isEmpty);
    return record.withTimes(times.withSightings(all));
  }

  static long parse(String text) {
    return Math.max(0, Math.min(ValueParser.parseLong(text, 0), MAX_BLOCK_TIME));
  }
}
