package dev.drover.simulator.reader;

import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.Prose;
import dev.drover.format.yaml.ConstraintReader;
import dev.drover.format.yaml.KnownNames;
import dev.drover.format.yaml.MapReader;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.SettingReader;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.simulator.scenario.ChainEvent;
import dev.drover.simulator.scenario.ConfigurationChange;
import dev.drover.simulator.scenario.Expectation.ActionPattern;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.signer.chain.Chain;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** Reads the events of a scenario step. Each event is a map with one key, which names the event. */
final class ScenarioEventReader {
  private static final List<String> NETWORK_KEYS =
      List.of("splits", "without-reach", "link-breaks", "loses-clients", "regains-clients");

  static final List<String> EVENT_NAMES =
      List.of(
          "comes-up",
          "loses-power",
          "reboots",
          "stops-answering",
          "answers-again",
          "shuts-down",
          "fencing-requested",
          "confirmed-down",
          "standby",
          "unstandby",
          "switchover",
          "enters-maintenance",
          "leaves-maintenance",
          "reports",
          "node-attributes",
          "fails",
          "hangs",
          "takes",
          "fencing-takes",
          "repaired",
          "dies",
          "started-manually",
          "agent-sets",
          "check",
          "examination",
          "chain",
          "lags",
          "catches-up",
          "wait-skipped",
          "fence-device-fails",
          "fence-device-hangs",
          "fence-device-repaired",
          "quorum",
          "network",
          "ticket",
          "cleaned-up",
          "time-passes",
          "during",
          "leader",
          "cluster-options",
          "resource-options",
          "add-constraint",
          "remove-constraint",
          "remove-resource");

  /** The events whose readers expect one resource, node or constraint. */
  private static final Set<String> EVENTS_WITH_ONE_SUBJECT =
      Set.of(
          "reports",
          "node-attributes",
          "fails",
          "hangs",
          "takes",
          "fencing-takes",
          "repaired",
          "dies",
          "started-manually",
          "agent-sets",
          "check",
          "examination",
          "lags",
          "wait-skipped",
          "switchover",
          "cleaned-up",
          "resource-options",
          "remove-constraint",
          "remove-resource");

  /** How long a machine is away when it reboots, after the cluster has reacted to its loss. */
  private static final Duration BOOT_TIME = Duration.ofMinutes(1);

  private final ProblemCollector problemCollector;
  private final KnownNames names;
  private final List<String> witnesses;
  private final AgentEventReader agentEventReader;
  private final ActionPatternReader actionReader;

  ScenarioEventReader(ProblemCollector problemCollector, Configuration configuration) {
    this.problemCollector = problemCollector;
    this.names = KnownNames.of(configuration, problemCollector);
    this.witnesses = StatedWitnesses.of(configuration).orElse(List.of());
    this.agentEventReader = new AgentEventReader(problemCollector, names);
    this.actionReader = new ActionPatternReader(problemCollector, names);
  }

  /** Returns the parts of the events read so far that have no effect. */
  List<ScenarioWarning> warnings() {
    return actionReader.warnings();
  }

