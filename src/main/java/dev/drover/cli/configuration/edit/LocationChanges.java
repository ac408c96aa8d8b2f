package dev.drover.cli.configuration.edit;

import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.format.InputException;
import dev.drover.format.cib.PacemakerMoves;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.LocationConstraint.LocationRule;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Changes where the resources of a cluster file run, by scores for nodes and by rules. */
public final class LocationChanges {
  private static final String SECTION = "constraints";

  /** What may come before the expression of a rule. */
  private static final List<String> RULE_OPTIONS =
      List.of("id", "constraint-id", "role", "score", "score-attribute", "resource-discovery");

  private final ClusterDocument document;

  public LocationChanges(ClusterDocument document) {
    this.document = document;
  }

  /**
   * The resources of a location constraint.
   *
   * @param key {@code locate}, or {@code locate-pattern}
   */
  private record LocatedResource(String key, String name) {
    static LocatedResource parse(String word) {
      return new LocatedResource(
          word.startsWith("regexp%") ? "locate-pattern" : "locate",
          word.replaceFirst("^(resource|regexp)%", ""));
    }

    YamlNode.Mapping toYaml() {
      return YamlNodes.texts(Map.of(key, name));
    }

    /** Returns whether a constraint gives these resources a score for a node, in every role. */
    boolean hasScoreFor(String node, YamlNode constraint) {
      return constraint instanceof YamlNode.Mapping map
          && name.equals(YamlNodes.getText(map, key))
          && node.equals(YamlNodes.getText(map, "on"))
          && !map.entries().containsKey("role");
    }
  }

  /**
   * Lets a resource prefer or avoid nodes. If it has a score for a node already, only that changes.
   *
   * @param resource a name, or {@code regexp%PATTERN}
   * @param nodes names, each with {@code =SCORE} if the score is not infinite
   */
  public void setLocation(String resource, boolean isPreferred, List<String> nodes) {
    LocatedResource located = LocatedResource.parse(resource);
    for (String word : nodes) {
      String node = word.replaceFirst("=.*", "");
      String scoreText = word.equals(node) ? "INFINITY" : word.substring(node.length() + 1);
      Score score =
          Score.parse(scoreText)
              .orElseThrow(
                  () -> new InvalidWordsException(word, "a score such as `" + node + "=50`"));
      YamlNode newScore = YamlNodes.text((isPreferred ? score : score.negate()).toString());
      YamlNode.Mapping changed = null;
      List<YamlNode> constraints = new ArrayList<>();
      for (YamlNode constraint : YamlNodes.items(document.section(SECTION))) {
        if (!located.hasScoreFor(node, constraint)) {
          constraints.add(constraint);
        } else if (changed == null) {
          changed = YamlNodes.with((YamlNode.Mapping) constraint, "score", newScore);
          constraints.add(changed);
        }
      }
      if (changed == null) {
        YamlNode.Mapping constraint = YamlNodes.with(located.toYaml(), "on", YamlNodes.text(node));
        document.append(SECTION, YamlNodes.with(constraint, "score", newScore));
      } else {
        document.setSection(
            SECTION, ClusterDocument.copyOf(document.section(SECTION), constraints));
      }
      document.addSubject(located.name());
    }
  }

  /**
   * Adds the constraint that {@code crm_resource} creates for a move or ban. It replaces the former
   * move of the resource if it is a move, and the former move to or ban from the same node.
   */
  public void moveOrBan(ConfigurationOverride location) {
    String resource = location.target();
    String node = location.name();
    String score = String.valueOf(location.value());
    String id =
        Score.parse(score, Score.ZERO).isPositive()
            ? "cli-prefer-" + resource
            : "cli-ban-%s-on-%s".formatted(resource, node);
    List<String> replaced = new ArrayList<>(List.of(id));
    replaced.addAll(
        PacemakerMoves.findIds(document.configuration(), resource, (on, role) -> node.equals(on)));
    removeConstraints(replaced);

    YamlNode.Mapping constraint =
        YamlNodes.with(YamlNodes.texts(Map.of("locate", resource)), "id", YamlNodes.text(id));
    Long end = location.endsAt();
    constraint =
        end == null
            ? YamlNodes.with(constraint, "on", YamlNodes.text(node))
            : YamlNodes.with(
                constraint,
                "where",
                RuleExpression.parse(
                    List.of(
                        "#uname eq string %s and date lt %s"
                            .formatted(node, Instant.ofEpochMilli(end)))));
    constraint = YamlNodes.with(constraint, "score", YamlNodes.text(score));
    Role role = location.role();
    if (role != null) {
      constraint = YamlNodes.with(constraint, "role", YamlNodes.text(role.label()));
    }
    document.append(SECTION, constraint);
    document.addSubject(resource);
  }

