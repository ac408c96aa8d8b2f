package dev.drover.simulator.signer.chain;

import dev.drover.controller.signer.SignerRecords;
import dev.drover.model.plan.Decision;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.signer.SignerRecord;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the handovers of a single decision, and what follows them. */
public final class HandoverPreview {

  private HandoverPreview() {}

  /** Returns the state as a leader would have it, in which each signer has a record. */
  public static ClusterState withRecords(ClusterState state, Instant now) {
    return SignerConfig.in(state.configuration()).isEmpty()
        ? state
        : SignerRecords.turnedOn(state, now);
  }

  /**
   * Returns the state in which the waits of a decision are over; the same object if it has none.
   */
  public static ClusterState afterWaits(ClusterState state, Decision decision) {
    ClusterMemory memory = state.status().memory();
    Map<String, SignerRecord> records = new TreeMap<>(memory.signerRecords());
    for (HandoverWait wait : waitsOf(decision)) {
      records.put(wait.resource(), SignerRecord.unknownBefore(0).takenOverBy(wait.node()));
    }
    return records.equals(memory.signerRecords())
        ? state
        : state.withMemory(memory.withSigners(records));
  }

  /** Returns why waits of a decision would not end, as clauses. */
  public static List<String> findObstacles(ClusterState state, Decision decision, Instant now) {
    return waitsOf(decision).stream()
        .flatMap(wait ->
            HandoverForecast.of(wait.resource(), state, now).findObstacle(wait.node()).stream())
        .toList();
  }

  /** Returns the signers that wait in a decision. */
  public static List<HandoverWait> waitsOf(Decision decision) {
    return decision.executionPolicy().timedWaits().handovers();
  }
}