  List<ScenarioEvent> read(YamlNode node) {
    MapReader mapReader = MapReader.open(node, "an event", EVENT_NAMES, problemCollector);
    if (mapReader.entries().size() != 1) {
      if (node instanceof YamlNode.Mapping) {
        problemCollector.add(
            node.position(),
            new Prose(mapReader.entries().size() + " events"),
            "one event in each map");
      }
      return List.of();
    }
    String eventName = mapReader.entries().keySet().iterator().next();
    if (EVENTS_WITH_ONE_SUBJECT.contains(eventName)) {
      YamlNode written = mapReader.requiredNode(eventName);
      List<YamlNode> values = withOneName(written);
      if (!values.isEmpty() && values.get(0) != written) {
        return values.stream()
            .flatMap(value -> read(YamlNodes.withValue(node, eventName, value)).stream())
            .toList();
      }
    }
    return switch (eventName) {
      case "comes-up" -> readMachineEvents(mapReader, eventName, NodeEvent.Boots::new);
      case "loses-power" -> readMachineEvents(mapReader, eventName, NodeEvent.LosesPower::new);
      case "reboots" -> readReboot(mapReader, eventName);
      case "stops-answering" -> readMachineEvents(mapReader, eventName, NodeEvent.DaemonFails::new);
      case "answers-again" -> readMachineEvents(mapReader, eventName, NodeEvent.AnswersAgain::new);
      case "shuts-down" -> readNodeEvents(mapReader, eventName, NodeEvent.ShutsDown::new);
      case "fencing-requested" ->
          readNodeEvents(mapReader, eventName, NodeEvent.FencingRequested::new);
      case "confirmed-down" -> readNodeEvents(mapReader, eventName, NodeEvent.ConfirmedOff::new);
      case "standby" ->
          readNodeEvents(mapReader, eventName, attributeChange(Map.of("standby", "true")));
      case "unstandby" ->
          readNodeEvents(mapReader, eventName, attributeChange(Map.of("standby", "")));
      case "switchover" -> List.of(readSwitchover(mapReader.requiredNode(eventName)));
      case "enters-maintenance" -> readMaintenance(mapReader, eventName, "true");
      case "leaves-maintenance" -> readMaintenance(mapReader, eventName, "");
      case "reports" -> List.of(readReportedAttribute(mapReader.requiredNode(eventName)));
      case "node-attributes" -> List.of(readNodeAttributes(mapReader.requiredNode(eventName)));
      case "quorum" ->
          List.of(
              new ScenarioEvent.QuorumChanged(
                  "regained".equals(mapReader.oneOf(eventName, List.of("lost", "regained")))));
      case "network" -> List.of(readNetwork(mapReader, eventName));
      case "chain" -> List.of(readChain(mapReader, eventName));
      case "lags" -> List.of(readLag(mapReader.requiredNode(eventName)));
      case "catches-up" ->
          readNodeEvents(
              mapReader, eventName, name -> new ChainEvent.NodeLags(name, Duration.ZERO));
      case "wait-skipped" ->
          List.of(
              new ScenarioEvent.HandoverSkipped(mapReader.name(eventName, names::checkResource)));
      case "ticket" -> List.of(readTicket(mapReader.requiredNode(eventName)));
      case "cleaned-up" -> List.of(readCleanup(mapReader, eventName));
      case "time-passes" ->
          List.of(
              new ScenarioEvent.TimePasses(
                  Objects.requireNonNullElse(mapReader.duration(eventName), Duration.ZERO)));
      case "during" -> readDuring(mapReader.requiredNode(eventName));
      case "leader" ->
          List.of(
              "rechecks".equals(mapReader.oneOf(eventName, List.of("changes", "rechecks")))
                  ? new ScenarioEvent.ClusterRechecks()
                  : new ScenarioEvent.LeaderChanges());
      case "cluster-options" ->
          List.of(
              new ConfigurationChange.ClusterOptions(
                  readChanges(mapReader.requiredNode(eventName), true, OptionScope.CLUSTER)));
      case "resource-options" -> List.of(readResourceOptions(mapReader.requiredNode(eventName)));
      case "add-constraint" ->
          List.of(
              new ConfigurationChange.ConstraintsAdded(
                  new ConstraintReader(problemCollector, names)
                      .read(List.of(mapReader.requiredNode(eventName)))));
      case "remove-constraint" ->
          List.of(
              new ConfigurationChange.ConstraintRemoved(
                  mapReader.name(eventName, names::checkConstraint)));
      case "remove-resource" ->
          List.of(
              new ConfigurationChange.ResourceRemoved(
                  mapReader.name(eventName, names::checkResource)));
      default -> agentEventReader.read(mapReader, eventName);
    };
  }

