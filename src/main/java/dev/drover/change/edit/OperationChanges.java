package dev.drover.change.edit;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.CompoundDuration;
import dev.drover.model.DurationParser;
import dev.drover.model.Role;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Changes the operations of a resource by words such as {@code monitor interval=10s}. */
final class OperationChanges {
  /** An operation that a command names, with its settings. */
  record NamedOperation(String name, Map<String, String> settings) {}

  private static final String MONITOR = Task.MONITOR.text();
  private static final String INTERVAL = "interval";
  private static final String ROLE = "role";
  private static final String NAME = "operation";

  private OperationChanges() {}

  /** Reads operations; each word without an equals sign begins another one. */
  static List<NamedOperation> parse(List<String> words) {
    List<NamedOperation> operations = new ArrayList<>();
    for (String word : words) {
      if (word.contains("=")) {
        if (operations.isEmpty()) {
          throw new InvalidWordsException(word, "the name of an operation such as `monitor` first");
        }
        if (word.startsWith("id=")) {
          throw new InvalidWordsException(
              word, "an operation without `id`, because its name and interval identify it");
        }
        Map<String, String> settings = operations.get(operations.size() - 1).settings();
        SettingWords.parseOptions(List.of(word))
            .forEach((name, value) -> SettingWords.put(settings, name, value));
      } else {
        operations.add(new NamedOperation(word, new LinkedHashMap<>()));
      }
    }
    return operations;
  }

  /** Returns the operations of a new resource. */
  static @Nullable YamlNode create(List<NamedOperation> operations) {
    long names = operations.stream().map(NamedOperation::name).distinct().count();
    return names == operations.size()
        ? add(null, operations)
        : YamlNodes.list(operations.stream().map(OperationChanges::item).toList());
  }

  /** Returns a new operation. A monitor without an interval runs each minute. */
  private static YamlNode.Mapping item(NamedOperation operation) {
    YamlNode.Mapping item = changed(YamlNodes.texts(Map.of(NAME, operation.name())), operation);
    return operation.name().equals(MONITOR) && !item.entries().containsKey(INTERVAL)
        ? YamlNodes.with(item, INTERVAL, YamlNodes.text("1min"))
        : item;
  }

  /**
   * Changes the operation that {@link #find} selects, or adds one.
   *
   * @param old a map by name, or a list; null if there are no operations
   */
  static YamlNode apply(@Nullable YamlNode old, NamedOperation change) {
    List<YamlNode.Mapping> items = items(old);
    YamlNode.Mapping existing = find(old, change);
    if (existing == null) {
      return add(old, List.of(change));
    }
    if (old instanceof YamlNode.Mapping byName) {
      YamlNode.Mapping settings = settings(YamlNodes.get(byName, change.name()));
      YamlNode.Mapping edited = changed(settings, change);
      return edited.equals(settings)
          ? byName
          : YamlNodes.with(byName, change.name(), simplify(change.name(), edited));
    }
    return ClusterDocument.copyOf(
        old,
        items.stream()
            .<YamlNode>map(item -> item.equals(existing) ? changed(item, change) : item)
            .toList());
  }

  /** Finds the operation of the same name that a change selects by its role or interval. */
  static YamlNode.@Nullable Mapping find(@Nullable YamlNode operations, NamedOperation change) {
    List<YamlNode.Mapping> named =
        items(operations).stream().filter(item -> hasName(item, change)).toList();
    boolean hasRole = change.settings().containsKey(ROLE);
    boolean removesRole = "".equals(change.settings().get(ROLE));
    List<Predicate<YamlNode.Mapping>> criteria =
        List.of(
            item -> isSameRole(item, change) && isSameInterval(item, change),
            item -> hasRole && isSameRole(item, change),
            item -> isSameInterval(item, change),
            item -> isSameRole(item, change),
            item ->
                named.size() == 1
                    && (removesRole || (!hasRole && !change.settings().containsKey(INTERVAL))));
    return criteria.stream()
        .flatMap(criterion -> named.stream().filter(criterion))
        .findFirst()
        .orElse(null);
  }

