package dev.drover.analysis.signer;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.analysis.observation.ProblemSearch;
import dev.drover.controller.signer.BlockReports;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.ProblemText;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.signer.KeyEndpoint;
import dev.drover.model.signer.OtherSignerCodes;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.signer.ValidatorKey;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.Capability;
import java.time.Instant;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Finds the signers that wait for a block, and what keeps a handover from working. */
public final class HandoverProblems extends ProblemSearch {
  private static final String PURPOSE_OF_WAIT =
      "The wait keeps it from signing a height twice. Ending it with `skip-wait` can cost the stake, even if all nodes show the same height";

  public HandoverProblems(ClusterObservation observation) {
    super(observation);
  }

  /**
   * Returns a problem for each member that would start a signer without its handover, or after it
   * has detected another one.
   */
  public static List<ClusterProblem> findOlderMembers(
      Configuration configuration, List<String> members, BiPredicate<String, Capability> isOlder) {
    List<String> signers =
        Stream.concat(
                SignerConfig.in(configuration).stream().map(SignerConfig::resource),
                OtherSignerCodes.findResources(configuration))
            .distinct()
            .toList();
    if (signers.isEmpty()) {
      return List.of();
    }
    Capability needed =
        KeyEndpoint.in(configuration).isEmpty() ? Capability.HANDOVER : Capability.VALIDATOR_KEY;
    String lack = needed == Capability.HANDOVER ? "the handover" : ValidatorKey.ADDRESS;
    String text = "%s runs a release without %s: while it leads, %s can sign twice";
    return members.stream()
        .filter(member -> isOlder.test(member, needed))
        .map(
            member ->
                ClusterProblem.error(
                    ProblemId.HANDOVER_UNSUPPORTED,
                    member,
                    text.formatted(member, lack, ProblemText.join(signers)),
                    RemedyKind.UPGRADE_NODE.of(member)))
        .toList();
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
