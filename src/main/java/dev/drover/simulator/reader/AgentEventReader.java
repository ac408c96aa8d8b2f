package dev.drover.simulator.reader;

import dev.drover.format.yaml.KnownNames;
import dev.drover.format.yaml.MapReader;
import dev.drover.format.yaml.OperationReader;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.model.plan.Notification;
import dev.drover.model.task.Task;
import dev.drover.simulator.cluster.SimulatedAgents;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads scenario events about services, agents and fencing devices. */
final class AgentEventReader {
  /** The exit code for a failure without a more specific one. */
  private static final int GENERIC_ERROR = 1;

  private static final Duration LONGEST_TIME = Duration.ofDays(1);

  /** The calls of an agent. A probe is a monitor that does not recur. */
  private static final List<String> OPERATIONS =
      Stream.of(List.of("probe"), OperationReader.NAMES, Notification.labels())
          .flatMap(Collection::stream)
          .toList();

  private final ProblemCollector problemCollector;
  private final KnownNames names;

  AgentEventReader(ProblemCollector problemCollector, KnownNames names) {
    this.problemCollector = problemCollector;
    this.names = names;
  }

  List<ScenarioEvent> read(MapReader event, String eventName) {
    return switch (eventName) {
      case "fails" -> List.of(readFailure(event.requiredNode(eventName)));
      case "hangs" -> List.of(readHang(event.requiredNode(eventName)));
      case "takes" -> List.of(readOperationTime(event.requiredNode(eventName)));
      case "fencing-takes" -> List.of(readFencingTime(event.requiredNode(eventName)));
      case "repaired" -> List.of(readRepair(event.requiredNode(eventName)));
      case "dies" -> List.of(readServiceDeath(event.requiredNode(eventName)));
      case "started-manually" -> List.of(readManualStart(event.requiredNode(eventName)));
      case "agent-sets" -> List.of(readAttributeWrite(event.requiredNode(eventName)));
      case "check" -> List.of(readCheck(event.requiredNode(eventName)));
      case "examination" -> List.of(readExamination(event.requiredNode(eventName)));
      case "fence-device-fails" ->
          readDeviceEvents(event, eventName, AgentEvent.FencingDeviceFails::new);
      case "fence-device-hangs" ->
          readDeviceEvents(event, eventName, AgentEvent.FencingDeviceHangs::new);
      case "fence-device-repaired" ->
          readDeviceEvents(event, eventName, AgentEvent.FencingDeviceRepaired::new);
      default -> List.of();
    };
  }

  private List<ScenarioEvent> readDeviceEvents(
      MapReader event, String eventName, Function<String, ScenarioEvent> createEvent) {
    return event.names(eventName, names::checkFenceDevice).stream().map(createEvent).toList();
  }

  private ScenarioEvent readFailure(YamlNode node) {
    MapReader mapReader =
        MapReader.open(
            node,
            "a failure",
            List.of("resource", "operation", "on", "code", "times", "reason"),
            problemCollector);
    return new AgentEvent.OperationFails(
        readResource(mapReader),
        Objects.requireNonNullElse(readOperation(mapReader, true), Task.MONITOR.text()),
        names.readNode(mapReader, "on"),
        mapReader.integer("code", 1, 255, GENERIC_ERROR),
        readTimes(mapReader),
        mapReader.hasKey("reason") ? mapReader.requiredText("reason") : "");
  }

  private ScenarioEvent readHang(YamlNode node) {
    MapReader mapReader =
        MapReader.open(
            node, "a hang", List.of("resource", "operation", "on", "times"), problemCollector);
    return new AgentEvent.OperationHangs(
        readResource(mapReader),
        Objects.requireNonNullElse(readOperation(mapReader, true), Task.MONITOR.text()),
        names.readNode(mapReader, "on"),
        readTimes(mapReader));
  }

  private ScenarioEvent readOperationTime(YamlNode node) {
    List<String> keys = List.of("resource", "operation", "on", "time");
    MapReader mapReader = MapReader.open(node, "the time of an operation", keys, problemCollector);
    return new AgentEvent.OperationTakes(
        readResource(mapReader),
        Objects.requireNonNullElse(readOperation(mapReader, true), Task.START.text()),
        names.readNode(mapReader, "on"),
        readTime(mapReader));
  }

  private ScenarioEvent readFencingTime(YamlNode node) {
    MapReader mapReader =
        MapReader.open(node, "the time of a fencing", List.of("node", "time"), problemCollector);
    return new ScenarioEvent.FencingTakes(
        mapReader.name("node", names::checkNode), readTime(mapReader));
  }

