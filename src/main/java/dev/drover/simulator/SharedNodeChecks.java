package dev.drover.simulator;

import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.status.NodeState;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.scenario.Expectation;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks which services run on the same node, or on nodes that have something in common. */
final class SharedNodeChecks {
  private final Configuration configuration;

  /** The time for which conditional node attributes are read. */
  private final Instant time;

  /** The nodes with the attributes that were reported for them. */
  private final List<NodeState> reportedNodes;

  SharedNodeChecks(Configuration configuration, Instant time, List<NodeState> reportedNodes) {
    this.configuration = configuration;
    this.time = time;
    this.reportedNodes = reportedNodes;
  }

  /** Describes two parts of the resources that run together; empty if there are none. */
  Optional<String> findTogether(
      Map<String, Map<String, Role>> running, Expectation.NeverTogether together) {
    Map<String, String> places =
        together.attribute() == null ? Map.of() : attributeByNode(together.attribute());
    for (String service : services(together.resource())) {
      for (String other : services(together.other())) {
        for (String node : nodes(running, service)) {
          for (String otherNode : nodes(running, other)) {
            if (node.equals(otherNode)) {
              return Optional.of(service + " and " + other + " run on " + node);
            }
            String place = places.get(node);
            if (place != null && place.equals(places.get(otherNode))) {
              return Optional.of(
                  "%s runs on %s and %s on %s, both with %s=%s"
                      .formatted(service, node, other, otherNode, together.attribute(), place));
            }
          }
        }
      }
    }
    return Optional.empty();
  }

  /** Describes a node that runs too many resources; empty if there is none. */
  Optional<String> findTooMany(
      Map<String, Map<String, Role>> running, Expectation.AtMostOnNode limit) {
    for (String node : running.keySet()) {
      List<String> resources =
          limit.resources().isEmpty()
              ? running.get(node).keySet().stream().filter(this::isNoFencingDevice).toList()
              : limit.resources().stream()
                  .filter(resource ->
                      services(resource).stream()
                          .anyMatch(service -> nodes(running, service).contains(node)))
                  .toList();
      if ((limit.node() == null || limit.node().equals(node)) && resources.size() > limit.count()) {
        return Optional.of(node + " runs " + String.join(", ", resources));
      }
    }
    return Optional.empty();
  }

  private boolean isNoFencingDevice(String service) {
    return configuration.resources().stream()
        .filter(resource -> resource.agent() != null && resource.agent().isFenceDevice())
        .noneMatch(device -> ServiceNames.isInstanceOf(service, device.id()));
  }

  private List<String> services(String resource) {
    return ServiceNames.primitivesOf(configuration, resource).toList();
  }

  private static Set<String> nodes(Map<String, Map<String, Role>> running, String service) {
    return SimulatedMachines.rolesByMachine(running, service).keySet();
  }

  private Map<String, String> attributeByNode(String attribute) {
    Map<String, String> values = new HashMap<>();
    for (NodeConfig node : configuration.nodes()) {
      String value =
          SettingResolver.resolve(node.attributes(), ConditionContext.atTime(time)).get(attribute);
      if (value != null) {
        values.put(node.name(), value.toLowerCase(Locale.ROOT));
      }
    }
    for (NodeState node : reportedNodes) {
      String value = node.attributes().get(attribute);
      if (value != null) {
        values.put(node.name(), value.toLowerCase(Locale.ROOT));
      }
    }
    return values;
  }
}
