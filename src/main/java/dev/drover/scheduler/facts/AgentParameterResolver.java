package dev.drover.scheduler.facts;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.FencingDeviceDigests;
import dev.drover.model.fact.Operation;
import dev.drover.model.fact.ParameterChange;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.scheduler.digest.ParameterDigests;
import dev.drover.scheduler.digest.ParameterDigests.DigestInput;
import dev.drover.scheduler.digest.UnfencingDigests;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Resolves the agent parameters of a primitive on a node, and finds out how they changed. */
public final class AgentParameterResolver {
  /** The key for parameters that are the same on all nodes. */
  private static final String ALL_NODES = "";

  private final NodeTable nodes;
  private final OperationFacts operations;
  private final Instant now;
  private final Map<String, Map<String, Map<String, String>>> resolvedParameters = new HashMap<>();

  private final Map<String, Map<String, String>> databaseVariables;

  AgentParameterResolver(
      Configuration configuration, NodeTable nodes, OperationFacts operations, Instant now) {
    this.databaseVariables = DataDirectory.variablesOfMonitors(configuration);
    this.nodes = nodes;
    this.operations = operations;
    this.now = now;
  }

  /** Returns a primitive's parameters on a node. */
  Map<String, String> resolve(PrimitiveDefinition primitive, String nodeId) {
    return resolvedParameters
        .computeIfAbsent(primitive.name(), name -> new HashMap<>())
        .computeIfAbsent(
            mayDifferByNode(primitive) ? nodeId : ALL_NODES,
            node -> resolveForNode(primitive, nodeId));
  }

  private static boolean mayDifferByNode(PrimitiveDefinition primitive) {
    for (List<SettingSet> sets : primitive.parameters()) {
      for (SettingSet set : sets) {
        if (set.condition() != null) {
          return true;
        }
      }
    }
    return false;
  }

  private Map<String, String> resolveForNode(PrimitiveDefinition primitive, String nodeId) {
    Map<String, String> values = new LinkedHashMap<>();
    for (List<SettingSet> sets : primitive.parameters()) {
      SettingResolver.addTo(values, sets, nodeContext(nodeId).withAgent(primitive.agent()));
    }
    return values;
  }

  private ConditionContext nodeContext(String nodeId) {
    NodeTable.NodeEntry node = nodes.byId(nodeId);
    return ConditionContext.atTime(now).onNode(node == null ? Map.of() : node.attributes());
  }

  /**
   * Describes a fencing device for a node, and whether its definition has changed since it last
   * unfenced the node.
   */
  FencingDeviceDigests fencingDeviceDigests(PrimitiveDefinition device, NodeTable.NodeEntry node) {
    DigestInput digestInput =
        new DigestInput(
            device.agent(),
            resolve(device, node.id()),
            Map.of(),
            Operation.DEFAULT_TIMEOUT_MS,
            null);
    UnfencingDigests digests = UnfencingDigests.of(device.name(), digestInput);
    boolean changed = digests.compare(node.attributes()) == ParameterChange.RESTART;
    return new FencingDeviceDigests(
        device.name(), node.id(), digests.all(), digests.publicDigest(), changed);
  }

  /** Compares the parameters that a recorded operation ran with to the current ones. */
  ParameterChange compareWithRecord(
      PrimitiveDefinition primitive, OperationRecord record, String nodeId) {
    if (!ParameterDigests.isRecorded(record)) {
      return ParameterChange.UNKNOWN;
    }
    // "#uname" stands for the container's host, which is unknown until the container is placed.
    if (primitive.isRemoved() || "#uname".equals(resolve(primitive, nodeId).get("addr"))) {
      return ParameterChange.NONE;
    }
    return ParameterDigests.compareWithoutPrivate(record, digestInput(primitive, record, nodeId));
  }

  /** Returns the present form of the parameters whose digests a record holds. */
  public DigestInput digestInput(
      PrimitiveDefinition primitive, OperationRecord record, String nodeId) {
    return digestInput(
        primitive, ParameterDigests.digestedTask(record), record.intervalMs(), nodeId);
  }

  /** Returns the parameters that an operation would run with now. */
  public DigestInput digestInput(
      PrimitiveDefinition primitive, TaskName task, long intervalMs, String nodeId) {
    Operation operation = operations.findOrCreate(primitive, task, intervalMs);
    Map<String, String> operationParameters = Map.of();
    for (OperationConfig config : primitive.operations()) {
      if (config.id().equals(operation.id())) {
        operationParameters = SettingResolver.resolve(config.parameters(), nodeContext(nodeId));
      }
    }
    return new DigestInput(
        primitive.agent(),
        resolve(primitive, nodeId),
        intervalMs > 0
            ? parametersOfMonitor(primitive, operation, operationParameters)
            : operationParameters,
        operation.timeoutMs(),
        null);
  }

  /** Adds a signer's data directory too, so that its change restarts only the monitor. */
  private Map<String, String> parametersOfMonitor(
      PrimitiveDefinition primitive, Operation operation, Map<String, String> own) {
    Map<String, String> all = operations.withChecks(primitive, operation, own);
    Map<String, String> ofDatabase = databaseVariables.get(primitive.name());
    if (ofDatabase != null && operations.runsChecks(primitive, operation)) {
      all.putAll(ofDatabase);
    }
    return all;
  }
}