  /**
   * Returns the value of an event once for each name in it. A list of names may replace a single
   * one.
   */
  private static List<YamlNode> withOneName(YamlNode value) {
    if (value instanceof YamlNode.Sequence list) {
      return list.items();
    }
    for (String key : List.of("resource", "node", "on")) {
      if (value instanceof YamlNode.Mapping map
          && map.entries().containsKey(key)
          && map.entries().get(key).value() instanceof YamlNode.Sequence names) {
        return names.items().stream()
            .flatMap(name -> withOneName(YamlNodes.withValue(value, key, name)).stream())
            .toList();
      }
    }
    return List.of(value);
  }

  private List<ScenarioEvent> readNodeEvents(
      MapReader mapReader, String key, Function<String, ScenarioEvent> event) {
    return mapReader.names(key, names::checkNode).stream().map(event).toList();
  }

  /** Reads events that can also happen to a witness. */
  private List<ScenarioEvent> readMachineEvents(
      MapReader mapReader, String key, Function<String, ScenarioEvent> event) {
    return mapReader.names(key, this::checkNodeOrWitness).stream().map(event).toList();
  }

  private List<ScenarioEvent> readReboot(MapReader mapReader, String key) {
    List<String> nodes = mapReader.names(key, this::checkNodeOrWitness);
    List<ScenarioEvent> events = new ArrayList<>();
    nodes.forEach(node -> events.add(new NodeEvent.LosesPower(node)));
    events.add(new ScenarioEvent.TimePasses(BOOT_TIME));
    nodes.forEach(node -> events.add(new NodeEvent.Boots(node)));
    return events;
  }

  private void checkNodeOrWitness(String name, TextPosition position) {
    if (!witnesses.contains(name)) {
      names.checkNode(name, position);
    }
  }

  private static Function<String, ScenarioEvent> attributeChange(Map<String, String> values) {
    return name -> new ConfigurationChange.NodeAttributes(name, values);
  }

  /** Reads a change of maintenance mode for {@code cluster}, or for nodes and resources by name. */
  private List<ScenarioEvent> readMaintenance(MapReader mapReader, String key, String value) {
    List<ScenarioEvent> events = new ArrayList<>();
    for (YamlNode.Scalar each : mapReader.texts(key)) {
      String name = each.value();
      if (name.equals("cluster")) {
        events.add(new ConfigurationChange.ClusterOptions(Map.of("maintenance-mode", value)));
      } else if (names.hasNode(name) && names.isPlainResource(name)) {
        problemCollector.add(
            each.position(),
            name,
            "a name that only a node or only a resource has",
            "use `node-attributes` or `resource-options` with `maintenance`");
      } else if (names.hasNode(name)) {
        events.add(new ConfigurationChange.NodeAttributes(name, Map.of("maintenance", value)));
      } else {
        names.checkResourceOrNode(name, each.position());
        events.add(new ConfigurationChange.ResourceOptions(name, Map.of("maintenance", value)));
      }
    }
    return events;
  }

  private List<ScenarioEvent> readDuring(YamlNode node) {
    MapReader mapReader =
        MapReader.open(
            node,
            "events during an action",
            List.of("action", "event", "occurrence", "optional"),
            problemCollector);
    ActionPattern action =
        actionReader.read(
            new YamlNode.Scalar(
                mapReader.requiredText("action"), false, mapReader.valuePosition("action")));
    YamlNode written = mapReader.requiredNode("event");
    List<ScenarioEvent> events = new ArrayList<>();
    for (YamlNode item : YamlNodes.items(written)) {
      List<ScenarioEvent> read = read(item);
      if (read.stream().anyMatch(ScenarioEvent.TimePasses.class::isInstance)) {
        problemCollector.add(
            item.position(), "time-passes", "an event that takes no time during an action");
      }
      events.addAll(read);
    }
    int occurrence = mapReader.integer("occurrence", 1, 1_000_000, 1);
    boolean isOptional = mapReader.booleanValue("optional", false);
    return action == null
        ? List.of()
        : List.of(new ScenarioEvent.During(action, events, occurrence, isOptional));
  }

