package dev.drover.scheduler.facts;

import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ResourceHistory;
import dev.drover.scheduler.digest.ParameterDigests;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Adds parameter digests to recorded operations without any, as if they ran with the configured
 * parameters. Drover reads a missing digest in this way, but Pacemaker restarts the resource.
 */
public final class MissingDigests {
  private final DecisionInput decisionInput;
  private final AgentParameterResolver parameters;

  private MissingDigests(DecisionInput decisionInput) {
    this.decisionInput = decisionInput;
    this.parameters = decisionInput.parameters();
    // A digest includes the timeout and the parameters of the configured operation.
    decisionInput.readConfiguredOperations();
  }

  /** Returns a state whose recorded operations of configured resources all have a digest. */
  public static ClusterState add(ClusterState state, Instant now, OptionDefaults defaults) {
    MissingDigests missingDigests = new MissingDigests(new DecisionInput(state, now, defaults));
    return state.mapNodes(missingDigests::add);
  }

  private NodeState add(NodeState node) {
    return node.withHistory(node.history().stream().map(history -> add(node, history)).toList());
  }

  private ResourceHistory add(NodeState node, ResourceHistory history) {
    PrimitiveDefinition primitive =
        decisionInput.definitions().primitives().get(history.primitive());
    NodeTable.NodeEntry nodeEntry = decisionInput.nodes().entryOf(node);
    if (primitive == null || nodeEntry == null) {
      return history;
    }
    return history.mapOperations(record ->
        ParameterDigests.isRecorded(record)
            ? record
            : withDigest(record, primitive, nodeEntry.id()));
  }

  private OperationRecord withDigest(
      OperationRecord record, PrimitiveDefinition primitive, String nodeId) {
    Map<String, String> attributes = new LinkedHashMap<>(record.attributes());
    attributes.put(
        "op-digest",
        ParameterDigests.digest(
            parameters.digestInput(primitive, record.operation(), record.intervalMs(), nodeId),
            record.intervalMs()));
    return record.withAttributes(attributes);
  }
}
