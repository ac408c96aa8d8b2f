package dev.drover.format.yaml;

import dev.drover.format.Prose;
import dev.drover.format.configuration.DateMistake;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.model.config.ConditionExpression;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads conditions of a cluster file, such as {@code {attribute: rack, is: a}}, {@code {all: […]}}
 * or {@code {date: {after: …}}}.
 */
public final class ConditionReader {
  private static final List<String> CONDITION_KEYS =
      List.of("all", "any", "attribute", "date", "agent", "operation");
  private static final Map<String, String> COMPARISONS = comparisons();
  private static final List<String> DATE_KEYS = List.of("after", "before", "lasting", "during");
  static final List<String> DATE_SPECIFICATION_KEYS =
      List.of(
          "seconds",
          "minutes",
          "hours",
          "monthdays",
          "weekdays",
          "yeardays",
          "months",
          "weeks",
          "years",
          "weekyears",
          ConditionExpression.DateTest.ZONE);
  static final List<String> DURATION_KEYS =
      List.of("seconds", "minutes", "hours", "days", "weeks", "months", "years");

  private final ProblemCollector problems;

  ConditionReader(ProblemCollector problems) {
    this.problems = problems;
  }

  private static Map<String, String> comparisons() {
    Map<String, String> words = new LinkedHashMap<>();
    words.put("is", "eq");
    words.put("is-not", "ne");
    words.put("less-than", "lt");
    words.put("at-most", "lte");
    words.put("more-than", "gt");
    words.put("at-least", "gte");
    return words;
  }

  /** Returns the word for a comparison, such as {@code is} for {@code eq}. */
  public static String comparisonWord(String operation) {
    return COMPARISONS.entrySet().stream()
        .filter(comparison -> comparison.getValue().equals(operation))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unknown comparison " + operation));
  }

  ConditionExpression read(YamlNode node) {
    if (!(node instanceof YamlNode.Mapping map)) {
      problems.add(node, "a condition such as {attribute: rack, is: a}");
      return new ConditionExpression.All(List.of());
    }
    String conditionKey =
        CONDITION_KEYS.stream().filter(map.entries()::containsKey).findFirst().orElse("");
    return switch (conditionKey) {
      case "all" -> new ConditionExpression.All(parts(node, conditionKey));
      case "any" -> new ConditionExpression.Any(parts(node, conditionKey));
      case "attribute" -> readAttributeTest(node);
      case "date" -> readDateTest(node);
      case "agent" -> readAgentTest(node);
      case "operation" -> readOperationTest(node);
      default -> {
        problems.addUnknownKind(
            map.position(), map.entries().keySet(), "a condition", CONDITION_KEYS);
        yield new ConditionExpression.All(List.of());
      }
    };
  }

  private List<ConditionExpression> parts(YamlNode node, String key) {
    MapReader mapReader = MapReader.open(node, "a condition", List.of(key), problems);
    return mapReader.items(key).stream().map(this::read).toList();
  }

  private ConditionExpression readAttributeTest(YamlNode node) {
    List<String> known = new ArrayList<>(List.of("attribute", "defined", "type", "value-from"));
    known.addAll(COMPARISONS.keySet());
    MapReader mapReader = MapReader.open(node, "a condition on an attribute", known, problems);
    List<String> used = COMPARISONS.keySet().stream().filter(mapReader::hasKey).toList();
    if (used.size() + (mapReader.hasKey("defined") ? 1 : 0) != 1) {
      String expected =
          "one comparison: " + String.join(", ", COMPARISONS.keySet()) + " or defined";
      problems.add(
          mapReader.position(),
          used.isEmpty() ? new Prose("none") : String.join(" and ", used),
          expected);
      return new ConditionExpression.All(List.of());
    }
    String type = mapReader.oneOf("type", List.of("string", "integer", "number", "version"));
    String from = mapReader.oneOf("value-from", List.of("literal", "param", "meta"));
    String source = from == null ? "literal" : from;
    String name = mapReader.requiredText("attribute");
    if (used.isEmpty()) {
      String operation = mapReader.booleanValue("defined", true) ? "defined" : "not_defined";
      return new ConditionExpression.AttributeTest(name, operation, type, null, source);
    }
    String word = used.get(0);
    return new ConditionExpression.AttributeTest(
        name, COMPARISONS.getOrDefault(word, word), type, mapReader.requiredText(word), source);
  }

