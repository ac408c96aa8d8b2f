package dev.drover.simulator.signer;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.signer.SignerRecord;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.simulator.signer.chain.HandoverPreview;
import java.time.Instant;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Asks the rules where else a waiting signer could go. Simulated nodes report a block at the same
 * moment, and real ones in an order that nobody knows beforehand.
 */
public final class HandoverRivals {
  private record Input(ClusterState state, Instant time) {}

  private record Waiting(HandoverWait handover, Input input) {}

  private final TransitionPlanner planner;

  /** Only for the decisions in which a signer waits. */
  private final Map<Decision, Input> inputs = new IdentityHashMap<>();

  public HandoverRivals(TransitionPlanner planner) {
    this.planner = planner;
  }

  /** Makes a decision of a forecast. */
  public ExecutableDecision plan(ClusterState state, Instant time) {
    ExecutableDecision result = planner.plan(state, time);
    if (!HandoverPreview.waitsOf(result.decision()).isEmpty()) {
      inputs.put(result.decision(), new Input(state, time));
    }
    return result;
  }

  /** Returns the rivals in the last wait of each signer. */
  public List<HandoverRival> findIn(List<Decision> decisions) {
    Map<String, Waiting> lastWaits = new LinkedHashMap<>();
    for (Decision decision : decisions) {
      Input input = inputs.get(decision);
      for (HandoverWait wait : HandoverPreview.waitsOf(decision)) {
        if (input != null && wait.endedAt() != null) {
          lastWaits.put(wait.resource(), new Waiting(wait, input));
        }
      }
    }
    return lastWaits.values().stream().flatMap(this::findRivals).toList();
  }

  private Stream<HandoverRival> findRivals(Waiting waiting) {
    HandoverWait wait = waiting.handover();
    return Stream.ofNullable(
            waiting.input().state().status().memory().signerRecords().get(wait.resource()))
        .flatMap(record -> record.blockTimes().keySet().stream())
        .filter(node -> !node.equals(wait.node()) && !node.equals(wait.lastSigner()))
        .sorted()
        .filter(node -> signsWithBlock(node, wait, waiting.input()))
        .map(node -> new HandoverRival(wait.resource(), node, wait.node()));
  }

  private boolean signsWithBlock(String node, HandoverWait wait, Input input) {
    long blockTime = Objects.requireNonNull(wait.awaitedTime()).toEpochMilli() + 1;
    ClusterMemory memory = input.state().status().memory();
    Map<String, SignerRecord> records = new HashMap<>(memory.signerRecords());
    records.computeIfPresent(
        wait.resource(), (signer, record) -> record.withBlockTime(node, blockTime));
    ClusterState withBlock = input.state().withMemory(memory.withSigners(records));
    return planner.plan(withBlock, input.time()).decision().placements().values().stream()
        .filter(each -> InstanceName.primitiveOf(each.resource()).equals(wait.resource()))
        .anyMatch(each -> node.equals(each.node()) && each.nextRole() == wait.role());
  }
}
