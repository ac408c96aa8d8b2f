package dev.drover.format.yaml;

import dev.drover.format.configuration.ConstraintWords;
import dev.drover.model.config.ResourceSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Reads the resource sets of a constraint. A set is a list of names, or a map with the key {@code
 * resources} and settings.
 */
final class ResourceSetReader {
  private static final List<String> KEYS =
      List.of(
          "id",
          "resources",
          "sequential",
          "require-all",
          "action",
          "role",
          "score",
          "ordering",
          "kind");

  private final ProblemCollector problems;
  private final KnownNames names;

  ResourceSetReader(ProblemCollector problems, KnownNames names) {
    this.problems = problems;
    this.names = names;
  }

  /**
   * Reads the sets of a constraint.
   *
   * @param constraint the name of the constraint
   */
  List<ResourceSet> read(String constraint, List<YamlNode> nodes) {
    List<ResourceSet> sets = new ArrayList<>();
    for (YamlNode node : nodes) {
      YamlNode map =
          node instanceof YamlNode.Sequence
              ? new YamlNode.Mapping(
                  Map.of("resources", new YamlNode.Entry(node.position(), node)), node.position())
              : node;
      sets.add(
          readSet(
              MapReader.open(map, "a resource set", KEYS, problems),
              defaultId(constraint, sets.size())));
    }
    return sets;
  }

  /**
   * Returns the id of a set for which the file has none.
   *
   * @param constraint the name of its constraint
   * @param index the position of the set in its constraint, from 0
   */
  static String defaultId(String constraint, int index) {
    return "%s-set-%d".formatted(constraint, index + 1);
  }

  private ResourceSet readSet(MapReader mapReader, String defaultId) {
    mapReader.require("resources");
    List<String> resources = mapReader.names("resources", names::checkConstraintTarget);
    return new ResourceSet(
        mapReader.hasKey("id") ? mapReader.newName("id") : defaultId,
        resources,
        mapReader.booleanValue("sequential", true),
        mapReader.booleanValue("require-all", true),
        mapReader.oneOf("action", ConstraintWords.ACTIONS),
        mapReader.role("role"),
        mapReader.score("score"),
        mapReader.oneOf("ordering", List.of("group", "listed")),
        mapReader.oneOf("kind", ConstraintWords.ORDER_KINDS),
        // As in a CIB, an explicit value differs from the default.
        mapReader.booleanValue("sequential", false));
  }
}
