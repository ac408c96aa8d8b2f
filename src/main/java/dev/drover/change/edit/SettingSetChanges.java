package dev.drover.change.edit;

import dev.drover.format.InputException;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.Score;
import dev.drover.model.config.SettingSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Adds, changes and removes whole sets of options, of which some have a rule that says when they
 * count.
 */
public final class SettingSetChanges {
  private static final List<String> KEYS = List.of("id", "score", "when", "values");

  private final ClusterDocument document;
  private final OptionScope scope;

  /** The names of the sets, in the order of the file. */
  private final List<String> names;

  /**
   * Creates an editor.
   *
   * @param sets the sets as the configuration contains them now
   */
  public SettingSetChanges(ClusterDocument document, OptionScope scope, List<SettingSet> sets) {
    this.document = document;
    this.scope = scope;
    this.names = sets.stream().map(SettingSet::id).toList();
  }

  /**
   * Changes the sets.
   *
   * @param settings a map of values, which is the only set, or a list of sets; null if there are
   *     none
   * @param words {@code create}, {@code update} or {@code delete} with their arguments
   * @return null if no set is left
   */
  public @Nullable YamlNode apply(@Nullable YamlNode settings, List<String> words)
      throws InputException {
    List<String> arguments = words.subList(Math.min(1, words.size()), words.size());
    String verb = words.isEmpty() ? "" : words.get(0);
    List<YamlNode> sets = new ArrayList<>(toSets(settings));
    switch (verb) {
      case "create" -> {
        YamlNode.Mapping created = create(arguments);
        if (!exists(sets, created)) {
          insert(sets, created);
        }
      }
      case "update" -> {
        int index = indexOf(arguments.isEmpty() ? "" : arguments.get(0));
        YamlNode changed = update((YamlNode.Mapping) sets.remove(index), arguments);
        if (changed != null) {
          sets.add(index, changed);
        }
      }
      case "delete", "remove" -> {
        if (arguments.isEmpty()) {
          throw new InvalidWordsException("set " + verb, "the names of sets after it");
        }
        List<YamlNode> removed = new ArrayList<>();
        for (String name : arguments) {
          removed.add(sets.get(indexOf(name)));
        }
        sets.removeIf(set -> removed.stream().anyMatch(each -> each == set));
      }
      default ->
          throw new InvalidWordsException("set " + verb, "`set create`, `update` or `delete`");
    }
    if (sets.equals(toSets(settings))) {
      return settings;
    }
    return sets.isEmpty() ? null : ClusterDocument.copyOf(settings, sets);
  }

  private static List<YamlNode> toSets(@Nullable YamlNode settings) {
    return settings instanceof YamlNode.Mapping values
        ? List.of(YamlNodes.with(YamlNodes.map(), "values", values))
        : YamlNodes.items(settings);
  }

  private int indexOf(String name) throws InputException {
    int index = names.indexOf(name);
    if (index < 0) {
      throw document.unknownName(name, "the name of a set", names);
    }
    return index;
  }

  /**
   * Adds a set. As with {@code pcs}, it wins against those of the same score, so it precedes them.
   */
  private void insert(List<YamlNode> sets, YamlNode.Mapping created) {
    int place =
        (int) sets.stream().takeWhile(set -> !scoreOf(set).equals(scoreOf(created))).count();
    // Default names depend on the position, and must not change.
    for (int i = place; i < sets.size(); i++) {
      sets.set(i, withId((YamlNode.Mapping) sets.get(i), names.get(i)));
    }
    int number = sets.size() + 1;
    String prefix = scope == OptionScope.OPERATION ? "operation-defaults-" : "resource-defaults-";
    while (names.contains(prefix + number)) {
      number++;
    }
    sets.add(place, place == sets.size() ? created : withId(created, prefix + number));
  }

  private static YamlNode.Mapping withId(YamlNode.Mapping set, String id) {
    return set.entries().containsKey("id")
        ? set
        : YamlNodes.with(set, "id", YamlNodes.text(id), KEYS);
  }

  private static Score scoreOf(YamlNode set) {
    return Score.parse(
        String.valueOf(YamlNodes.getText((YamlNode.Mapping) set, "score")), Score.ZERO);
  }

  private boolean exists(List<YamlNode> sets, YamlNode.Mapping created) throws InputException {
    String id = YamlNodes.getText(created, "id");
    for (int i = 0; i < sets.size(); i++) {
      if ((id == null || id.equals(names.get(i)))
          && ComparableContent.ofConstraint(sets.get(i))
              .equals(ComparableContent.ofConstraint(created))) {
        return true;
      }
    }
    if (id != null && names.contains(id)) {
      throw document.problem(
          id, "a name that no other set has", "use `set update` to change that set");
    }
    return false;
  }

  private YamlNode.Mapping create(List<String> words) throws InputException {
    WordSections sections = new WordSections(words, "meta", "rule");
    Map<String, String> settings = new LinkedHashMap<>(SettingWords.parse(sections.first()));
    Map<String, String> values = document.parseOptions(sections.after("meta"), scope);
    if (!Set.of("id", "score").containsAll(settings.keySet()) || values.isEmpty()) {
      throw new InvalidWordsException(
          "set create " + String.join(" ", words),
          "`id=NAME` and `score=SCORE` if needed, then `meta` with options, and optionally `rule`");
    }
    YamlNode.Mapping set = YamlNodes.map();
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      set = YamlNodes.with(set, setting.getKey(), YamlNodes.text(setting.getValue()), KEYS);
    }
    if (sections.has("rule")) {
      set = YamlNodes.with(set, "when", RuleExpression.parse(sections.after("rule")));
    }
    return YamlNodes.with(set, "values", YamlNodes.texts(values));
  }

  /** Returns a set with other options; null if none is left. */
  private @Nullable YamlNode update(YamlNode.Mapping set, List<String> words)
      throws InputException {
    List<String> options = words.stream().skip(1).filter(word -> !word.equals("meta")).toList();
    YamlNode values =
        SettingChanges.apply(YamlNodes.get(set, "values"), document.parseOptions(options, scope));
    return values == null ? null : YamlNodes.with(set, "values", values);
  }
}
