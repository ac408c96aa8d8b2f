package dev.drover.analysis.signer;

import dev.drover.model.signer.HandoverWait;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.signer.chain.ChainSource;
import dev.drover.simulator.signer.chain.ObservedChain;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A block that is overdue, and that a switchover awaits before it stops a signer. */
public final class LateBlock {
  private final ChainSource source;
  private final String target;

  /** The chain at the beginning of the wait. */
  private final ObservedChain before;

  private LateBlock(ChainSource source, String target, ClusterState state, Instant now) {
    this.source = source;
    this.target = target;
    before = new ObservedChain(source, state.status(), now);
  }

  /** Returns a block for each handover whose chain or target may have just stopped. */
  public static List<LateBlock> findAll(
      List<HandoverWait> handovers, ClusterState state, Instant now) {
    return handovers.stream().flatMap(wait -> find(wait, state, now).stream()).toList();
  }

  private static Optional<LateBlock> find(HandoverWait wait, ClusterState state, Instant now) {
    return ChainSource.ofSigner(wait.resource(), state.configuration())
        .map(source -> new LateBlock(source, wait.node(), state, now))
        .filter(block -> block.before.isBlockLate(block.target));
  }

  /** It is not enough that nothing is late any more: a follower that fails withdraws its report. */
  public boolean hasArrived(ClusterState state, Instant now) {
    return new ObservedChain(source, state.status(), now).hasAdvancedSince(before, target);
  }
}
