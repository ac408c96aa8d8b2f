package dev.drover.simulator.signer.chain;

import dev.drover.model.fact.ValueParser;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.DatabaseUse;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Infers from the block times in a cluster's status whether a chain advances, and who follows it.
 */
public final class ObservedChain {

  /** The newest block of a node, and when the node first reported it. */
  private record Report(Instant block, Instant since) {}

  private final ChainSource source;
  private final Instant now;
  private final Map<String, Report> reports = new TreeMap<>();

  /** The nodes that run a follower, but report no block. */
  private final Set<String> silentNodes = new TreeSet<>();

  public ObservedChain(ChainSource source, ReportedClusterStatus status, Instant now) {
    this.source = source;
    this.now = now;
    for (NodeState node : status.nodes()) {
      if (node.belongsToCluster() && runsFollower(node)) {
        readReport(node, status.memory())
            .ifPresentOrElse(
                report -> reports.put(node.name(), report), () -> silentNodes.add(node.name()));
      }
    }
    if (reports.isEmpty()) {
      // The checks are new, as in the preview of the change that adds them.
      status.nodes().stream()
          .filter(node -> !withholdsBlocks(node))
          .forEach(node -> silentNodes.remove(node.name()));
    }
  }

  private boolean withholdsBlocks(NodeState node) {
    return source.followers().stream()
        .flatMap(follower -> DatabaseUse.of(follower, node).stream())
        .anyMatch(DatabaseUse::isMismatch);
  }

  private boolean runsFollower(NodeState node) {
    return node.history().stream()
        .anyMatch(
            history -> source.followers().contains(history.primitive()) && history.mayBeActive());
  }

  private Optional<Report> readReport(NodeState node, ClusterMemory memory) {
    String text = node.attributes().getOrDefault(source.attribute(), "");
    long block = ValueParser.parseLong(text, -1);
    if (block < 0) {
      return Optional.empty();
    }
    long since =
        Optional.ofNullable(memory.attributes().get(node.name()))
            .map(remembered -> remembered.values().get(source.attribute()))
            .filter(value -> value.text().equals(text))
            .map(value -> value.toPresentClock(memory.clockLag()).changedAt())
            .orElse(block);
    return Optional.of(new Report(Instant.ofEpochMilli(block), Instant.ofEpochMilli(since)));
  }

  /**
   * Returns the chain's last block if it is halted. A node that still catches up proves no
   * progress.
   */
  private Optional<Instant> haltedAt() {
    return findNewest().filter(this::hasStalled).map(Report::block);
  }

  /**
   * Whether the next block should have been reported by now, so that a halt, or a stall of the
   * given node, may have just begun.
   */
  public boolean isBlockLate(String node) {
    Instant earliest = now.minus(source.blockInterval()).minus(source.reportDelay());
    return Stream.concat(findNewest().stream(), Stream.ofNullable(reports.get(node)))
        .anyMatch(report -> report.since.isBefore(earliest));
  }

  /** Whether the chain has a newer block than before, and so has a node that had reported one. */
  public boolean hasAdvancedSince(ObservedChain before, String node) {
    return isNewer(findNewest().orElse(null), before.findNewest().orElse(null))
        && isNewer(reports.get(node), before.reports.get(node));
  }

  private static boolean isNewer(@Nullable Report present, @Nullable Report earlier) {
    return earlier == null || (present != null && present.block.isAfter(earlier.block));
  }

  private Optional<Report> findNewest() {
    return reports.values().stream()
        .max(
            Comparator.comparing(Report::block)
                .thenComparing(Report::since, Comparator.reverseOrder()));
  }

  private boolean hasStalled(Report report) {
    return report.since.plus(source.longestPause()).isBefore(now);
  }

  /**
   * Returns a chain that continues as observed. A node without a follower is assumed to catch up.
   */
  public Chain toChain() {
    Duration interval = source.blockInterval();
    Chain chain =
        haltedAt().map(last -> Chain.halted(last, interval)).orElse(Chain.advancing(now, interval));
    for (Map.Entry<String, Report> each : reports.entrySet()) {
      Report report = each.getValue();
      chain = chain.withNode(each.getKey(), now, report.block, lagOf(report));
    }
    for (String node : silentNodes) {
      chain = chain.withNode(node, now, Instant.EPOCH, null);
    }
    return chain;
  }

  /** Returns null for a node that has stalled, unless it holds the last block of a halted chain. */
  private @Nullable Duration lagOf(Report report) {
    if (haltedAt().equals(Optional.of(report.block))) {
      return Duration.ZERO;
    }
    if (hasStalled(report)) {
      return null;
    }
    // Even a current node's block is up to one interval old when its check reads it.
    Duration lag = Duration.between(report.block, report.since).minus(source.blockInterval());
    return lag.isNegative() ? Duration.ZERO : lag;
  }
}
