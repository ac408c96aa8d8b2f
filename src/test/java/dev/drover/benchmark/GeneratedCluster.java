package dev.drover.benchmark;

import dev.drover.model.AgentId;
import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.Score;
import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.OrderConstraint;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Generates a cluster of groups with three primitives each, on equal nodes that have just started.
 * Random constraints prefer or ban nodes, and relate groups to earlier ones. The same seed always
 * gives the same cluster.
 */
final class GeneratedCluster {
  private static final int GROUP_SIZE = 3;

  private final Random random;
  private final List<LocationConstraint> locations = new ArrayList<>();
  private final List<ColocationConstraint> colocations = new ArrayList<>();
  private final List<OrderConstraint> orders = new ArrayList<>();

  private GeneratedCluster(long seed) {
    random = new Random(seed);
  }

  /** Generates the cluster for a size and a seed. */
  static ClusterState of(ClusterSize size, long seed) {
    return new GeneratedCluster(seed).create(size);
  }

  private ClusterState create(ClusterSize size) {
    List<NodeConfig> nodes = new ArrayList<>();
    List<NodeState> states = new ArrayList<>();
    for (int i = 1; i <= size.nodes(); i++) {
      String id = Integer.toString(i);
      nodes.add(new NodeConfig(id, "node" + i, NodeKind.MEMBER, List.of(), List.of()));
      states.add(onlineNode(id, "node" + i));
    }
    List<ResourceConfig> resources = new ArrayList<>();
    resources.add(primitive("power", new AgentId("stonith", null, "fence_dummy")));
    for (int i = 1, left = size.primitives() - 1; left > 0; i++, left -= GROUP_SIZE) {
      resources.add(group(i, Math.min(GROUP_SIZE, left)));
      addConstraints(i, size.nodes());
    }
    Configuration configuration =
        new Configuration(
            List.of(),
            nodes,
            resources,
            locations,
            colocations,
            orders,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            List.of(),
            null);
    return new ClusterState(
        configuration, new ReportedClusterStatus(true, "1", null, states, List.of()));
  }

  private static NodeState onlineNode(String id, String name) {
    return new NodeState(
        id, name, false, "true", "online", "member", "member", Map.of(), Map.of(), Map.of(),
        List.of(), Map.of());
  }

  private static ResourceConfig group(int number, int members) {
    List<ResourceConfig> list = new ArrayList<>();
    for (int i = 1; i <= members; i++) {
      list.add(primitive(groupName(number) + "-" + i, new AgentId("ocf", "pacemaker", "Dummy")));
    }
    return new ResourceConfig(
        groupName(number),
        ResourceKind.GROUP,
        null,
        null,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        list,
        null);
  }

  private static ResourceConfig primitive(String id, AgentId agent) {
    OperationConfig monitor =
        new OperationConfig(id + "-monitor", "monitor", "10s", Map.of(), List.of(), List.of());
    return new ResourceConfig(
        id,
        ResourceKind.PRIMITIVE,
        agent,
        null,
        List.of(),
        List.of(),
        List.of(),
        List.of(monitor),
        List.of(),
        null);
  }

  private static String groupName(int number) {
    return "group" + number;
  }

  /** Adds random constraints. They refer to earlier groups only, so that they form no cycle. */
  private void addConstraints(int number, int nodes) {
    String group = groupName(number);
    if (random.nextInt(2) == 0) {
      addLocation("prefers", group, nodes, new Score(1 + random.nextInt(100)));
    }
    if (random.nextInt(10) == 0) {
      addLocation("shuns", group, nodes, Score.MINUS_INFINITY);
    }
    if (number > 1 && random.nextInt(5) == 0) {
      Score score = random.nextInt(4) == 0 ? Score.INFINITY : new Score(random.nextInt(200) - 100);
      colocations.add(
          new ColocationConstraint(
              "with-" + group,
              group,
              null,
              earlierGroup(number),
              null,
              null,
              score,
              null,
              List.of()));
    }
    if (number > 1 && random.nextInt(5) == 0) {
      String kind = random.nextInt(4) == 0 ? "Optional" : "Mandatory";
      orders.add(
          new OrderConstraint(
              "after-" + group,
              earlierGroup(number),
              null,
              group,
              null,
              kind,
              null,
              true,
              List.of()));
    }
  }

  private void addLocation(String prefix, String group, int nodes, Score score) {
    locations.add(
        new LocationConstraint(
            prefix + "-" + group,
            group,
            null,
            List.of(),
            null,
            "node" + (1 + random.nextInt(nodes)),
            score,
            List.of(),
            null));
  }

  private String earlierGroup(int number) {
    return groupName(1 + random.nextInt(number - 1));
  }
}
