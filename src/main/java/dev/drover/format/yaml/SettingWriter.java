package dev.drover.format.yaml;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.model.Score;
import dev.drover.model.config.SettingSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Writes setting sets as {@link SettingReader} reads them: as one map of values, or as a list of
 * sets if there are conditions.
 */
final class SettingWriter {
  /** The set of cluster options that counts first, whatever its score. */
  static final String FIRST_OPTION_SET = "cib-bootstrap-options";

  /** The value that removes an option set by a set with a higher score. */
  private static final String DEFAULT_MARKER = "#default";

  private static final Comparator<SettingSet> BY_PRECEDENCE =
      Comparator.<SettingSet, Boolean>comparing(set -> !set.id().equals(FIRST_OPTION_SET))
          .thenComparing(Comparator.comparing(SettingSet::score).reversed());

  private final Omissions omissions;

  /**
   * Creates a writer.
   *
   * @param omissions receives a text for each setting that a cluster file cannot contain
   */
  SettingWriter(Omissions omissions) {
    this.omissions = omissions;
  }

  /**
   * Returns the sets in the order in which they count. Without conditions, they become one set with
   * the values that count.
   */
  static List<SettingSet> simplify(List<SettingSet> sets) {
    List<SettingSet> sorted = sort(sets);
    if (sorted.isEmpty() || sorted.stream().anyMatch(set -> set.condition() != null)) {
      return sorted;
    }
    Map<String, String> values = new LinkedHashMap<>();
    for (SettingSet set : sorted) {
      set.values()
          .forEach((name, value) -> {
            if (value.equalsIgnoreCase(DEFAULT_MARKER)) {
              values.remove(name);
            } else {
              values.putIfAbsent(name, value);
            }
          });
    }
    return values.isEmpty()
        ? List.of()
        : List.of(SettingSet.unconditional(sorted.get(0).id(), values));
  }

  /**
   * Writes options. Those that the catalogue does not have in these scopes are omitted.
   *
   * @param owner the object with the options, for messages
   * @return null if there are none
   */
  @Nullable YamlNode options(List<SettingSet> sets, String owner, OptionScope... scopes) {
    return write(sets, values -> checkedOptions(values, owner, scopes));
  }

  /**
   * Writes values with names that the user can choose.
   *
   * @param owner the object with the values, for messages
   * @param scopes the scopes that define some of the names
   * @return null if there are none
   */
  @Nullable YamlNode values(List<SettingSet> sets, String owner, OptionScope... scopes) {
    return write(
        sets,
        values -> {
          Map<String, String> checked = new LinkedHashMap<>();
          values.forEach((name, value) -> {
            boolean isDefined = OptionCatalogue.load().find(name, scopes).isPresent();
            boolean isReserved = scopes.length > 0 && name.startsWith("pcmk_");
            if (isDefined || isReserved) {
              checked.putAll(checkedOptions(Map.of(name, value), owner, scopes));
            } else {
              checked.put(name, value);
            }
          });
          return checked;
        });
  }

  /** Writes defaults. Commands name their sets by id, so a view keeps the sets apart. */
  @Nullable YamlNode defaults(List<SettingSet> sets, String owner, OptionScope scope) {
    return omissions.keepsInvalidParts()
        ? writeList(sort(sets), values -> checkedOptions(values, owner, scope))
        : options(sets, owner, scope);
  }

  private static List<SettingSet> sort(List<SettingSet> sets) {
    return sets.stream().filter(set -> !set.values().isEmpty()).sorted(BY_PRECEDENCE).toList();
  }

  private @Nullable YamlNode write(
      List<SettingSet> sets, UnaryOperator<Map<String, String>> check) {
    List<SettingSet> simplified = simplify(sets);
    if (simplified.size() == 1 && simplified.get(0).condition() == null) {
      return map(check.apply(simplified.get(0).values())).buildUnlessEmpty();
    }
    return writeList(simplified, check);
  }

  private @Nullable YamlNode writeList(
      List<SettingSet> sets, UnaryOperator<Map<String, String>> check) {
    List<YamlNode> items = new ArrayList<>();
    for (SettingSet set : sets) {
      YamlNode values = map(check.apply(set.values())).buildUnlessEmpty();
      if (values != null) {
        YamlNode condition =
            set.condition() == null ? null : ConditionWriter.write(set.condition());
        String score = set.score().equals(Score.ZERO) ? null : set.score().toString();
        items.add(
            new MapBuilder()
                .put("id", omissions.keepsInvalidParts() && !set.id().isEmpty() ? set.id() : null)
                .put("when", condition)
                .put("score", score)
                .put("values", values)
                .build());
      }
    }
    return items.isEmpty() ? null : YamlNodes.list(items);
  }

  private static MapBuilder map(Map<String, String> values) {
    MapBuilder map = new MapBuilder();
    values.forEach(map::put);
    return map;
  }

  /**
   * Returns the options that are in the catalogue, with values that it accepts, and those that
   * users invented.
   */
  Map<String, String> checkedOptions(
      Map<String, String> values, String owner, OptionScope... scopes) {
    Map<String, String> checked = new LinkedHashMap<>();
    values.forEach((name, value) -> {
      Optional<OptionDefinition> option = OptionCatalogue.load().find(name, scopes);
      Optional<String> accepted = option.flatMap(found -> found.normalize(value));
      if (OptionCatalogue.isCustom(name)) {
        checked.put(name, value);
      } else if (accepted.isPresent()) {
        checked.put(name, accepted.get());
      } else if (omissions.keepsInvalidParts()) {
        checked.put(name, value);
      } else {
        omissions.add(
            option.isPresent()
                ? "the option " + name + " of " + owner + ": the value `" + value + "` is invalid"
                : "the option " + name + " of " + owner + ": Drover does not know it");
      }
    });
    return checked;
  }
}