  /** Returns the settings of an operation that a change does not name, as {@code name=value}. */
  static List<String> unnamedSettings(YamlNode.Mapping item, NamedOperation change) {
    Map<String, String> settings = allSettings(item);
    settings.keySet().removeAll(change.settings().keySet());
    if (DurationParser.parseMillisOrZero(
            CompoundDuration.simplify(settings.getOrDefault(INTERVAL, "0")))
        == 0) {
      settings.remove(INTERVAL);
    }
    return settings.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList();
  }

  /** Returns the settings of an operation with its parameters, and without its name. */
  static Map<String, String> allSettings(YamlNode.Mapping item) {
    Map<String, String> settings = new LinkedHashMap<>();
    item.entries()
        .forEach((key, entry) -> {
          if (entry.value() instanceof YamlNode.Mapping inner) {
            settings.putAll(allSettings(inner));
          } else if (entry.value() instanceof YamlNode.Scalar text && !key.equals(NAME)) {
            settings.put(key, text.value());
          }
        });
    return settings;
  }

  /** Adds operations, and keeps those of the same name. */
  static YamlNode add(@Nullable YamlNode old, List<NamedOperation> operations) {
    YamlNode result = old == null ? YamlNodes.map() : old;
    for (NamedOperation operation : operations) {
      if (result instanceof YamlNode.Mapping map && !map.entries().containsKey(operation.name())) {
        result =
            YamlNodes.with(
                map,
                operation.name(),
                simplify(operation.name(), YamlNodes.without(item(operation), NAME)));
      } else {
        List<YamlNode> items = new ArrayList<>(items(result));
        items.add(item(operation));
        result = YamlNodes.list(items);
      }
    }
    return result;
  }

  /** Finds the operation with the name and interval that a new one would have. */
  static YamlNode.@Nullable Mapping findConflict(
      @Nullable YamlNode operations, NamedOperation added) {
    String interval = Objects.requireNonNullElse(YamlNodes.getText(item(added), INTERVAL), "0");
    NamedOperation key = new NamedOperation(added.name(), Map.of(INTERVAL, interval));
    return items(operations).stream().filter(item -> matches(item, key)).findFirst().orElse(null);
  }

  /**
   * Removes the operations that have a name and all given settings.
   *
   * @return the same object if there is none
   */
  static @Nullable YamlNode remove(@Nullable YamlNode old, NamedOperation operation) {
    List<YamlNode> kept =
        items(old).stream()
            .filter(item -> !matches(item, operation))
            .<YamlNode>map(item -> item)
            .toList();
    if (kept.size() == items(old).size()) {
      return old;
    }
    return old instanceof YamlNode.Mapping map
        ? YamlNodes.without(map, operation.name())
        : YamlNodes.list(kept);
  }

  /** Returns whether an operation has a name and all given settings. Times are compared as such. */
  static boolean matches(YamlNode.Mapping item, NamedOperation operation) {
    Map<String, String> settings = allSettings(item);
    settings.putIfAbsent(INTERVAL, "0");
    return hasName(item, operation)
        && operation.settings().entrySet().stream()
            .allMatch(given -> {
              String value = settings.getOrDefault(given.getKey(), "");
              return value.equals(given.getValue())
                  || (DurationParser.parseTyped(value).isPresent()
                      && DurationParser.parseTyped(value)
                          .equals(DurationParser.parseTyped(given.getValue())));
            });
  }

  /** Sets whether all monitors are enabled. */
  static @Nullable YamlNode enableMonitors(@Nullable YamlNode old, boolean isEnabled) {
    YamlNode result = old;
    for (YamlNode.Mapping item : items(old)) {
      if (MONITOR.equals(YamlNodes.getText(item, NAME))) {
        Map<String, String> settings = new LinkedHashMap<>(allSettings(item));
        settings.keySet().retainAll(List.of(INTERVAL, ROLE));
        settings.put("enabled", isEnabled ? "" : "false");
        result = apply(result, new NamedOperation(MONITOR, settings));
      }
    }
    return result;
  }

