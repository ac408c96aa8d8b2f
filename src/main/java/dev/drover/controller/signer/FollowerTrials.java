package dev.drover.controller.signer;

import dev.drover.model.config.CheckConfig;
import dev.drover.model.signer.FollowerTrial;
import dev.drover.model.signer.FollowerTrial.Reception;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.signer.SignerRecord;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import java.util.Map;
import java.util.TreeMap;

/** Records on which nodes a signer has waited, and what its follower has received there. */
final class FollowerTrials {
  /** A trial lasts at least so long, and a node without a new block for so long has stalled. */
  private static final long LENGTH_MS = HandoverWait.LIMIT.toMillis();

  private final SignerConfig signer;
  private final ClusterState state;
  private final long now;

  FollowerTrials(SignerConfig signer, ClusterState state, long now) {
    this.signer = signer;
    this.state = state;
    this.now = now;
  }

  /** Records that the signer waits on a node. A trial that was cut short has shown nothing. */
  SignerRecord waitsOn(String node, SignerRecord record) {
    Map<String, FollowerTrial> trials = new TreeMap<>(record.followerTrials());
    FollowerTrial known = trials.get(node);
    if (known != null && known.isCurrent()) {
      return record;
    }
    trials.values().removeIf(trial -> trial.reception() == Reception.PENDING);
    trials.replaceAll((name, trial) -> trial.ended());
    trials.put(node, FollowerTrial.begin(now));
    return update(record.withTrials(trials));
  }

  /** Judges the present trial, and forgets the nodes that have left, which may return repaired. */
  SignerRecord update(SignerRecord record) {
    Map<String, FollowerTrial> trials = new TreeMap<>();
    for (NodeState node : state.status().nodes()) {
      FollowerTrial trial = record.followerTrials().get(node.name());
      if (trial != null && node.belongsToCluster()) {
        trials.put(node.name(), trial.isCurrent() ? judge(trial, node, record) : trial);
      }
    }
    return record.withTrials(trials);
  }

  private FollowerTrial judge(FollowerTrial before, NodeState node, SignerRecord record) {
    Long block = record.blockTimes().get(node.name());
    FollowerTrial trial = block == null ? before : before.withBlock(block, now);
    // The first node has had its time to start before the wait began.
    boolean isFirstNode = record.followerTrials().size() == 1;
    if (trial.reception() == Reception.PENDING
        && (now < trial.since() + LENGTH_MS || (!isFirstNode && isOpeningDatabase(trial, node)))) {
      return trial;
    }
    return trial.withReception(
        now < trial.blockSince() + LENGTH_MS ? Reception.ADVANCING : Reception.STALLED);
  }

  private boolean isOpeningDatabase(FollowerTrial trial, NodeState node) {
    return trial.blockTime() == 0
        && !node.attributes().containsKey(signer.attribute())
        && node.claims(signer.followers()::contains).stream()
            .map(Claim::evidence)
            .anyMatch(evidence -> evidence.isObserved() && evidence != Claim.Evidence.FAILED)
        && signer.checksIn(state.configuration()).stream()
            .map(CheckConfig::startup)
            .anyMatch(startup -> now < trial.since() + startup.toMillis());
  }
}