  /** Removes the constraints with the given ids, if they exist. */
  public void removeConstraints(List<String> ids) {
    List<String> names = document.constraintNames();
    List<YamlNode> constraints = YamlNodes.items(document.section(SECTION));
    List<YamlNode> kept =
        IntStream.range(0, constraints.size())
            .filter(index -> !ids.contains(names.get(index)))
            .mapToObj(constraints::get)
            .toList();
    document.setSection(SECTION, ClusterDocument.copyOf(document.section(SECTION), kept));
  }

  /**
   * Adds a rule that says where a resource runs.
   *
   * @param resource a name, or {@code regexp%PATTERN}
   * @param words options such as {@code score=50}, then an expression
   */
  public void addLocationRule(String resource, List<String> words) {
    int optionCount = 0;
    while (optionCount < words.size() && words.get(optionCount).matches("[\\w-]+=.*")) {
      optionCount++;
    }
    Map<String, String> options = SettingWords.parseOptions(words.subList(0, optionCount));
    for (String name : options.keySet()) {
      if (!RULE_OPTIONS.contains(name)) {
        throw new InvalidWordsException(name, "one of " + String.join(", ", RULE_OPTIONS));
      }
    }
    List<String> expression = words.subList(optionCount, words.size());
    if (expression.isEmpty()) {
      throw new InvalidWordsException(
          String.join(" ", words), "an expression after it, such as `rack eq r1`");
    }
    LocatedResource located = LocatedResource.parse(resource);
    YamlNode.Mapping constraint = located.toYaml();
    String id = options.getOrDefault("constraint-id", options.get("id"));
    if (id != null) {
      constraint = YamlNodes.with(constraint, "id", YamlNodes.text(id));
    }
    constraint = YamlNodes.with(constraint, "where", RuleExpression.parse(expression));
    if (!options.containsKey("score-attribute")) {
      options.putIfAbsent("score", "INFINITY");
    }
    for (String key : List.of("score", "score-attribute", "role", "resource-discovery")) {
      String value = options.get(key);
      if (value != null) {
        constraint =
            YamlNodes.with(constraint, key.replaceFirst("^resource-", ""), YamlNodes.text(value));
      }
    }
    document.append(SECTION, constraint);
    document.addSubject(located.name());
  }

  /**
   * Deletes rules of location constraints. A constraint without rules is removed.
   *
   * @param names the names of the rules, or of constraints with only one
   */
  public void deleteRules(List<String> names) throws InputException {
    List<LocationConstraint> locations = document.configuration().locations();
    List<String> remaining = new ArrayList<>(names);
    List<YamlNode> kept = new ArrayList<>();
    int locationCount = 0;
    for (YamlNode constraint : YamlNodes.items(document.section(SECTION))) {
      YamlNode changed = constraint;
      if (ConstraintKind.of(constraint) == ConstraintKind.LOCATION) {
        changed =
            withoutRules((YamlNode.Mapping) constraint, locations.get(locationCount++), remaining);
      }
      if (changed != null) {
        kept.add(changed);
      }
    }
    if (!remaining.isEmpty()) {
      throw document.unknownName(
          remaining.get(0),
          "the name of a rule",
          locations.stream().flatMap(each -> each.rules().stream()).map(LocationRule::id).toList());
    }
    document.setSection(SECTION, ClusterDocument.copyOf(document.section(SECTION), kept));
  }

  /** Returns a constraint without the named rules, whose names it removes; null if none is left. */
  private static @Nullable YamlNode withoutRules(
      YamlNode.Mapping constraint, LocationConstraint location, List<String> names) {
    List<LocationRule> rules = location.rules();
    if (rules.size() == 1 && names.remove(location.id())) {
      return null;
    }
    List<Integer> kept = new ArrayList<>();
    for (int i = 0; i < rules.size(); i++) {
      if (!names.remove(rules.get(i).id())) {
        kept.add(i);
      }
    }
    if (kept.size() == rules.size()) {
      return constraint;
    }
    List<YamlNode> items = YamlNodes.items(YamlNodes.get(constraint, "rules"));
    return kept.isEmpty()
        ? null
        : YamlNodes.with(
            constraint, "rules", YamlNodes.list(kept.stream().map(items::get).toList()));
  }
}
