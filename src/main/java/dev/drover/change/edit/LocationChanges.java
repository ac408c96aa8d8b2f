package dev.drover.change.edit;

import dev.drover.format.InputException;
import dev.drover.format.cib.PacemakerMoves;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.LocationConstraint;
import dev.drover.state.ConfigurationOverride;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Changes where the resources of a cluster file run, by scores for nodes. {@link
 * LocationRuleChanges} does so by rules.
 */
public final class LocationChanges {
  private static final String SECTION = "constraints";

  private final ClusterDocument document;

  public LocationChanges(ClusterDocument document) {
    this.document = document;
  }

  /**
   * The resources of a location constraint.
   *
   * @param key {@code locate}, or {@code locate-pattern}
   */
  record LocatedResource(String key, String name) {
    static LocatedResource parse(String word) {
      return new LocatedResource(
          word.startsWith("regexp%") ? "locate-pattern" : "locate",
          word.replaceFirst("^(resource|regexp)?%", ""));
    }

    YamlNode.Mapping toYaml() {
      return YamlNodes.texts(Map.of(key, name));
    }

    /** Returns whether a constraint gives these resources a score for a node. */
    boolean hasScoreFor(String node, YamlNode constraint) {
      return constraint instanceof YamlNode.Mapping map
          && name.equals(YamlNodes.getText(map, key))
          && node.equals(YamlNodes.getText(map, "on"));
    }
  }

  /**
   * Lets a resource prefer or avoid nodes. If it has a score for a node already, only that changes.
   *
   * @param resource a name, or {@code regexp%PATTERN}
   * @param nodes names, each with {@code =SCORE} if the score is not infinite
   */
  public void setLocation(String resource, boolean isPreferred, List<String> nodes)
      throws InputException {
    LocatedResource located = LocatedResource.parse(resource);
    for (String word : nodes) {
      String node = word.replaceFirst("=.*", "");
      String scoreText = word.equals(node) ? "INFINITY" : word.substring(node.length() + 1);
      Score score =
          Score.parse(scoreText)
              .orElseThrow(
                  () -> new InvalidWordsException(word, "a score such as `" + node + "=50`"));
      setScore(located, node, isPreferred ? score : score.negate());
    }
    document.addSubject(located.name());
  }

  private void setScore(LocatedResource located, String node, Score score) throws InputException {
    // Otherwise `resource clear` would remove the new score.
    removeConstraints(
        findScores(located, node).keySet().stream()
            .filter(LocationConstraint::isMadeByCommand)
            .toList());
    YamlNode.Mapping existing = null;
    List<String> others = new ArrayList<>();
    for (Map.Entry<String, YamlNode.Mapping> each : findScores(located, node).entrySet()) {
      Map<String, Object> settings = ComparableContent.ofConstraint(each.getValue());
      if (settings.containsKey("role")) {
        document.addNote("kept `%s`, which is for one role".formatted(each.getKey()));
      } else if (existing != null) {
        others.add(each.getKey());
      } else {
        existing = each.getValue();
        if (settings.containsKey("discovery")) {
          document.addNote("kept the `resource-discovery` of `%s`".formatted(each.getKey()));
        }
      }
    }
    removeConstraints(others);
    Map<String, String> change = Map.of("score", score.toString());
    if (existing == null) {
      new ConstraintChanges(document).add(with(with(located.toYaml(), Map.of("on", node)), change));
    } else {
      replace(existing, with(existing, change));
    }
  }

  private static YamlNode.Mapping with(YamlNode.Mapping constraint, Map<String, String> changes) {
    return (YamlNode.Mapping) Objects.requireNonNull(SettingChanges.apply(constraint, changes));
  }

  /** Returns the constraints that give resources a score for a node, by their names. */
  private Map<String, YamlNode.Mapping> findScores(LocatedResource located, String node) {
    Map<String, YamlNode.Mapping> found = byName();
    found.values().removeIf(constraint -> !located.hasScoreFor(node, constraint));
    return found;
  }

  /** Returns the location constraints by their names. */
  Map<String, YamlNode.Mapping> byName() {
    List<String> names = document.constraintNames();
    List<YamlNode> constraints = YamlNodes.items(document.section(SECTION));
    Map<String, YamlNode.Mapping> found = new LinkedHashMap<>();
    for (int i = 0; i < names.size(); i++) {
      if (ConstraintKind.of(constraints.get(i)) == ConstraintKind.LOCATION) {
        found.put(names.get(i), (YamlNode.Mapping) constraints.get(i));
      }
    }
    return found;
  }

  void replace(YamlNode old, YamlNode edited) {
    document.replaceItem(SECTION, old, edited);
  }

  /**
   * Adds a score with a name. It replaces the location of that name, and other scores of the
   * resource for the node.
   *
   * @param words the name, the resource, the node, the score, and perhaps {@code
   *     resource-discovery=WORD}
   */
  public void addLocation(List<String> words) throws InputException {
    if (words.size() < 4) {
      throw new InvalidWordsException(
          "add " + String.join(" ", words), "`add NAME RESOURCE NODE SCORE`");
    }
    LocatedResource located = LocatedResource.parse(words.get(1));
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("id", words.get(0));
    settings.put("on", words.get(2));
    settings.put("score", ConstraintChanges.checkedScore(words.get(3)));
    SettingWords.parse(words.subList(4, words.size()))
        .forEach((name, value) -> {
          if (!name.equals("resource-discovery")) {
            throw new InvalidWordsException(name, "`resource-discovery`");
          }
          settings.put("discovery", value);
        });
    put(words.get(0), with(located.toYaml(), settings), findScores(located, words.get(2)).keySet());
    document.addSubject(located.name());
  }

  /** Adds a location in place of some others, and of the one that has its name. */
  private void put(String name, YamlNode.Mapping constraint, Collection<String> replaced) {
    YamlNode.Mapping existing = byName().get(name);
    List<String> others = replaced.stream().filter(other -> !other.equals(name)).toList();
    others.forEach(other -> document.addNote("removed the constraint `" + other + "`"));
    removeConstraints(others);
    if (existing == null) {
      document.append(SECTION, constraint);
    } else if (!ComparableContent.ofConstraint(existing)
        .equals(ComparableContent.ofConstraint(constraint))) {
      replace(existing, constraint);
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
    put(
        id,
        constraint,
        PacemakerMoves.findIds(document.configuration(), resource, (on, any) -> node.equals(on)));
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
    document.setItems(SECTION, kept);
  }
}
