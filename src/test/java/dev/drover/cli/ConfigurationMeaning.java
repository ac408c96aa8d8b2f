package dev.drover.cli;

import dev.drover.model.DurationParser;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.OrderConstraint;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Describes every field of a configuration, except for what has no meaning: generated ids, units of
 * time, defaults that are spelled out, empty sets, and the order of settings, operations, locations
 * and fencing levels.
 *
 * @param ids the ids of constraints and sets that count; those of resources always do
 * @param ordersResources whether the order of the top-level resources counts
 */
record ConfigurationMeaning(Set<String> ids, boolean ordersResources) {
  private static final Set<String> UNORDERED = Set.of("operations", "locations", "fencingLevels");

  /** Java would create the components and their accessors anew for each call. */
  private static final Map<Class<?>, RecordComponent[]> COMPONENTS = new ConcurrentHashMap<>();

  /** Returns a line for each item of each section. */
  List<String> describe(Configuration configuration) {
    List<String> lines = new ArrayList<>();
    fields(configuration)
        .forEach((section, value) -> {
          List<?> items = value instanceof List<?> list ? list : List.of(value);
          Stream<String> described = items.stream().map(item -> section + " " + item);
          lines.addAll(
              (section.equals("resources") && !ordersResources ? described.sorted() : described)
                  .toList());
        });
    return lines;
  }

  /** Sorts sets by falling score. Their order counts only among those of one score. */
  private static long precedence(Object item) {
    return item instanceof SettingSet set ? -set.score().value() : 0;
  }

  private Map<String, Object> fields(Record value) {
    Map<String, Object> fields = new TreeMap<>();
    for (RecordComponent component :
        COMPONENTS.computeIfAbsent(value.getClass(), Class::getRecordComponents)) {
      try {
        Object content = normalize(component.getName(), component.getAccessor().invoke(value));
        if (content != null && !content.equals(List.of()) && !content.equals(Map.of())) {
          fields.put(component.getName(), content);
        }
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
    }
    if (!(value instanceof ResourceConfig) && !ids.contains(String.valueOf(fields.get("id")))) {
      fields.remove("id");
    }
    if (value instanceof LocationConstraint location
        && location.rules().size() == 1
        && location.rules().get(0).role() == location.role()) {
      fields.remove("role");
    }
    if (value instanceof OrderConstraint) {
      fields.putIfAbsent("firstAction", "start");
      fields.putIfAbsent("thenAction", fields.get("firstAction"));
      fields.putIfAbsent("kind", "Mandatory");
    }
    return fields;
  }

  private Object normalize(String name, Object value) {
    if (value instanceof ConditionExpression.All all && all.parts().size() == 1) {
      return normalize(name, all.parts().get(0));
    }
    if (value instanceof ConditionExpression.Any any && any.parts().size() == 1) {
      return normalize(name, any.parts().get(0));
    }
    if (value instanceof ConditionExpression.DateTest date
        && date.operation().equals("in_range")
        && date.start() == null) {
      return normalize(
          name, new ConditionExpression.DateTest("lt", null, date.end(), Map.of(), Map.of()));
    }
    if (value instanceof ConditionExpression condition) {
      return condition.getClass().getSimpleName() + fields((Record) condition);
    }
    if (value instanceof LocationConstraint move && move.id().startsWith("cli-")) {
      // The end of a move depends on when it was made.
      return fields(move).toString().replaceAll("end=[^,]+", "end");
    }
    if (value instanceof Record record && !(value instanceof Score)) {
      return fields(record);
    }
    if (value instanceof List<?> list) {
      Stream<String> items =
          list.stream()
              .filter(item -> !(item instanceof SettingSet set && set.values().isEmpty()))
              .sorted(Comparator.comparingLong(ConfigurationMeaning::precedence))
              .map(item -> String.valueOf(normalize("", item)));
      return (UNORDERED.contains(name) ? items.sorted() : items).toList();
    }
    if (value instanceof Map<?, ?> map) {
      Map<Object, Object> sorted =
          new TreeMap<>(Comparator.comparing(key -> key.toString().replaceFirst("^x-", "")));
      map.forEach((key, each) -> sorted.put(key, normalize(key.toString(), each)));
      return sorted;
    }
    if (value instanceof String text && (name.equals("interval") || name.equals("timeout"))) {
      return DurationParser.parse(text).map(Object::toString).orElse(text);
    }
    return value == Role.STARTED ? null : value;
  }
}
