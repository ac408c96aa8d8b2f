package dev.drover.analysis.signer;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.analysis.observation.ProblemSearch;
import dev.drover.controller.signer.BlockReports;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.NodeState;
import java.time.Instant;
import java.util.List;

/** Finds the signers that wait for a block, and what keeps a handover from working. */
public final class HandoverProblems extends ProblemSearch {
  private static final String PURPOSE_OF_WAIT =
      "The wait keeps it from signing a height twice. Ending it with `skip-wait` can cost the stake, even if all nodes show the same height";

  public HandoverProblems(ClusterObservation observation) {
    super(observation);
  }

  public List<ClusterProblem> find() {
    observation.decision().executionPolicy().timedWaits().handovers().forEach(this::addWait);
    SignerConfig.in(observation.state().configuration()).forEach(this::addFutureBlocks);
    return problems;
  }

  private void addWait(HandoverWait wait) {
    String name = wait.resource();

    if (!wait.isOverdue(observation.now())) {
      warning(ProblemId.HANDOVER_WAITING, name, wait.describe(), RemedyKind.ASK_WHY.of(name));
      return;
    }
    String cause =
        wait.blockTime() == null
            ? "Check the follower on " + wait.node()
            : "The chain has halted, or " + wait.node() + " lags";
    String idleChain =
        wait.blockTime() == null ? "" : ". If the chain is only idle, send a transaction";
    error(
        ProblemId.HANDOVER_STALLED,
        name,
        "%s. %s%s%s. %s"
            .formatted(
                wait.describe(), cause, describeLastSigner(wait), idleChain, PURPOSE_OF_WAIT),
        RemedyKind.ASK_WHY.of(name));
  }

  private static String describeLastSigner(HandoverWait wait) {
    if (wait.lastSigner() != null) {
      return ". On %s, which signed last, it would not have to wait".formatted(wait.lastSigner());
    }
    return wait.rebootedSigner() == null
        ? ""
        : ". %s signed last, but may have lost its newest blocks in a reboot"
            .formatted(wait.rebootedSigner());
  }

  private void addFutureBlocks(SignerConfig signer) {
    BlockReports reports = new BlockReports(signer, observation.state(), observation.now());
    for (NodeState node : observation.state().status().nodes()) {
      Long blockTime = reports.findCurrent(node);
      if (blockTime != null && reports.isInFuture(node, blockTime)) {
        error(
            ProblemId.BLOCK_TIME_AHEAD,
            signer.resource(),
            "%1$s reports the block time %2$s, which was more than the margin ahead of the leader's clock, so %3$s cannot be handed over to %1$s"
                .formatted(node.name(), Instant.ofEpochMilli(blockTime), signer.resource()),
            RemedyKind.CORRECT_CLOCKS.of(
                node.claims(signer.followers()::contains).get(0).primitive()));
      }
    }
  }
}
