package dev.drover.change.edit;

import dev.drover.format.InputException;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/** Adds and removes the rules of location constraints. */
public final class LocationRuleChanges {
  private static final List<String> RULE_OPTIONS = List.of("score", "score-attribute", "role");

  /** The options of a rule that comes with its constraint. */
  private static final List<String> CONSTRAINT_OPTIONS =
      List.of("id", "constraint-id", "role", "score", "score-attribute", "resource-discovery");

  /** The options of a rule, and its expression. */
  private record RuleWords(Map<String, String> options, YamlNode condition) {
    static RuleWords parse(List<String> words, List<String> known) {
      List<String> settings = words.stream().takeWhile(word -> word.matches("[\\w-]+=.*")).toList();
      Map<String, String> options = SettingWords.parseOptions(settings);
      for (String name : options.keySet()) {
        if (!known.contains(name)) {
          throw new InvalidWordsException(name, "one of " + String.join(", ", known));
        }
      }
      if (settings.size() == words.size()) {
        throw new InvalidWordsException(words, "an expression after it, such as `rack eq r1`");
      }
      if (!options.containsKey("score-attribute")) {
        options.putIfAbsent("score", "INFINITY");
      }
      return new RuleWords(
          options, RuleExpression.parse(words.subList(settings.size(), words.size())));
    }

    YamlNode.Mapping addTo(YamlNode.Mapping map) {
      YamlNode.Mapping result = YamlNodes.with(map, "where", condition);
      for (String key : List.of("score", "score-attribute", "role", "resource-discovery")) {
        String value = options.get(key);
        if (value != null) {
          result =
              YamlNodes.with(result, key.replaceFirst("^resource-", ""), YamlNodes.text(value));
        }
      }
      return result;
    }
  }

  private final ClusterDocument document;
  private final LocationChanges locations;

  public LocationRuleChanges(ClusterDocument document) {
    this.document = document;
    this.locations = new LocationChanges(document);
  }

  /**
   * Adds a constraint with one rule.
   *
   * @param resource a name, or {@code regexp%PATTERN}
   * @param words options such as {@code score=50}, then an expression
   */
  public void addConstraint(String resource, List<String> words) throws InputException {
    RuleWords rule = RuleWords.parse(words, CONSTRAINT_OPTIONS);
    String ruleId = rule.options().get("id");
    String id = rule.options().getOrDefault("constraint-id", ruleId);
    if (ruleId != null && !ruleId.equals(id) && !ruleId.equals(id + "-rule")) {
      throw new InvalidWordsException(
          "id` and `constraint-id",
          "only one of them, because a rule is named after its constraint");
    }
    LocationChanges.LocatedResource located = LocationChanges.LocatedResource.parse(resource);
    YamlNode.Mapping constraint = located.toYaml();
    new ConstraintChanges(document)
        .add(
            rule.addTo(
                id == null ? constraint : YamlNodes.with(constraint, "id", YamlNodes.text(id))));
    document.addSubject(located.name());
  }

  /** Adds a rule to a constraint. It replaces the score of a constraint for one node. */
  public void add(String id, List<String> words) throws InputException {
    Map<String, YamlNode.Mapping> known = locations.byName();
    String name = PcsAliases.constraintNames(document).getOrDefault(id, id);
    YamlNode.Mapping old = known.get(name);
    if (old == null) {
      throw document.unknownName(id, "the name of a location constraint", known.keySet());
    }
    YamlNode.Mapping added = RuleWords.parse(words, RULE_OPTIONS).addTo(YamlNodes.map());
    List<YamlNode> rules = new ArrayList<>(YamlNodes.items(YamlNodes.get(old, "rules")));
    YamlNode.Mapping onlyRule = YamlNodes.map();
    YamlNode.Mapping rest = YamlNodes.without(old, "on");
    for (String key : List.of("where", "score", "score-attribute", "role")) {
      YamlNode value = YamlNodes.get(old, key);
      onlyRule = value == null ? onlyRule : YamlNodes.with(onlyRule, key, value);
      rest = YamlNodes.without(rest, key);
    }
    if (old.entries().containsKey("where")) {
      rules.add(onlyRule);
    } else if (old.entries().containsKey("on")) {
      document.addNote("the rule replaces the score of `%s` for its node".formatted(name));
      rest = YamlNodes.with(rest, "id", YamlNodes.text(name));
    }
    if (rules.stream()
        .map(ComparableContent::ofConstraint)
        .noneMatch(ComparableContent.ofConstraint(added)::equals)) {
      rules.add(added);
      locations.replace(old, YamlNodes.with(rest, "rules", YamlNodes.list(rules)));
    }
    ReferenceRenamer.namesIn(old).forEach(document::addSubject);
  }

  /**
   * Deletes rules. A constraint without rules is removed.
   *
   * @param ids the names of the rules, or of constraints with only one
   */
  public void delete(List<String> ids) throws InputException {
    delete(ids, Set.of(), "the name of a rule");
  }

  /**
   * Deletes rules and whole constraints at once, because each removal may change default names.
   *
   * @param expected what an unknown id should have been
   */
  void delete(List<String> ids, Set<String> constraints, String expected) throws InputException {
    Map<String, RulePlace> places = findRules();
    Set<RulePlace> removed = new HashSet<>();
    for (String id : ids) {
      RulePlace place = places.get(id);
      if (place == null) {
        List<String> known = new ArrayList<>(document.constraintNames());
        known.addAll(places.keySet());
        throw document.problem(
            id,
            expected,
            Objects.requireNonNullElse(
                SpellingSuggestion.hint(id, known), "run `drover constraint` to list them"));
      }
      removed.add(place);
    }
    List<String> emptied = new ArrayList<>(constraints);
    locations
        .byName()
        .forEach((name, constraint) -> {
          if (removed.stream().anyMatch(place -> place.constraint().equals(name))) {
            List<YamlNode> rules = YamlNodes.items(YamlNodes.get(constraint, "rules"));
            List<YamlNode> kept =
                IntStream.range(0, rules.size())
                    .filter(index -> !removed.contains(new RulePlace(name, index)))
                    .mapToObj(rules::get)
                    .toList();
            if (kept.isEmpty()) {
              emptied.add(name);
            } else {
              locations.replace(
                  constraint, YamlNodes.with(constraint, "rules", YamlNodes.list(kept)));
            }
          }
        });
    locations.removeConstraints(emptied);
  }

  private record RulePlace(String constraint, int index) {}

  /**
   * Returns the rules by their names, by their ids in a CIB, and by the ids that {@code pcs} gives.
   */
  private Map<String, RulePlace> findRules() throws InputException {
    Map<String, RulePlace> places = new HashMap<>();
    Map<String, Integer> counts = new HashMap<>();
    for (Configuration configuration : List.of(document.stored(), document.configuration())) {
      for (LocationConstraint location : configuration.locations()) {
        counts.put(location.id(), location.rules().size());
        for (int i = 0; i < location.rules().size(); i++) {
          places.putIfAbsent(location.rules().get(i).id(), new RulePlace(location.id(), i));
        }
      }
    }
    PcsAliases.constraintNames(document)
        .forEach((id, name) -> {
          int count = counts.getOrDefault(name, 0);
          if (count == 1) {
            places.putIfAbsent(id, new RulePlace(name, 0));
          }
          for (int i = 0; i < count; i++) {
            places.putIfAbsent(id + "-rule" + (i == 0 ? "" : "-" + i), new RulePlace(name, i));
          }
        });
    return places;
  }
}
