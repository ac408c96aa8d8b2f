package dev.drover.controller.signer;

import dev.drover.model.fact.ValueParser;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.DatabaseMismatch;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.RememberedAttributes;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the block times that nodes report for one signer, in milliseconds since 1970. */
public final class BlockReports {
  private final SignerConfig signer;
  private final ClusterState state;
  private final long now;

  public BlockReports(SignerConfig signer, ClusterState state, Instant now) {
    this.signer = signer;
    this.state = state;
    this.now = now.toEpochMilli();
  }

  /** Returns what a follower reports that runs on a node; null if there is no such report. */
  public @Nullable Long findCurrent(NodeState node) {
    String text = node.attributes().get(signer.attribute());
    boolean isFollowing =
        node.belongsToCluster()
            && DatabaseMismatch.find(signer, node).isEmpty()
            && node.claims(signer.followers()::contains).stream()
                .anyMatch(claim -> claim.evidence() == Claim.Evidence.RUNNING);
    return text != null && isFollowing ? Long.valueOf(parse(text)) : null;
  }

  /**
   * Whether a node's report was more than the margin ahead of the clock when it arrived. It does
   * not become valid as time passes, because its block may be older than the signer's end.
   */
  public boolean isInFuture(NodeState node, long blockTime) {
    long arrival =
        findRemembered(node.name())
            .filter(value -> parse(value.text()) == blockTime)
            .map(RememberedAttributes.Value::changedAt)
            .orElse(now);
    return blockTime > arrival + signer.marginMs();
  }

  /**
   * Returns the time of an end that happens now: the clock, or a later block that a node has had.
   */
  long timeOfEnd() {
    return state.status().nodes().stream()
        .flatMap(
            node ->
                Stream.concat(
                    Stream.ofNullable(node.attributes().get(signer.attribute())),
                    findRemembered(node.name()).map(RememberedAttributes.Value::text).stream()))
        .mapToLong(BlockReports::parse)
        .filter(time -> time <= now + signer.marginMs())
        .reduce(now, Math::max);
  }

  private Optional<RememberedAttributes.Value> findRemembered(String node) {
    return Optional.ofNullable(state.status().memory().attributes().get(node))
        .map(remembered -> remembered.values().get(signer.attribute()));
  }

  private static long parse(String text) {
    return ValueParser.parseLong(text, 0);
  }
}
