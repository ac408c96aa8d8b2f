package dev.drover.scheduler.facts;

import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ConfiguredAgent;
import dev.drover.model.status.ClusterState;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/** Resolves the options and parameters of the configured primitives, outside a decision. */
public final class PrimitiveSettings {
  private final NodeTable nodes;
  private final ResourceDefinitions definitions;
  private final AgentParameterResolver parameters;

  /** Reads all primitives except those in bundles, which run inside containers. */
  public PrimitiveSettings(ClusterState state, Instant now) {
    Configuration configuration = state.configuration();
    nodes = new NodeTable(state, new ImpliedResources(state), now);
    definitions =
        new ResourceDefinitions(
            configuration.resources().stream()
                .filter(each -> each.kind() != ResourceKind.BUNDLE)
                .toList(),
            configuration.resourceDefaults(),
            now);
    parameters = new AgentParameterResolver(nodes, new OperationFacts(List.of(), now), now);
  }

  public Collection<PrimitiveDefinition> primitives() {
    return definitions.primitives().values();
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
