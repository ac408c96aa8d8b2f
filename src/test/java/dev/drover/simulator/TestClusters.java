package dev.drover.simulator;

import dev.drover.model.AgentId;
import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.Configurations;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Creates cluster states for tests, with online members and resources without a history. */
public final class TestClusters {
  private TestClusters() {}

  public static ClusterState of(List<String> nodes, ResourceConfig... resources) {
    return of(Map.of(), nodes, resources);
  }

  static ClusterState of(
      Map<String, String> options, List<String> nodes, ResourceConfig... resources) {
    List<NodeConfig> configured = new ArrayList<>();
    List<NodeState> states = new ArrayList<>();
    for (String node : nodes) {
      configured.add(new NodeConfig("id-" + node, node, NodeKind.MEMBER, List.of(), List.of()));
      states.add(
          new NodeState(
              "id-" + node,
              node,
              false,
              "true",
              "online",
              "member",
              "member",
              Map.of(),
              Map.of(),
              Map.of(),
              List.of(),
              Map.of()));
    }
    Configuration configuration =
        Configurations.of(
            List.of(SettingSet.unconditional("options", options)), configured, List.of(resources));
    return new ClusterState(configuration, status(states));
  }

  private static ReportedClusterStatus status(List<NodeState> states) {
    return new ReportedClusterStatus(true, null, null, states, List.of());
  }

  public static ResourceConfig primitive(String id) {
    return primitive(id, new AgentId("ocf", "acme", "shop"), Map.of());
  }

  public static ResourceConfig device(String id, Map<String, String> parameters) {
    return primitive(id, new AgentId("stonith", null, "fence_acme"), parameters);
  }

  private static ResourceConfig primitive(
      String id, AgentId agent, Map<String, String> parameters) {
    return new ResourceConfig(
        id,
        ResourceKind.PRIMITIVE,
        agent,
        null,
        List.of(),
        List.of(SettingSet.unconditional(id + "-parameters", parameters)),
        List.of(),
        List.of(),
        List.of(),
        null);
  }

  public static ResourceConfig collective(String id, ResourceKind kind, ResourceConfig... members) {
    return new ResourceConfig(
        id, kind, null, null, List.of(), List.of(), List.of(), List.of(), List.of(members), null);
  }
}
