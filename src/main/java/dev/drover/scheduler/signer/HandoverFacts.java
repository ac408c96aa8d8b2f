package dev.drover.scheduler.signer;

import dev.drover.model.config.BlockTimeFormat;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.AwaitsHandover;
import dev.drover.model.fact.ChainFollower;
import dev.drover.model.fact.HandoverState;
import dev.drover.model.fact.Signer;
import dev.drover.model.fact.TriedFollower;
import dev.drover.model.signer.FollowerTrial;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.signer.SignerRecord;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.NodeTable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Creates the facts about signers, and reads the waits that the rules conclude from them. */
public final class HandoverFacts {
  private static final int SLOTS_PER_EPOCH = 32;

  private final ClusterState state;
  private final NodeTable nodes;
  private final Instant now;
  private final List<SignerConfig> signers;

  public HandoverFacts(ClusterState state, NodeTable nodes, Instant now) {
    this.state = state;
    this.nodes = nodes;
    this.now = now;
    this.signers = SignerConfig.in(state.configuration());
  }

  public List<Object> facts() {
    List<Object> facts = new ArrayList<>();
    for (SignerConfig signer : signers) {
      String name = signer.resource();
      facts.add(
          new Signer(
              name, outermostOf(name), signer.role(), signer.marginMs(), signer.attribute()));
      signer.followers().forEach(each -> facts.addAll(describeFollower(each, signer)));
      nodes.entries().forEach(node -> facts.add(stateOn(node, signer)));
      facts.addAll(describeTrials(signer));
    }
    return facts;
  }

  private List<ChainFollower> describeFollower(String name, SignerConfig signer) {
    ResourceConfig follower = state.configuration().findResource(name).orElseThrow();
    return CheckConfig.in(SettingSet.combine(follower.meta())).stream()
        .filter(check -> check.readsBlockTime() && signer.attribute().equals(check.attribute()))
        .map(check ->
            new ChainFollower(
                signer.resource(),
                name,
                outermostOf(name),
                !check.appliesTo(false),
                epochOf(check)))
        .distinct()
        .toList();
  }

  private static long epochOf(CheckConfig check) {
    boolean isEthereum = check.blockTimeFormat().equals(Optional.of(BlockTimeFormat.ETHEREUM));
    return isEthereum ? check.slotLength().toMillis() * SLOTS_PER_EPOCH : 0;
  }

  private HandoverState stateOn(NodeTable.NodeEntry node, SignerConfig signer) {
    SignerRecord record = recordOf(signer);
    long behindMs = record.chainTimes().presentAt(now.toEpochMilli()) - now.toEpochMilli();
    return new HandoverState(
        signer.resource(),
        node.id(),
        record.hasSignedLast(node.name()),
        !record.holdersBesides(node.name()).isEmpty(),
        record.unrecalledUntil(node.name()) + signer.marginMs(),
        record.blockTimes().getOrDefault(node.name(), 0L),
        node.name().equals(record.skippedOn()),
        behindMs > signer.marginMs() ? behindMs : 0);
  }

  private List<TriedFollower> describeTrials(SignerConfig signer) {
    List<TriedFollower> facts = new ArrayList<>();
    for (NodeTable.NodeEntry node : nodes.entries()) {
      FollowerTrial trial = recordOf(signer).followerTrials().get(node.name());
      if (trial != null) {
        facts.add(
            new TriedFollower(
                signer.resource(),
                node.id(),
                trial.isCurrent(),
                trial.reception() != FollowerTrial.Reception.PENDING,
                trial.reception() == FollowerTrial.Reception.ADVANCING,
                trial.blockTime(),
                node.name().equals(recordOf(signer).owner())));
      }
    }
    return facts;
  }

  /** Returns the waits, in the order of the configuration. */
  public List<HandoverWait> readWaits(RuleSession session) {
    List<HandoverWait> waits = new ArrayList<>();
    for (SignerConfig signer : signers) {
      session.facts(AwaitsHandover.class).stream()
          .filter(fact -> fact.resource().equals(signer.resource()))
          .map(fact -> nodes.nameOf(fact.node()))
          .sorted()
          .forEach(node -> waits.add(waitOn(node, signer)));
    }
    return waits;
  }

  private HandoverWait waitOn(String node, SignerConfig signer) {
    SignerRecord record = recordOf(signer);
    Long blockTime = record.blockTimes().get(node);
    String owner = record.owner();
    return new HandoverWait(
        signer.resource(),
        node,
        signer.role(),
        Duration.ofMillis(signer.marginMs()),
        record.holdersBesides(node).isEmpty()
            ? Instant.ofEpochMilli(record.unrecalledUntil(node))
            : null,
        blockTime == null ? null : Instant.ofEpochMilli(blockTime),
        owner != null && record.hasSignedLast(owner) && isPresent(owner) ? owner : null,
        owner != null && record.hasRebooted(owner) ? owner : null);
  }

  /** A node that is away will probably return by a reboot. */
  private boolean isPresent(String node) {
    return state.status().findNode(node).filter(NodeState::belongsToCluster).isPresent();
  }

  /** A state from a file has no record. */
  private SignerRecord recordOf(SignerConfig signer) {
    return state
        .status()
        .memory()
        .signerRecords()
        .getOrDefault(signer.resource(), SignerRecord.unknownBefore(now.toEpochMilli()));
  }

  private String outermostOf(String primitive) {
    return state.configuration().resources().stream()
        .filter(root -> root.selfAndDescendants().anyMatch(each -> each.id().equals(primitive)))
        .findFirst()
        .orElseThrow()
        .id();
  }
}
