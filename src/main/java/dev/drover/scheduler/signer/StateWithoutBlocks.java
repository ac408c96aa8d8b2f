package dev.drover.scheduler.signer;

import dev.drover.model.config.CheckConfig;
import dev.drover.model.signer.FollowerTrial;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.signer.SignerRecord;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A cluster state, with only as much of its block times as the built-in rules can tell apart. Most
 * new blocks leave it equal.
 *
 * @param rest the state without any block time
 * @param blocks what the rules read of each block that counts for a handover
 */
public record StateWithoutBlocks(ClusterState rest, List<Block> blocks) {
  /** How far a node must be ahead for {@code 3-score/handover.drl} to prefer it. */
  private static final long LEAD_MS = Duration.ofMinutes(1).toMillis();

  /**
   * The newest block of a node.
   *
   * @param endsWait whether it is newer than the time that the signer awaits there
   * @param farAheadOf the nodes whose blocks are much older
   */
  record Block(String signer, String node, boolean endsWait, List<String> farAheadOf) {}

  public static StateWithoutBlocks of(ClusterState state, List<SignerConfig> signers) {
    ReportedClusterStatus status = state.status();
    Map<String, SignerRecord> records = new HashMap<>(status.memory().signerRecords());
    List<Block> blocks = new ArrayList<>();
    for (SignerConfig signer : signers) {
      SignerRecord record = records.get(signer.resource());
      if (record != null) {
        record.blockTimes().keySet().forEach(node -> blocks.add(describe(signer, record, node)));
        records.put(signer.resource(), withoutBlocks(record));
      }
    }
    List<NodeState> nodes = status.nodes().stream().map(StateWithoutBlocks::withoutBlock).toList();
    ReportedClusterStatus rest =
        status
            .with(status.quorate(), nodes, status.tickets())
            .withMemory(withoutAttributes(status.memory(), records));
    return new StateWithoutBlocks(new ClusterState(state.configuration(), rest), blocks);
  }

  private static Block describe(SignerConfig signer, SignerRecord record, String node) {
    Map<String, Long> times = record.blockTimes();
    long time = times.getOrDefault(node, 0L);
    return new Block(
        signer.resource(),
        node,
        time > record.unrecalledUntil(node) + signer.marginMs(),
        times.keySet().stream()
            .filter(other -> time > times.getOrDefault(other, 0L) + LEAD_MS)
            .toList());
  }

  private static SignerRecord withoutBlocks(SignerRecord record) {
    return new SignerRecord(
        record.unknownUntil(),
        record.owner(),
        record.presences(),
        record.ends(),
        Map.of(),
        record.skippedOn(),
        record.reboots(),
        null,
        withRanks(record.followerTrials()));
  }

  /** The rules only compare the blocks of trials with each other. */
  private static Map<String, FollowerTrial> withRanks(Map<String, FollowerTrial> trials) {
    Map<String, FollowerTrial> ranked = new HashMap<>(trials);
    ranked.replaceAll((node, trial) -> {
      long rank =
          trials.values().stream().filter(each -> each.blockTime() < trial.blockTime()).count();
      return new FollowerTrial(trial.isCurrent(), trial.reception(), 0, rank, 0);
    });
    return ranked;
  }

  /** Keeps the attribute itself, because a rule asks whether a node has it. */
  private static NodeState withoutBlock(NodeState node) {
    Map<String, String> attributes = new HashMap<>(node.attributes());
    attributes.replace(CheckConfig.BLOCK_TIME, "");
    return node.withAttributes(attributes);
  }

  /** No built-in rule reads the remembered attributes, among which is each node's last block. */
  private static ClusterMemory withoutAttributes(
      ClusterMemory memory, Map<String, SignerRecord> signers) {
    return new ClusterMemory(
        memory.fencings(),
        memory.locations(),
        Map.of(),
        memory.skippedWaits(),
        memory.reboots(),
        memory.clockLag(),
        memory.conditions(),
        memory.destinations(),
        memory.starts(),
        memory.guarded(),
        signers,
        memory.monitors());
  }
}
