package dev.drover.scheduler.conditions;

import dev.drover.model.config.SettingSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Determines which configured values apply in a context. */
public final class SettingResolver {
  /** The set of cluster options that overrides all others, whatever its score. */
  private static final String BOOTSTRAP_SET_ID = "cib-bootstrap-options";

  /** The value that removes an option set by a set with a higher score. */
  public static final String DEFAULT_MARKER = "#default";

  /** Sorts sets so that the one whose values count comes first. */
  public static final Comparator<SettingSet> BY_PRECEDENCE =
      Comparator.<SettingSet, Boolean>comparing(set -> !set.id().equals(BOOTSTRAP_SET_ID))
          .thenComparing(Comparator.comparing(SettingSet::score).reversed());

  private SettingResolver() {}

  /**
   * Returns the values of all sets whose condition holds. For each name, the set with the highest
   * score counts, then the one listed first.
   *
   * @return a new map, in the order in which the values were found
   */
  public static Map<String, String> resolve(List<SettingSet> sets, ConditionContext context) {
    Map<String, String> values = new LinkedHashMap<>();
    addTo(values, sets, context);
    return values;
  }

  /** Adds values as {@link #resolve} does, but keeps those that the map has already. */
  public static void addTo(
      Map<String, String> values, List<SettingSet> sets, ConditionContext context) {
    List<SettingSet> sorted = sets.size() < 2 ? sets : sets.stream().sorted(BY_PRECEDENCE).toList();
    for (SettingSet set : sorted) {
      if (set.condition() == null || ConditionEvaluator.holds(set.condition(), context)) {
        set.values().forEach((name, value) -> add(values, name, value));
      }
    }
  }

  private static void add(Map<String, String> values, String name, String value) {
    if (value.equalsIgnoreCase(DEFAULT_MARKER)) {
      values.remove(name);
    } else {
      values.putIfAbsent(name, value);
    }
  }
}