  private ConditionExpression readDateTest(YamlNode node) {
    MapReader outer = MapReader.open(node, "a condition on the date", List.of("date"), problems);
    YamlNode inner = outer.node("date");
    if (inner == null) {
      return new ConditionExpression.All(List.of());
    }
    MapReader mapReader = MapReader.open(inner, "a date", DATE_KEYS, problems);
    String after = mapReader.text("after");
    String before = mapReader.text("before");
    Map<String, String> lasting = parts(mapReader.node("lasting"), "a duration", DURATION_KEYS);
    Map<String, String> during =
        parts(mapReader.node("during"), "a date specification", DATE_SPECIFICATION_KEYS);
    boolean hasSpecification = mapReader.hasKey("during");
    boolean hasRange = after != null && (before != null || mapReader.hasKey("lasting"));
    if (hasSpecification == (after != null || before != null)
        || (mapReader.hasKey("lasting") && (after == null || before != null))) {
      problems.add(inner, "`after`, `before` or both, `after` with `lasting`, or `during` alone");
    }
    String operation;
    if (hasSpecification) {
      operation = "date_spec";
    } else if (hasRange) {
      operation = "in_range";
    } else if (after != null) {
      operation = "gt";
    } else {
      operation = "lt";
    }
    ConditionExpression.DateTest test =
        new ConditionExpression.DateTest(operation, after, before, lasting, during);
    for (DateMistake mistake : DateMistake.find(test)) {
      problems.addUnlessStored(
          positionOf(mistake.part(), mapReader), mistake.found(), mistake.expected(), null);
    }
    return test;
  }

  private static TextPosition positionOf(String part, MapReader date) {
    return switch (part) {
      case "start" -> date.valuePosition("after");
      case "end" -> date.valuePosition("before");
      default -> {
        for (String key : List.of("during", "lasting")) {
          YamlNode.Entry field =
              date.node(key) instanceof YamlNode.Mapping fields ? fields.entries().get(part) : null;
          if (field != null) {
            yield field.value().position();
          }
        }
        yield date.position();
      }
    };
  }

  private Map<String, String> parts(
      @Nullable YamlNode node, String description, List<String> keys) {
    return node == null
        ? Map.of()
        : MapReader.texts(MapReader.open(node, description, keys, problems));
  }

  private ConditionExpression readAgentTest(YamlNode node) {
    MapReader mapReader =
        MapReader.open(node, "a condition on the agent", List.of("agent"), problems);
    String[] words = mapReader.requiredText("agent").split(":", -1);
    if (words.length < 2 || words.length > 3) {
      mapReader.reject("agent", String.join(":", words), "such as ocf:heartbeat:* or systemd:*");
      return new ConditionExpression.All(List.of());
    }
    return new ConditionExpression.ResourceTest(
        nullIfWildcard(words[0]),
        words.length == 3 ? nullIfWildcard(words[1]) : null,
        nullIfWildcard(words[words.length - 1]));
  }

  private static @Nullable String nullIfWildcard(String word) {
    return word.equals("*") ? null : word;
  }

  private ConditionExpression readOperationTest(YamlNode node) {
    MapReader mapReader =
        MapReader.open(
            node, "a condition on the operation", List.of("operation", "interval"), problems);
    return new ConditionExpression.OperationTest(
        mapReader.requiredText("operation"), mapReader.text("interval"));
  }
}