  private Duration readTime(MapReader mapReader) {
    mapReader.requiredText("time");
    Duration time =
        Objects.requireNonNullElse(mapReader.duration("time"), SimulatedAgents.DEFAULT_DURATION);
    if (time.isZero() || time.compareTo(LONGEST_TIME) > 0) {
      problemCollector.add(mapReader.requiredNode("time"), "a time from 1 millisecond to 1 day");
    }
    return time;
  }

  private ScenarioEvent readRepair(YamlNode node) {
    MapReader mapReader =
        openWithShortForm(node, "a repair", List.of("resource", "operation", "on"));
    return new AgentEvent.AgentRepaired(
        readResource(mapReader), readOperation(mapReader, false), names.readNode(mapReader, "on"));
  }

  private ScenarioEvent readServiceDeath(YamlNode node) {
    MapReader mapReader =
        openWithShortForm(node, "the death of a service", List.of("resource", "on"));
    return new AgentEvent.ServiceDies(readResource(mapReader), names.readNode(mapReader, "on"));
  }

  private ScenarioEvent readManualStart(YamlNode node) {
    MapReader mapReader =
        MapReader.open(node, "a manual start", List.of("resource", "on"), problemCollector);
    String resource = readResource(mapReader);
    mapReader.requiredText("on");
    return new AgentEvent.ServiceStartedManually(
        resource, Objects.requireNonNullElse(names.readNode(mapReader, "on"), ""));
  }

  private ScenarioEvent readAttributeWrite(YamlNode node) {
    MapReader mapReader =
        MapReader.open(
            node,
            "an attribute that an agent sets",
            List.of("resource", "operation", "on", "node", "name", "value", "private"),
            problemCollector);
    String target = names.readNode(mapReader, "node");
    return new AgentEvent.AgentSetsAttribute(
        readResource(mapReader),
        Objects.requireNonNullElse(readOperation(mapReader, true), Task.START.text()),
        names.readNode(mapReader, "on"),
        target,
        mapReader.requiredText("name"),
        Objects.requireNonNullElse(mapReader.text("value"), ""),
        mapReader.booleanValue("private", false));
  }

  private ScenarioEvent readCheck(YamlNode node) {
    List<String> keys = List.of("name", "resource", "on", "fails", "value", "rises-per-minute");
    MapReader result = MapReader.open(node, "a result of a check", keys, problemCollector);
    String name = result.requiredText("name");
    String resource = result.hasKey("resource") ? readResource(result) : null;
    List<String> known = names.healthChecks(resource);
    if (!known.contains(name)) {
      problemCollector.addUnknownWord(result.valuePosition("name"), name, "a check's name", known);
    }
    boolean fails = result.booleanValue("fails", false);
    int rise = result.integer("rises-per-minute", 0, 1_000_000, 0);
    String value = null;
    if (!fails) {
      value = rise > 0 ? result.requiredText("value") : result.text("value");
    }
    String on = names.readNode(result, "on");
    return new ScenarioEvent.CheckReturns(name, resource, on, fails, value, rise);
  }

  private ScenarioEvent readExamination(YamlNode node) {
    List<String> keys = List.of("resource", "on", "fails", "reason", "missing-file");
    MapReader result = MapReader.open(node, "a result of an examination", keys, problemCollector);
    result.requiredText("on");
    String file = result.text("missing-file");
    String reason =
        Objects.requireNonNullElse(
            result.text("reason"),
            file == null ? "its examination has failed" : "`%s` does not exist".formatted(file));
    boolean fails = result.booleanValue("fails", file != null || result.hasKey("reason"));
    return new ScenarioEvent.ExaminationReturns(
        readResource(result),
        Objects.requireNonNullElse(names.readNode(result, "on"), ""),
        fails ? reason : null,
        file);
  }

  /** Opens a map. A plain name is a short form for a map with only the key {@code resource}. */
  private MapReader openWithShortForm(YamlNode node, String what, List<String> keys) {
    YamlNode map =
        node instanceof YamlNode.Scalar
            ? new YamlNode.Mapping(
                Map.of("resource", new YamlNode.Entry(node.position(), node)), node.position())
            : node;
    return MapReader.open(map, what, keys, problemCollector);
  }

  private String readResource(MapReader mapReader) {
    return mapReader.name("resource", names::checkResource);
  }

  private @Nullable String readOperation(MapReader mapReader, boolean isRequired) {
    if (isRequired) {
      mapReader.requiredText("operation");
    }
    return mapReader.oneOf("operation", OPERATIONS);
  }

  private int readTimes(MapReader mapReader) {
    boolean always =
        mapReader.node("times") instanceof YamlNode.Scalar text && text.value().equals("always");
    return always ? Integer.MAX_VALUE : mapReader.integer("times", 1, 1_000_000, 1);
  }
}
