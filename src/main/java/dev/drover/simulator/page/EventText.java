package dev.drover.simulator.page;

import dev.drover.model.fact.ValueParser;
import dev.drover.simulator.scenario.ConfigurationChange;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.util.Map;
import java.util.stream.Collectors;

/** Describes an event in a timeline. JSON keeps the event's own description. */
final class EventText {
  private EventText() {}

  static String of(ScenarioEvent event) {
    if (event instanceof ConfigurationChange.NodeAttributes change) {
      return describe(change.node(), change.values());
    } else if (event instanceof ConfigurationChange.ResourceOptions change) {
      return describe(change.resource(), change.values());
    } else if (event instanceof ConfigurationChange.ClusterOptions change) {
      return describe("the cluster", change.values());
    }
    return event.description();
  }

  private static String describe(String owner, Map<String, String> values) {
    return values.entrySet().stream()
        .map(each -> describe(owner, each.getKey(), each.getValue()))
        .collect(Collectors.joining(", "));
  }

  private static String describe(String owner, String name, String value) {
    boolean isOn = ValueParser.isTrue(value);
    return switch (name) {
      case "standby" -> owner + (isOn ? " goes into standby" : " leaves standby");
      case "maintenance" -> owner + (isOn ? " enters maintenance" : " leaves maintenance");
      default ->
          value.isEmpty()
              ? "%s of %s is removed".formatted(name, owner)
              : "%s gets %s=%s".formatted(owner, name, value);
    };
  }
}
