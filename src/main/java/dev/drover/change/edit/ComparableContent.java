package dev.drover.change.edit;

import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.CompoundDuration;
import dev.drover.model.DurationParser;
import dev.drover.model.Score;
import dev.drover.model.task.Task;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts parts of a cluster file to values that are equal if the parts mean the same. This
 * detects repeated commands.
 */
final class ComparableContent {
  /** Settings of constraints and their sets that mean the same as no setting. */
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "kind",
          "Mandatory",
          "symmetrical",
          "true",
          "require-all",
          "true",
          "sequential",
          "true",
          "role",
          "Started",
          "with-role",
          "Started",
          "discovery",
          "always",
          "action",
          Task.START.text());

  private ComparableContent() {}

  /** Returns the content of a node, without positions. */
  static Object of(YamlNode node) {
    if (node instanceof YamlNode.Mapping map) {
      return ofMap(map);
    }
    return node instanceof YamlNode.Scalar text
        ? text.value()
        : YamlNodes.items(node).stream().map(ComparableContent::of).toList();
  }

  private static Map<String, Object> ofMap(YamlNode.Mapping map) {
    Map<String, Object> content = new HashMap<>();
    map.entries().forEach((key, entry) -> content.put(key, of(entry.value())));
    // A pattern for any provider has two spellings.
    content.computeIfPresent("agent", (key, agent) -> agent.toString().replace(":*:", ":"));
    return content;
  }

  /** Returns the content of a primitive, whichever form and order its operations have. */
  static Object ofPrimitive(YamlNode.Mapping primitive) {
    Set<Object> operations = new HashSet<>();
    for (YamlNode.Mapping operation :
        OperationChanges.items(YamlNodes.get(primitive, "operations"))) {
      Map<String, String> settings = OperationChanges.allSettings(operation);
      settings.put(
          "interval",
          Long.toString(
              DurationParser.parseMillisOrZero(
                  CompoundDuration.simplify(settings.getOrDefault("interval", "0")))));
      operations.add(List.of(String.valueOf(YamlNodes.getText(operation, "operation")), settings));
    }
    Map<String, Object> content = ofMap(primitive);
    content.put("operations", operations);
    return content;
  }

  /**
   * Returns the content of a constraint or of one of its sets or rules, without ids and defaults.
   */
  static Map<String, Object> ofConstraint(YamlNode constraint) {
    if (!(constraint instanceof YamlNode.Mapping map)) {
      return new HashMap<>(Map.of("resources", of(constraint)));
    }
    Map<String, Object> content = ofMap(YamlNodes.without(map, "id"));
    DEFAULTS.forEach(content::remove);
    Score.parse(String.valueOf(content.get("score")))
        .ifPresent(score -> content.put("score", score));
    content.computeIfPresent(
        "order", (key, actions) -> ofActions(YamlNodes.items(YamlNodes.get(map, key))));
    for (String sets : List.of("locate-sets", "colocate-sets", "order-sets", "sets", "rules")) {
      content.computeIfPresent(
          sets,
          (key, items) ->
              YamlNodes.items(YamlNodes.get(map, key)).stream()
                  .map(ComparableContent::ofConstraint)
                  .toList());
    }
    return content;
  }

  /** Omits {@code start} from an order that begins with a start: only there is it the default. */
  private static List<String> ofActions(List<YamlNode> actions) {
    List<String> texts = actions.stream().map(action -> of(action).toString().trim()).toList();
    if (!texts.isEmpty() && !texts.get(0).matches("(start\\s+)?\\S+")) {
      return texts;
    }
    return texts.stream().map(text -> text.replaceFirst("^start\\s+", "")).toList();
  }
}
