package dev.drover.cli.configuration.edit;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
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
        operations
            .get(operations.size() - 1)
            .settings()
            .putAll(SettingWords.parseOptions(List.of(word)));
      } else {
        operations.add(new NamedOperation(word, new LinkedHashMap<>()));
      }
    }
    return operations;
  }

  /** Returns the operations of a new resource. A monitor without an interval runs each minute. */
  static @Nullable YamlNode create(List<NamedOperation> operations) {
    operations.stream()
        .filter(operation -> operation.name().equals(MONITOR))
        .forEach(monitor -> monitor.settings().putIfAbsent(INTERVAL, "1min"));
    long names = operations.stream().map(NamedOperation::name).distinct().count();
    if (names == operations.size()) {
      return apply(null, operations);
    }
    return YamlNodes.list(operations.stream().map(OperationChanges::item).toList());
  }

  private static YamlNode item(NamedOperation operation) {
    return changed(
        YamlNodes.with(YamlNodes.map(), NAME, YamlNodes.text(operation.name())), operation);
  }

  /**
   * Changes operations. One with the same name gets the new settings; if there are several, the one
   * with the same interval, or else the first with the same role.
   *
   * @param old a map by name, or a list; null if there are no operations
   */
  static @Nullable YamlNode apply(@Nullable YamlNode old, List<NamedOperation> changes) {
    YamlNode result = old;
    for (NamedOperation change : changes) {
      result = apply(result, change);
    }
    return result;
  }

  /** Adds operations, and keeps those of the same name. */
  static YamlNode add(@Nullable YamlNode old, List<NamedOperation> operations) {
    YamlNode result = old == null ? YamlNodes.map() : old;
    for (NamedOperation operation : operations) {
      boolean isNewName =
          result instanceof YamlNode.Mapping map && !map.entries().containsKey(operation.name());
      if (isNewName) {
        result = apply(result, operation);
      } else {
        List<YamlNode> items = new ArrayList<>(toList(result).items());
        items.add(item(operation));
        result = YamlNodes.list(items);
      }
    }
    return result;
  }

  /**
   * Removes operations by name, and by interval and role if they are given.
   *
   * @return the same object if there is none of them
   */
  static @Nullable YamlNode remove(@Nullable YamlNode old, List<NamedOperation> operations) {
    if (old == null) {
      return null;
    }
    List<YamlNode> items = new ArrayList<>(toList(old).items());
    boolean isRemoved =
        items.removeIf(
            item -> operations.stream().anyMatch(each -> isMeant((YamlNode.Mapping) item, each)));
    if (!isRemoved) {
      return old;
    }
    if (old instanceof YamlNode.Mapping map) {
      for (NamedOperation operation : operations) {
        boolean isConfigured =
            toList(old).items().stream()
                .anyMatch(item -> isMeant((YamlNode.Mapping) item, operation));
        if (isConfigured) {
          map = YamlNodes.without(map, operation.name());
        }
      }
      return map;
    }
    return YamlNodes.list(items);
  }

  private static boolean isMeant(YamlNode.Mapping item, NamedOperation operation) {
    return operation.name().equals(YamlNodes.getText(item, NAME))
        && (!operation.settings().containsKey(INTERVAL) || isSameInterval(item, operation))
        && (!operation.settings().containsKey(ROLE) || isSameRole(item, operation));
  }

  private static YamlNode apply(@Nullable YamlNode old, NamedOperation change) {
    if (old instanceof YamlNode.Sequence list) {
      return applyToList(list, change);
    }
    YamlNode.Mapping byName = old instanceof YamlNode.Mapping map ? map : YamlNodes.map();
    YamlNode existing = YamlNodes.get(byName, change.name());
    boolean isForAnotherRole =
        existing != null
            && change.settings().containsKey(INTERVAL)
            && change.settings().containsKey(ROLE)
            && !isSameRole(settings(existing), change)
            && !isSameInterval(settings(existing), change);
    return isForAnotherRole
        ? applyToList(toList(byName), change)
        : YamlNodes.with(
            byName, change.name(), simplify(change.name(), changed(settings(existing), change)));
  }

  private static YamlNode applyToList(YamlNode.Sequence list, NamedOperation change) {
    List<YamlNode> items = new ArrayList<>(list.items());
    List<Integer> sameName = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      if (items.get(i) instanceof YamlNode.Mapping item
          && change.name().equals(YamlNodes.getText(item, NAME))) {
        sameName.add(i);
      }
    }
    List<Predicate<YamlNode.Mapping>> criteria =
        List.of(
            item -> isSameInterval(item, change),
            item -> isSameRole(item, change),
            item -> sameName.size() == 1 && !change.settings().containsKey(ROLE));
    for (Predicate<YamlNode.Mapping> isMatch : criteria) {
      for (int i : sameName) {
        YamlNode.Mapping item = (YamlNode.Mapping) items.get(i);
        if (isMatch.test(item)) {
          items.set(i, changed(item, change));
          return YamlNodes.list(items);
        }
      }
    }
    items.add(item(change));
    return YamlNodes.list(items);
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
        && DurationParser.parse(other)
            .equals(DurationParser.parse(interval == null ? "0" : interval));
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
    return operation instanceof YamlNode.Mapping map ? map : YamlNodes.map();
  }

  private static YamlNode.Mapping changed(YamlNode.Mapping operation, NamedOperation change) {
    Map<String, String> settings = new LinkedHashMap<>();
    Map<String, String> parameters = new LinkedHashMap<>();
    change
        .settings()
        .forEach((name, value) -> (isSetting(name) ? settings : parameters).put(name, value));
    YamlNode result = SettingChanges.apply(operation, settings);
    YamlNode.Mapping map = result instanceof YamlNode.Mapping some ? some : YamlNodes.map();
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
