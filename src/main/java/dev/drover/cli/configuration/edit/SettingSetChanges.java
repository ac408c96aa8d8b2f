package dev.drover.cli.configuration.edit;

import dev.drover.format.InputException;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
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
      case "create" -> sets.add(create(arguments));
      case "update" -> {
        int index = indexOf(arguments.isEmpty() ? "" : arguments.get(0));
        YamlNode changed = update((YamlNode.Mapping) sets.remove(index), arguments);
        if (changed != null) {
          sets.add(index, changed);
        }
      }
      case "delete", "remove" -> {
        List<YamlNode> removed = new ArrayList<>();
        for (String name : arguments) {
          removed.add(sets.get(indexOf(name)));
        }
        sets.removeIf(set -> removed.stream().anyMatch(each -> each == set));
      }
      default ->
          throw new InvalidWordsException("set " + verb, "`set create`, `update` or `delete`");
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

  private YamlNode create(List<String> words) {
    WordSections sections = new WordSections(words, "meta", "rule");
    Map<String, String> settings = new LinkedHashMap<>(SettingWords.parse(sections.first()));
    Map<String, String> values = SettingWords.parseOptions(sections.after("meta"), scope);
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
  private @Nullable YamlNode update(YamlNode.Mapping set, List<String> words) {
    List<String> options = words.stream().skip(1).filter(word -> !word.equals("meta")).toList();
    YamlNode values =
        SettingChanges.apply(
            YamlNodes.get(set, "values"), SettingWords.parseOptions(options, scope));
    return values == null ? null : YamlNodes.with(set, "values", values);
  }
}
