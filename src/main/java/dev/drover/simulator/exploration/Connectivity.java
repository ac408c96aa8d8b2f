package dev.drover.simulator.exploration;

import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.AgentTrait;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.task.Task;
import dev.drover.simulator.cluster.MachineSnapshot;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A node attribute in which a well-known agent reports that the network works.
 *
 * @param healthyValue what the agent sets if all its targets answer; if none does, it sets 0
 */
record Connectivity(String primitive, String attribute, long healthyValue) {
  static List<Connectivity> allOf(Configuration configuration) {
    return configuration.allResources().flatMap(resource -> of(resource).stream()).toList();
  }

  private static Optional<Connectivity> of(ResourceConfig resource) {
    AgentId agent = resource.agent();
    if (agent == null || !agent.standard().equals("ocf")) {
      return Optional.empty();
    }
    Map<String, String> parameters = SettingSet.combine(resource.parameters());
    long multiplier = ValueParser.parseLong(parameters.getOrDefault("multiplier", ""), 1);
    if (AgentTrait.PING.appliesTo(agent)) {
      int hosts = parameters.getOrDefault("host_list", "").strip().split("\\s+", -1).length;
      return Optional.of(
          new Connectivity(
              resource.id(), parameters.getOrDefault("name", "pingd"), hosts * multiplier));
    }
    if (AgentTrait.LINK_MONITOR.appliesTo(agent)) {
      String usualName = "ethmonitor-" + parameters.getOrDefault("interface", "");
      return Optional.of(
          new Connectivity(resource.id(), parameters.getOrDefault("name", usualName), multiplier));
    }
    return Optional.empty();
  }

  /**
   * Returns the events that set the attribute at each start, and where the agent runs without a
   * recorded value.
   */
  List<ScenarioEvent> setUp(ClusterState state) {
    String value = Long.toString(healthyValue);
    List<ScenarioEvent> events = new ArrayList<>();
    events.add(
        new AgentEvent.AgentSetsAttribute(
            primitive, Task.START.text(), null, null, attribute, value, false));
    for (NodeState node : state.status().nodes()) {
      if (isAmong(node.activeResources()) && !node.attributes().containsKey(attribute)) {
        events.add(new NodeEvent.AttributeChanged(node.name(), attribute, value));
      }
    }
    return events;
  }

  String assumption() {
    return "%s sets `%s` to %d when it starts.".formatted(primitive, attribute, healthyValue);
  }

  /** Returns the loss of the targets on each node where the agent runs, and on all of them. */
  List<Fault> faults(MachineSnapshot machines) {
    List<String> nodes =
        machines.answering().stream()
            .filter(node -> isAmong(machines.services().getOrDefault(node, Map.of()).keySet()))
            .toList();
    List<Fault> faults = new ArrayList<>();
    nodes.forEach(node -> faults.add(loss(List.of(node), "on " + node)));
    if (nodes.size() > 1) {
      faults.add(loss(nodes, "everywhere"));
    }
    return faults;
  }

  private Fault loss(List<String> nodes, String place) {
    return Fault.of(
        Fault.Kind.ATTRIBUTE_CHANGE,
        "%s drops to 0 %s".formatted(attribute, place),
        nodes.stream()
            .<ScenarioEvent>map(node -> new NodeEvent.AttributeChanged(node, attribute, "0"))
            .toList());
  }

  private boolean isAmong(Set<String> services) {
    return services.stream().anyMatch(service -> ServiceNames.isInstanceOf(service, primitive));
  }
}
