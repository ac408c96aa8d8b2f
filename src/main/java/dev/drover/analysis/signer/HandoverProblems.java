package dev.drover.analysis.signer;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.analysis.observation.ProblemSearch;
import dev.drover.controller.signer.BlockReports;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.signer.BlockSighting;
import dev.drover.model.signer.ChainTimes;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.signer.SignerEnd;
import dev.drover.model.signer.SignerRecord;
import dev.drover.model.status.NodeState;
import dev.drover.simulator.signer.chain.HandoverRisks;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Finds the signers that wait for a block, and what keeps a handover from working. */
public final class HandoverProblems extends ProblemSearch {
  private static final String PURPOSE_OF_WAIT =
      "The wait keeps it from signing a height twice. Ending it with `skip-wait` can cost the stake, even if all nodes show the same height";

  public HandoverProblems(ClusterObservation observation) {
    super(observation);
  }

  public List<ClusterProblem> find() {
    observation.decision().executionPolicy().timedWaits().handovers().forEach(this::addWait);
    for (SignerConfig signer : SignerConfig.in(observation.state().configuration())) {
      addFutureBlocks(signer);
      new HandoverRisks(signer, observation.state(), observation.now())
          .findClockDifference()
          .ifPresent(problems::add);
    }
    return problems;
  }

  private void addWait(HandoverWait wait) {
    String name = wait.resource();
    Optional<String> wrongTime = findWrongTime(wait);
    if (wrongTime.isPresent()) {
      error(
          ProblemId.HANDOVER_STALLED,
          name,
          "%s. %s. %s".formatted(wait.describe(), wrongTime.get(), PURPOSE_OF_WAIT),
          RemedyKind.ASK_WHY.of(name));
      return;
    }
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
        "%s. %s%s%s%s. %s"
            .formatted(
                wait.describe(),
                cause,
                describeTrials(wait),
                describeLastSigner(wait),
                idleChain,
                PURPOSE_OF_WAIT),
        RemedyKind.ASK_WHY.of(name));
  }

  /** Names the block or clock that has put the signer's end ahead of the present. */
  private Optional<String> findWrongTime(HandoverWait wait) {
    ChainTimes times = recordOf(wait.resource()).chainTimes();
    SignerEnd end = times.latestEnd();
    Instant endedAt = wait.endedAt();
    long present = times.presentAt(observation.now().toEpochMilli());
    if (end == null
        || endedAt == null
        || endedAt.toEpochMilli() <= present + wait.margin().toMillis()) {
      return Optional.empty();
    }
    BlockSighting block = end.block();
    return Optional.of(
        block == null
            ? "That time is in the future, because the clock of %s was ahead when the signer ended"
                .formatted(Objects.requireNonNullElse(end.node(), "the leader"))
            : "That time is in the future, because %s had reported a block of %s"
                .formatted(end.node(), Instant.ofEpochMilli(block.blockTime())));
  }

  private String describeTrials(HandoverWait wait) {
    List<String> others =
        recordOf(wait.resource()).followerTrials().keySet().stream()
            .filter(node -> !node.equals(wait.node()))
            .toList();
    return others.isEmpty() ? "" : ". No such block arrived on " + String.join(" or ", others);
  }

  private SignerRecord recordOf(String signer) {
    return observation
        .state()
        .status()
        .memory()
        .signerRecords()
        .getOrDefault(signer, SignerRecord.unknownBefore(0));
  }

  private static String describeLastSigner(HandoverWait wait) {
    if (wait.lastSigner() != null) {
      return ". On %s, which signed last, it would not have to wait".formatted(wait.lastSigner());
    }
    return wait.rebootedSigner() == null
        ? ""
        : ". %s signed last, but may have lost its newest blocks in a reboot, or its votes on a full disk"
            .formatted(wait.rebootedSigner());
  }

  private void addFutureBlocks(SignerConfig signer) {
    BlockReports reports = new BlockReports(signer, recordOf(signer.resource()).chainTimes());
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