  private ScenarioEvent readReportedAttribute(YamlNode node) {
    MapReader mapReader =
        MapReader.open(node, "a report", List.of("node", "name", "value"), problemCollector);
    String name = mapReader.name("node", names::checkNode);
    String value = mapReader.hasKey("value") ? mapReader.text("value") : "";
    return new NodeEvent.AttributeChanged(
        name, mapReader.requiredText("name"), value == null ? "" : value);
  }

  private ScenarioEvent readNodeAttributes(YamlNode node) {
    MapReader mapReader =
        MapReader.open(node, "a change of a node", List.of("node", "values"), problemCollector);
    String name = mapReader.name("node", names::checkNode);
    return new ConfigurationChange.NodeAttributes(
        name, readChanges(mapReader.requiredNode("values"), false, OptionScope.NODE));
  }

  private ScenarioEvent readResourceOptions(YamlNode node) {
    MapReader mapReader =
        MapReader.open(
            node, "a change of a resource", List.of("resource", "values"), problemCollector);
    String name = mapReader.name("resource", names::checkResource);
    OptionScope[] scopes = {OptionScope.RESOURCE, OptionScope.CLONE, OptionScope.GROUP};
    return new ConfigurationChange.ResourceOptions(
        name, readChanges(mapReader.requiredNode("values"), true, scopes));
  }

  private ScenarioEvent readNetwork(MapReader mapReader, String key) {
    YamlNode value = mapReader.requiredNode(key);
    if (value instanceof YamlNode.Scalar) {
      mapReader.oneOf(key, List.of("heals"));
      return new ScenarioEvent.NetworkHeals();
    }
    MapReader splits = MapReader.open(value, "the network", NETWORK_KEYS, problemCollector);
    if (splits.hasKey("loses-clients") || splits.hasKey("regains-clients")) {
      return readClientNetwork(splits);
    }
    if (splits.hasKey("link-breaks")) {
      return readLink(splits);
    }
    List<List<String>> partitions = new ArrayList<>();
    Set<String> seen = new LinkedHashSet<>();
    for (YamlNode each : splits.items("splits")) {
      List<YamlNode.Scalar> members = splits.texts(each, "a partition");
      for (YamlNode.Scalar member : members) {
        checkNodeOrWitness(member.value(), member.position());
        if (!seen.add(member.value())) {
          problemCollector.add(
              member.position(), member.value(), "each node in one partition only");
        }
      }
      partitions.add(members.stream().map(YamlNode.Scalar::value).toList());
    }
    if (partitions.size() < 2) {
      problemCollector.add(
          value.position(),
          new Prose(partitions.size() + " partitions"),
          "`splits` with at least two lists of nodes");
    }
    List<YamlNode.Scalar> withoutReach =
        splits.hasKey("without-reach")
            ? splits.texts(splits.requiredNode("without-reach"), "nodes")
            : List.of();
    withoutReach.forEach(node -> checkNodeOrWitness(node.value(), node.position()));
    return new ScenarioEvent.NetworkSplits(
        List.copyOf(partitions), withoutReach.stream().map(YamlNode.Scalar::value).toList());
  }

  private ScenarioEvent readClientNetwork(MapReader network) {
    boolean works = !network.hasKey("loses-clients");
    String key = works ? "regains-clients" : "loses-clients";
    YamlNode value = network.requiredNode(key);
    List<YamlNode.Scalar> nodes = network.texts(value, "nodes");
    nodes.forEach(node -> checkNodeOrWitness(node.value(), node.position()));
    if (NETWORK_KEYS.stream().filter(network::hasKey).count() > 1) {
      problemCollector.add(value.position(), key, "it in an event of its own");
    }
    return new ScenarioEvent.ClientNetworkChanged(
        nodes.stream().map(YamlNode.Scalar::value).toList(), works);
  }

