package dev.drover.change.edit;

import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Changes single values in the settings of a cluster file, such as options or parameters. */
public final class SettingChanges {
  private SettingChanges() {}

  /**
   * Changes values.
   *
   * @param settings a map of values, or a list of sets of which some have conditions; null if there
   *     are none
   * @param changes values by name; an empty one removes the setting
   * @return null if no setting is left
   */
  public static @Nullable YamlNode apply(@Nullable YamlNode settings, Map<String, String> changes) {
    if (settings instanceof YamlNode.Sequence list) {
      return applyToSets(list, changes);
    }
    YamlNode.Mapping values = YamlNodes.asMap(settings);
    for (Map.Entry<String, String> change : changes.entrySet()) {
      values =
          change.getValue().isEmpty()
              ? YamlNodes.without(values, change.getKey())
              : withText(values, change.getKey(), change.getValue());
    }
    return values.entries().isEmpty() ? null : values;
  }

  private static YamlNode.Mapping withText(YamlNode.Mapping map, String key, String value) {
    return value.equals(YamlNodes.getText(map, key))
        ? map
        : YamlNodes.with(map, key, YamlNodes.text(value));
  }

  /** Changes the first set without a condition, or adds one. */
  private static @Nullable YamlNode applyToSets(
      YamlNode.Sequence list, Map<String, String> changes) {
    List<YamlNode> sets = new ArrayList<>(list.items());
    for (int i = 0; i < sets.size(); i++) {
      if (sets.get(i) instanceof YamlNode.Mapping set && !set.entries().containsKey("when")) {
        YamlNode values = apply(YamlNodes.get(set, "values"), changes);
        if (values == null) {
          sets.remove(i);
        } else {
          sets.set(i, YamlNodes.with(set, "values", values));
        }
        return sets.isEmpty() ? null : ClusterDocument.copyOf(list, sets);
      }
    }
    YamlNode values = apply(null, changes);
    if (values == null) {
      return list;
    }
    sets.add(YamlNodes.with(YamlNodes.map(), "values", values));
    return YamlNodes.list(sets);
  }
}
