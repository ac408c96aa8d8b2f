package dev.drover.model.config;

import dev.drover.model.Score;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds named values that apply together, perhaps only under a condition.
 *
 * @param score if two sets contain the same name, that with the higher score wins; if scores are
 *     equal, the first one
 * @param condition null if the set always applies
 * @param values the values by name, in the order of the configuration
 */
public record SettingSet(
    String id, Score score, @Nullable ConditionExpression condition, Map<String, String> values) {
  /** Creates a set that always applies, with a score of 0. */
  public static SettingSet unconditional(String id, Map<String, String> values) {
    return new SettingSet(id, Score.ZERO, null, values);
  }

  /** Returns a copy with other values. */
  public SettingSet withValues(Map<String, String> newValues) {
    return new SettingSet(id, score, condition, newValues);
  }

  /** Returns sets without some names. Sets that become empty are removed. */
  public static List<SettingSet> without(List<SettingSet> sets, Predicate<String> isRemoved) {
    List<SettingSet> remaining = new ArrayList<>();
    for (SettingSet set : sets) {
      Map<String, String> values = new LinkedHashMap<>(set.values);
      values.keySet().removeIf(isRemoved);
      if (!values.isEmpty()) {
        remaining.add(set.withValues(values));
      }
    }
    return remaining;
  }

  /** Returns the value of each name in the sets, as if all conditions were true. */
  public static Map<String, String> combine(List<SettingSet> sets) {
    Map<String, String> values = new HashMap<>();
    sets.stream()
        .sorted(Comparator.comparing(SettingSet::score).reversed())
        .forEach(set -> set.values().forEach(values::putIfAbsent));
    return values;
  }
}
