package dev.drover.scheduler.facts;

import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.OperationOptions;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.StopWaiver;
import dev.drover.model.fact.ConfiguredAgent;
import dev.drover.model.fact.OnFail;
import dev.drover.model.fact.Operation;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FormerSettings;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Resolves the options and parameters of the configured primitives, outside a decision. */
public final class PrimitiveSettings {
  private final NodeTable nodes;
  private final ResourceDefinitions definitions;
  private final OperationFacts operations;
  private final AgentParameterResolver parameters;

  /** Reads all primitives except those in bundles, which run inside containers. */
  public PrimitiveSettings(ClusterState state, Instant now) {
    this(
        state,
        state.configuration().resources().stream()
            .filter(each -> each.kind() != ResourceKind.BUNDLE)
            .toList(),
        now);
  }

  /** Reads all primitives, including those that bundles and guest nodes imply. */
  public static PrimitiveSettings withImplied(ClusterState state, Instant now) {
    return new PrimitiveSettings(state, new ImpliedResources(state).resources(), now);
  }

  private PrimitiveSettings(ClusterState state, List<ResourceConfig> resources, Instant now) {
    Configuration configuration = state.configuration();
    nodes = new NodeTable(state, new ImpliedResources(state), now);
    definitions = new ResourceDefinitions(resources, state, now);
    operations = new OperationFacts(configuration.operationDefaults(), now);
    parameters =
        new AgentParameterResolver(configuration, nodes, new OperationFacts(List.of(), now), now);
  }

  public Collection<PrimitiveDefinition> primitives() {
    return definitions.primitives().values();
  }

  /** Returns the settings that a stop of a primitive needs if the primitive is removed. */
  public FormerSettings stopSettingsOf(PrimitiveDefinition primitive) {
    operations.addConfigured(primitive);
    Map<String, String> options = new HashMap<>(primitive.options());
    // A stop inherits the options of its start, which must not revive a withdrawn waiver.
    StopWaiver.denyUnlessSet(primitive.agent(), options);
    return FormerSettings.select(options, task -> optionsToKeep(primitive, task));
  }

  private Map<String, String> optionsToKeep(PrimitiveDefinition primitive, TaskName task) {
    Operation operation = operations.findOrCreate(primitive, task, 0);
    Map<String, String> options = new HashMap<>(operation.options());
    // Zero keeps the timeout implied, even if a default is stated later.
    long timeoutMs = operation.hasStatedTimeout() ? operation.timeoutMs() : 0;
    options.put(OperationOptions.TIMEOUT, timeoutMs + "ms");
    // Whether a failed demotion may be ignored depends on options that are not kept.
    if (task == Task.DEMOTE && operation.onFail() == OnFail.IGNORE) {
      options.remove(OperationOptions.ON_FAIL);
    }
    // A blocked demotion would leave the primary beside its successor, so the stop must follow.
    if (task == Task.DEMOTE && operation.onFail() == OnFail.BLOCK) {
      options.put(OperationOptions.ON_FAIL, "stop");
    }
    return options;
  }

  /** Returns a primitive's agent with its parameters on a node. */
  public ConfiguredAgent agentOn(PrimitiveDefinition primitive, String nodeName) {
    NodeTable.NodeEntry node = nodes.byName(nodeName);
    return new ConfiguredAgent(
        primitive.name(),
        primitive.agent().toString(),
        primitive.agent().type(),
        parameters.resolve(primitive, node == null ? nodeName : node.id()));
  }
}