  static boolean hasDisabledMonitor(@Nullable YamlNode operations) {
    return contains(operations, new NamedOperation(MONITOR, Map.of("enabled", "false")));
  }

  /** Returns whether any operation has a name and all given settings. */
  static boolean contains(@Nullable YamlNode operations, NamedOperation operation) {
    return items(operations).stream().anyMatch(item -> matches(item, operation));
  }

  private static boolean hasName(YamlNode.Mapping item, NamedOperation operation) {
    return operation.name().equals(YamlNodes.getText(item, NAME));
  }

  static List<YamlNode.Mapping> items(@Nullable YamlNode operations) {
    return operations == null
        ? List.of()
        : toList(operations).items().stream().map(YamlNode.Mapping.class::cast).toList();
  }

  private static YamlNode.Sequence toList(YamlNode operations) {
    if (!(operations instanceof YamlNode.Mapping byName)) {
      return (YamlNode.Sequence) operations;
    }
    List<YamlNode> items = new ArrayList<>();
    for (String name : byName.entries().keySet()) {
      YamlNode.Mapping item = YamlNodes.with(YamlNodes.map(), NAME, YamlNodes.text(name));
      for (var setting : settings(YamlNodes.get(byName, name)).entries().entrySet()) {
        item = YamlNodes.with(item, setting.getKey(), setting.getValue().value());
      }
      items.add(item);
    }
    return YamlNodes.list(items);
  }

  private static boolean isSameInterval(YamlNode.Mapping operation, NamedOperation change) {
    String interval = YamlNodes.getText(operation, INTERVAL);
    String other = change.settings().get(INTERVAL);
    return other != null
        && DurationParser.parseTyped(other)
            .equals(DurationParser.parseTyped(interval == null ? "0" : interval));
  }

  private static boolean isSameRole(YamlNode.Mapping operation, NamedOperation change) {
    return Role.parse(Objects.requireNonNullElse(YamlNodes.getText(operation, ROLE), ""))
        .equals(Role.parse(change.settings().getOrDefault(ROLE, "")));
  }

  /** Returns the settings of an operation, for which the file may have only an interval. */
  private static YamlNode.Mapping settings(@Nullable YamlNode operation) {
    if (operation instanceof YamlNode.Scalar interval && !interval.value().isEmpty()) {
      return YamlNodes.with(YamlNodes.map(), INTERVAL, operation);
    }
    return YamlNodes.asMap(operation);
  }

  private static YamlNode.Mapping changed(YamlNode.Mapping operation, NamedOperation change) {
    Map<String, String> settings = new LinkedHashMap<>();
    Map<String, String> parameters = new LinkedHashMap<>();
    change
        .settings()
        .forEach((name, value) -> (isSetting(name) ? settings : parameters).put(name, value));
    YamlNode result = SettingChanges.apply(operation, settings);
    YamlNode.Mapping map = YamlNodes.asMap(result);
    return parameters.isEmpty()
        ? map
        : ClusterDocument.withUnlessEmpty(
            map,
            "parameters",
            SettingChanges.apply(YamlNodes.get(map, "parameters"), parameters),
            List.of());
  }

  /**
   * Returns whether a name belongs to the operation and not to the agent, whose parameters for one
   * operation have names such as {@code OCF_CHECK_LEVEL}.
   */
  private static boolean isSetting(String name) {
    return name.equals(INTERVAL)
        || OptionCatalogue.load().find(name, OptionScope.OPERATION).isPresent()
        || !name.equals(name.toUpperCase(Locale.ROOT));
  }

  private static YamlNode simplify(String name, YamlNode.Mapping settings) {
    YamlNode interval = YamlNodes.get(settings, INTERVAL);
    return name.equals(MONITOR) && interval != null && settings.entries().size() == 1
        ? interval
        : settings;
  }
}
