package dev.drover.controller.signer;

import dev.drover.model.signer.BlockSighting;
import dev.drover.model.signer.ChainTimes;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.Claim;
import dev.drover.model.status.DatabaseMismatch;
import dev.drover.model.status.NodeState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the block times that nodes report for one signer, in milliseconds since 1970. */
public final class BlockReports {
  private final SignerConfig signer;
  private final ChainTimes times;

  public BlockReports(SignerConfig signer, ChainTimes times) {
    this.signer = signer;
    this.times = times;
  }

  /** Returns what a follower reports that runs on a node; null if there is no such report. */
  public @Nullable Long findCurrent(NodeState node) {
    String text = node.attributes().get(signer.attribute());
    boolean isFollowing =
        node.belongsToCluster()
            && DatabaseMismatch.find(signer, node).isEmpty()
            && node.claims(signer.followers()::contains).stream()
                .anyMatch(claim -> claim.evidence() == Claim.Evidence.RUNNING);
    return text != null && isFollowing ? Long.valueOf(ChainTimesRecorder.parse(text)) : null;
  }

  /** Whether a node's report was more than the margin ahead of the clocks when it arrived. */
  public boolean isInFuture(NodeState node, long blockTime) {
    Optional<BlockSighting> latest = times.findLatest(node.name());
    return latest
        .filter(block -> block.blockTime() == blockTime && block.isFromFuture())
        .isPresent();
  }
}
