package dev.drover.scheduler.facts;

import dev.drover.devices.FencingDeviceReader;
import dev.drover.devices.FencingDeviceReader.ParsedDevice;
import dev.drover.devices.FencingTopology;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Builds the fencing levels and devices of a cluster from its configuration and attributes. */
public final class FencingTopologyBuilder {
  private FencingTopologyBuilder() {}

  /**
   * Builds the topology. Transient attributes override configured ones.
   *
   * @param time decides which configured attributes are valid
   */
  public static FencingTopology build(ClusterState state, Instant time) {
    return build(state.configuration(), state.status().nodes(), time);
  }

  static FencingTopology build(Configuration configuration, List<NodeState> nodes, Instant time) {
    ConditionContext context = ConditionContext.atTime(time);
    Map<String, Map<String, String>> attributes = new HashMap<>();
    for (NodeConfig node : configuration.nodes()) {
      attributes.put(node.name(), SettingResolver.resolve(node.attributes(), context));
    }
    for (NodeState node : nodes) {
      attributes.computeIfAbsent(node.name(), name -> new HashMap<>()).putAll(node.attributes());
    }
    return new FencingTopology(configuration.fencingLevels(), attributes);
  }

  /** Reads the fencing devices of a configuration. */
  public static Stream<ParsedDevice> devices(Configuration configuration, Instant now) {
    return configuration
        .allResources()
        .filter(each -> each.agent() != null && each.agent().isFenceDevice())
        .map(device -> {
          AgentId agent = Objects.requireNonNull(device.agent());
          ConditionContext context = ConditionContext.atTime(now).withAgent(agent);
          return FencingDeviceReader.read(
              device.id(), agent.type(), SettingResolver.resolve(device.parameters(), context));
        });
  }
}
