package dev.drover.simulator.signer.chain;

import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.signer.BlockSighting;
import dev.drover.model.signer.ChainTimes;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.signer.SignerRecord;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds what would hold up the next handover of a signer, although its chain advances. The text of
 * a problem stays the same while it lasts.
 */
public final class HandoverRisks {
  private final SignerConfig signer;
  private final ClusterState state;
  private final Instant now;
  private final SignerRecord record;
  private final ChainTimes times;

  public HandoverRisks(SignerConfig signer, ClusterState state, Instant now) {
    this.signer = signer;
    this.state = state;
    this.now = now;
    this.record =
        state
            .status()
            .memory()
            .signerRecords()
            .getOrDefault(signer.resource(), SignerRecord.unknownBefore(0));
    this.times = record.chainTimes();
  }

  public String signer() {
    return signer.resource();
  }

  /** Whether a node was the last to take the signer over. */
  public boolean isOwner(String node) {
    return node.equals(record.owner());
  }

  /** Creates a search for each signer of a cluster. */
  public static List<HandoverRisks> allOf(ClusterState state, Instant now) {
    return SignerConfig.in(state.configuration()).stream()
        .map(signer -> new HandoverRisks(signer, state, now))
        .toList();
  }

  /** Returns the first risk of any kind. */
  public Optional<ClusterProblem> findAny() {
    return findWrongTime().or(this::findLaggingFollower);
  }

  /** Returns a clock or block time that is wrong. */
  public Optional<ClusterProblem> findWrongTime() {
    return findClockDifference().or(this::findFutureBlock);
  }

  /** Returns the two nodes whose clocks differ most, if that is more than the margin. */
  public Optional<ClusterProblem> findClockDifference() {
    List<String> nodes =
        times.clocks().keySet().stream()
            .filter(this::isInCluster)
            .sorted(Comparator.comparingLong(times::offsetOf))
            .toList();
    if (nodes.isEmpty()) {
      return Optional.empty();
    }
    String slowest = nodes.get(0);
    String fastest = nodes.get(nodes.size() - 1);
    long difference = times.offsetOf(fastest) - times.offsetOf(slowest);
    if (difference <= signer.marginMs()) {
      return Optional.empty();
    }
    return Optional.of(
        ClusterProblem.warning(
            ProblemId.CLOCKS_DIFFER,
            signer.resource(),
            "the clock of %s is %d s behind that of %s, which is more than the handover margin of %s"
                .formatted(slowest, Math.round(difference / 1000.0), fastest, signer.resource()),
            RemedyKind.SYNCHRONIZE_CLOCKS.of()));
  }

  private boolean isInCluster(String node) {
    return state.status().findNode(node).filter(NodeState::belongsToCluster).isPresent();
  }

  private Optional<ClusterProblem> findFutureBlock() {
    return times.sightings().entrySet().stream()
        .filter(node -> node.getValue().stream().anyMatch(this::isStillAhead))
        .findFirst()
        .map(node ->
            ClusterProblem.warning(
                ProblemId.BLOCK_TIME_AHEAD,
                signer.resource(),
                "%s has reported a block time in the future, and %s may sign on another node only after a later block"
                    .formatted(node.getKey(), signer.resource()),
                RemedyKind.CORRECT_CLOCKS.of(
                    signer.followers().stream().findFirst().orElse(signer.resource()))));
  }

  private boolean isStillAhead(BlockSighting block) {
    return block.isFromFuture() && block.lead() > signer.marginMs();
  }

  /** Returns a follower that is behind the signer, unless that of another node is not. */
  private Optional<ClusterProblem> findLaggingFollower() {
    List<String> backups =
        record.blockTimes().keySet().stream().filter(node -> !isOwner(node)).toList();
    if (backups.isEmpty() || !backups.stream().allMatch(this::hasFallenBehind)) {
      return Optional.empty();
    }
    String node = backups.get(0);
    return Optional.of(
        ClusterProblem.warning(
            ProblemId.HANDOVER_STALLED,
            node,
            "the blocks of %1$s have fallen behind those of %2$s, and %3$s may sign on %1$s only after a new block"
                .formatted(node, record.owner(), signer.resource()),
            RemedyKind.REPAIR_FOLLOWER.of(node)));
  }

  /** A node that follows the chain is level again with its next report. */
  private boolean hasFallenBehind(String node) {
    Long since = times.behindSince().get(node);
    return since != null
        && ChainSource.ofSigner(signer.resource(), state.configuration())
            .map(source -> source.reportDelay().plus(source.blockInterval()))
            .filter(delay -> Instant.ofEpochMilli(since).plus(delay).isBefore(now))
            .isPresent();
  }
}
