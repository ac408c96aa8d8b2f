package dev.drover.format.yaml;

import dev.drover.format.configuration.CheckMistake;
import dev.drover.model.CompoundDuration;
import dev.drover.model.RoleCommand;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.SettingSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts the sections {@code checks} and {@code roles} to resource options, and back. */
public final class CheckSections {
  private static final List<String> DURATION_KEYS =
      List.of(
          "interval", "timeout", "startup", "advances-within", "publish-interval", "slot-length");

  private CheckSections() {}

  /** Returns the options of a primitive, with one more set if it has these sections. */
  static List<SettingSet> read(
      MapReader primitive, String id, List<SettingSet> options, ProblemCollector problems) {
    Map<String, String> values = new LinkedHashMap<>();
    if (primitive.hasKey("checks")) {
      MapReader.openWithAnyKeys(primitive.requiredNode("checks"), "checks by name", problems)
          .entries()
          .forEach((name, entry) -> readCheck(name, entry, values, problems));
    }
    if (primitive.hasKey("roles")) {
      List<String> keys = Stream.of(RoleCommand.values()).map(RoleCommand::key).toList();
      MapReader roles = MapReader.open(primitive.requiredNode("roles"), "roles", keys, problems);
      keys.forEach(key -> values.put(RoleCommand.PREFIX + key, roles.requiredText(key)));
    }
    SettingSet added = SettingSet.unconditional(id + "-checks", values);
    return values.isEmpty() ? options : Stream.concat(options.stream(), Stream.of(added)).toList();
  }

  private static void readCheck(
      String name, YamlNode.Entry entry, Map<String, String> values, ProblemCollector problems) {
    if (!name.matches("[\\w-]{1,50}") || !(entry.value() instanceof YamlNode.Mapping)) {
      problems.add(entry.keyPosition(), name, "a named check such as `up: {tcp: HOST:PORT}`");
      return;
    }
    MapReader check = MapReader.open(entry.value(), "a check", CheckConfig.KEYS, problems);
    Map<String, String> settings = new LinkedHashMap<>();
    for (String key : check.entries().keySet()) {
      if (key.equals(CheckConfig.HEADERS)) {
        check
            .map(key)
            .forEach((header, value) -> settings.put(CheckConfig.HEADER_PREFIX + header, value));
      } else {
        readSetting(check, key)
            .filter(value -> CheckConfig.KEYS.contains(key))
            .ifPresent(value -> settings.put(key, value));
      }
    }
    for (String key : DURATION_KEYS) {
      settings.computeIfPresent(key, (same, value) -> CompoundDuration.simplifyValues(value));
    }
    CheckConfig read = new CheckConfig(name, settings);
    for (CheckMistake each : CheckMistake.findAll(read)) {
      boolean isHeader = each.key().startsWith(CheckConfig.HEADER_PREFIX);
      check.reject(isHeader ? CheckConfig.HEADERS : each.key(), each.found(), each.expected());
    }
    values.putAll(read.toOptions());
  }

  private static Optional<String> readSetting(MapReader check, String key) {
    YamlNode value = check.requiredNode(key);
    if (key.equals("post") && !(value instanceof YamlNode.Scalar)) {
      return Optional.of(JsonConversion.toJson(value));
    } else if (key.equals("status") && value instanceof YamlNode.Sequence) {
      return Optional.of(
          check.texts(key).stream().map(YamlNode.Scalar::value).collect(Collectors.joining(", ")));
    }
    return Optional.ofNullable(check.text(key));
  }

  private static YamlNode writeCheck(CheckConfig check) {
    Map<String, String> settings = new LinkedHashMap<>(check.settings());
    settings.keySet().removeIf(key -> key.startsWith(CheckConfig.HEADER_PREFIX));
    YamlNode.Mapping written = YamlNodes.texts(settings);
    return check.headers().isEmpty()
        ? written
        : YamlNodes.with(written, CheckConfig.HEADERS, YamlNodes.texts(check.headers()));
  }

  /** Returns the clone that the checks at the top of a file stand for. */
  static YamlNode nodeClone(YamlNode checks) {
    MapBuilder primitive = new MapBuilder().put("primitive", "node-check");
    primitive.put("agent", CheckConfig.NODE_AGENT.toString()).put("checks", checks);
    return new MapBuilder()
        .put("clone", "node-checks")
        .put("options", YamlNodes.texts(Map.of("allow-unhealthy-nodes", "true")))
        .put("of", primitive.build())
        .build();
  }

  /** Returns the sections for the options of a primitive. */
  static MapBuilder write(List<SettingSet> options) {
    Map<String, String> values = new TreeMap<>(SettingSet.combine(options));
    MapBuilder checks = new MapBuilder();
    CheckConfig.allIn(values).forEach(each -> checks.put(each.name(), writeCheck(each)));
    MapBuilder roles = new MapBuilder();
    Stream.of(RoleCommand.values())
        .forEach(each -> roles.put(each.key(), values.get(each.option())));
    return new MapBuilder()
        .put("checks", checks.buildUnlessEmpty())
        .put("roles", roles.buildUnlessEmpty());
  }
}
