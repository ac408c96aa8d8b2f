package dev.drover.format.yaml;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.OptionDefinition.OptionType;
import dev.drover.format.Prose;
import dev.drover.format.configuration.ConfigurationBuilder;
import dev.drover.format.configuration.DurationLimit;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.model.CompoundDuration;
import dev.drover.model.DurationParser;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the operations of a resource from a cluster file. The file has a map such as {@code
 * {monitor: 10s, start: {timeout: 1min}}}, or a list if an operation occurs more than once.
 */
public final class OperationReader {
  public static final List<String> NAMES =
      Task.texts(
          Task.MONITOR,
          Task.START,
          Task.STOP,
          Task.PROMOTE,
          Task.DEMOTE,
          Task.MIGRATE_TO,
          Task.MIGRATE_FROM,
          Task.NOTIFY,
          Task.RELOAD,
          Task.RELOAD_AGENT,
          Task.VALIDATE_ALL,
          Task.META_DATA);

  private final ProblemCollector problems;
  private final SettingReader settingReader;
  private final ConfigurationBuilder<TextPosition> builder;

  OperationReader(
      ProblemCollector problems,
      SettingReader settingReader,
      ConfigurationBuilder<TextPosition> builder) {
    this.problems = problems;
    this.settingReader = settingReader;
    this.builder = builder;
  }

  List<OperationConfig> read(@Nullable YamlNode node, String resource) {
    List<OperationConfig> operations = new ArrayList<>();
    if (node instanceof YamlNode.Sequence list) {
      for (YamlNode each : list.items()) {
        MapReader mapReader = MapReader.open(each, "an operation", keys("operation"), problems);
        String name = mapReader.requiredText("operation");
        checkName(name, mapReader.valuePosition("operation"));
        operations.add(builder.locate(readOperation(mapReader, name, resource), each.position()));
      }
    } else if (node != null) {
      MapReader.openWithAnyKeys(node, "operations", problems)
          .entries()
          .forEach((name, field) -> {
            checkName(name, field.keyPosition());
            operations.add(
                builder.locate(readOperation(field.value(), name, resource), field.keyPosition()));
          });
    }
    return node == null ? operations : withoutRepetitions(operations, node);
  }

  /**
   * Reports repeated intervals. Operations for different roles stay, because a CIB may have them.
   */
  private List<OperationConfig> withoutRepetitions(
      List<OperationConfig> operations, YamlNode node) {
    Set<String> keys = new HashSet<>();
    Map<String, OperationConfig> distinct = new LinkedHashMap<>();
    for (OperationConfig operation : operations) {
      String key = operation.name() + " with interval " + operation.interval();
      distinct.putIfAbsent(key + " " + operation.attributes().get("role"), operation);
      if (!keys.add(key)) {
        problems.add(
            node.position(),
            new Prose(key + " twice"),
            "each operation once with the same interval");
      }
    }
    return List.copyOf(distinct.values());
  }

  private void checkName(String name, TextPosition position) {
    if (!name.isEmpty() && !NAMES.contains(name)) {
      problems.addUnknownWord(
          position, name, "an operation: one of " + String.join(", ", NAMES), NAMES);
    }
  }

  private OperationConfig readOperation(YamlNode value, String name, String resource) {
    if (value instanceof YamlNode.Scalar && !name.isEmpty() && !NAMES.contains(name)) {
      // The name is already reported, and the intended operation may allow this short form.
      return new OperationConfig(resource + "-" + name, name, "0", Map.of(), List.of(), List.of());
    }
    if (value instanceof YamlNode.Scalar written && Task.MONITOR.matches(name)) {
      String interval = readInterval(written.value(), written.position());
      if (DurationParser.parse(interval).filter(Duration::isZero).isPresent()) {
        problems.addUnlessStored(
            written.position(),
            written.value(),
            "an interval above 0, such as 10s, because the resource is not monitored otherwise",
            null);
      }
      return new OperationConfig(
          resource + "-monitor-" + interval, name, interval, Map.of(), List.of(), List.of());
    }
    return readOperation(
        MapReader.open(value, "an operation", keys(null), problems), name, resource);
  }

  private OperationConfig readOperation(MapReader mapReader, String name, String resource) {
    String interval =
        readInterval(
            Objects.requireNonNullElse(mapReader.text("interval"), "0"),
            mapReader.valuePosition("interval"));
    if (Task.MONITOR.matches(name) && !mapReader.hasKey("interval")) {
      problems.addUnlessStored(
          mapReader.position(),
          "a monitor without `interval`",
          "that key",
          "use `interval: 0` to set the options of a probe");
    }
    Map<String, String> attributes = new LinkedHashMap<>();
    for (OptionDefinition option : OptionCatalogue.load().inScopes(OptionScope.OPERATION)) {
      String value = mapReader.text(option.name());
      if (value != null) {
        TextPosition position = mapReader.valuePosition(option.name());
        attributes.put(option.name(), settingReader.readValue(option, value, position));
      }
    }
    String id = resource + "-" + name + (interval.equals("0") ? "" : "-" + interval);
    return new OperationConfig(
        id,
        name,
        interval,
        attributes,
        settingReader.readOptions(
            mapReader.node("options"), id + "-options", OptionScope.OPERATION),
        settingReader.readValues(mapReader.node("parameters"), id + "-parameters"));
  }

  private String readInterval(String written, TextPosition position) {
    String interval = CompoundDuration.simplifyValues(written);
    String expected = "an interval: " + OptionType.DURATION.expectation();
    if (OptionType.DURATION.wasAccepted(interval)) {
      problems.addUnlessStored(position, interval, expected, null);
    } else if (!OptionType.DURATION.accepts(interval)) {
      problems.add(position, written, DurationLimit.addTo(expected, written));
    }
    return interval;
  }

  private static List<String> keys(@Nullable String first) {
    return Stream.of(
            Stream.ofNullable(first),
            Stream.of("interval", "options", "parameters"),
            OptionCatalogue.load().inScopes(OptionScope.OPERATION).stream()
                .map(OptionDefinition::name))
        .flatMap(keys -> keys)
        .toList();
  }
}