  private ScenarioEvent readLink(MapReader network) {
    YamlNode value = network.requiredNode("link-breaks");
    List<YamlNode.Scalar> ends = network.texts(value, "two nodes");
    ends.forEach(end -> checkNodeOrWitness(end.value(), end.position()));
    List<String> names = ends.stream().map(YamlNode.Scalar::value).toList();
    if (network.hasKey("splits") || network.hasKey("without-reach")) {
      problemCollector.add(
          value.position(), "link-breaks", "it in an event of its own, without a split");
    }
    if (names.size() != 2 || names.get(0).equals(names.get(1))) {
      problemCollector.add(value.position(), String.join(", ", names), "two different nodes");
      return new ScenarioEvent.NetworkHeals();
    }
    return new ScenarioEvent.LinkBreaks(names.get(0), names.get(1));
  }

  private ScenarioEvent readChain(MapReader mapReader, String key) {
    YamlNode value = mapReader.requiredNode(key);
    if (value instanceof YamlNode.Scalar) {
      return "resumes".equals(mapReader.oneOf(key, List.of("halts", "resumes")))
          ? new ChainEvent.Resumes()
          : new ChainEvent.Halts();
    }
    MapReader fields =
        MapReader.open(value, "the chain", List.of("block-interval"), problemCollector);
    fields.requiredText("block-interval");
    Duration interval =
        Objects.requireNonNullElse(fields.duration("block-interval"), Chain.DEFAULT_INTERVAL);
    if (interval.toMillis() <= 0) {
      problemCollector.add(fields.requiredNode("block-interval"), "a time of at least 1ms");
    }
    return new ChainEvent.IntervalChanges(interval);
  }

  private ScenarioEvent readSwitchover(YamlNode node) {
    MapReader fields =
        MapReader.open(node, "a switchover", List.of("resource", "to"), problemCollector);
    return new ScenarioEvent.Switchover(
        fields.name("resource", names::checkResource), fields.name("to", names::checkNode));
  }

  private ScenarioEvent readLag(YamlNode node) {
    MapReader fields = MapReader.open(node, "a lag", List.of("node", "by"), problemCollector);
    return new ChainEvent.NodeLags(fields.name("node", names::checkNode), fields.duration("by"));
  }

  private ScenarioEvent readTicket(YamlNode node) {
    MapReader mapReader = MapReader.open(node, "a ticket", List.of("name", "is"), problemCollector);
    mapReader.requiredText("is");
    String word = mapReader.oneOf("is", List.of("granted", "revoked", "standby"));
    return new ScenarioEvent.TicketChanged(
        mapReader.requiredText("name"), !"revoked".equals(word), "standby".equals(word));
  }

  private ScenarioEvent readCleanup(MapReader mapReader, String key) {
    YamlNode value = mapReader.requiredNode(key);
    if (value instanceof YamlNode.Scalar text) {
      boolean everything = text.value().equals("everything");
      if (!everything) {
        names.checkResource(text.value(), text.position());
      }
      return new ScenarioEvent.FailuresCleanedUp(everything ? null : text.value(), null);
    }
    MapReader fields =
        MapReader.open(value, "a cleanup", List.of("resource", "on"), problemCollector);
    String resource = fields.text("resource");
    String node = fields.text("on");
    if (resource != null) {
      names.checkResource(resource, fields.valuePosition("resource"));
    }
    if (node != null) {
      names.checkNode(node, fields.valuePosition("on"));
    }
    return new ScenarioEvent.FailuresCleanedUp(resource, node);
  }

  /** Reads changed option values. An empty value removes the option. */
  private Map<String, String> readChanges(
      YamlNode node, boolean mustBeKnown, OptionScope... scopes) {
    MapReader mapReader = MapReader.openWithAnyKeys(node, "values", problemCollector);
    Map<String, String> values = mapReader.textsOrEmpty();
    Map<String, YamlNode.Entry> remaining = new LinkedHashMap<>(mapReader.entries());
    values.forEach(
        (name, value) -> remaining.compute(name, (key, field) -> value.isEmpty() ? null : field));
    YamlNode checked = new YamlNode.Mapping(remaining, node.position());
    SettingReader settings = new SettingReader(problemCollector);
    if (mustBeKnown) {
      settings.readOptions(checked, "changed", scopes);
    } else {
      settings.readValues(checked, "changed", scopes);
    }
    return values;
  }
}
