package dev.drover.change.edit;

import dev.drover.format.yaml.ConditionReader;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts the rule expressions of {@code pcs}, such as {@code rack eq r1 and date-spec
 * hours=9-16}, to conditions of a cluster file. An {@code and} after an {@code or} needs
 * parentheses: {@code pcs} reads from left to right, unlike most languages.
 */
final class RuleExpression {
  private static final Set<String> COMPARISONS = Set.of("lt", "gt", "lte", "gte", "eq", "ne");
  private static final Set<String> TYPES = Set.of("string", "integer", "number", "version");
  private static final Set<String> ENDS = Set.of("", "and", "or", ")");

  private final String text;
  private final List<String> words;
  private int position;

  private RuleExpression(List<String> words) {
    this.text = String.join(" ", words);
    this.words = words;
  }

  /**
   * Converts an expression.
   *
   * @param words the words of the expression, or the whole expression as one word
   */
  static YamlNode parse(List<String> words) {
    List<String> separate = words.size() == 1 ? List.of(words.get(0).trim().split("\\s+")) : words;
    RuleExpression expression = new RuleExpression(withSeparateParentheses(separate));
    YamlNode condition = expression.readAlternatives();
    if (expression.position < expression.words.size()) {
      throw expression.invalid("`and` or `or`");
    }
    return condition;
  }

  private static List<String> withSeparateParentheses(List<String> words) {
    List<String> result = new ArrayList<>();
    for (String word : words) {
      String rest = word;
      while (rest.startsWith("(")) {
        result.add("(");
        rest = rest.substring(1);
      }
      int end = rest.length();
      while (end > 0 && rest.charAt(end - 1) == ')') {
        end--;
      }
      if (end > 0) {
        result.add(rest.substring(0, end));
      }
      rest.substring(end).chars().forEach(parenthesis -> result.add(")"));
    }
    return result;
  }

  /** Returns the next word; empty at the end. */
  private String next() {
    return position < words.size() ? words.get(position) : "";
  }

  /** Consumes the next word if it is this one. */
  private boolean skip(String word) {
    boolean isNext = next().equals(word);
    position += isNext ? 1 : 0;
    return isNext;
  }

  private String take(String expected) {
    String word = next();
    if (ENDS.contains(word)) {
      throw invalid(expected);
    }
    position++;
    return word;
  }

  private InvalidWordsException invalid(String expected) {
    String found = next().isEmpty() ? text : text + "` at `" + next();
    return new InvalidWordsException(
        found, expected + (next().isEmpty() ? " after that" : " there"));
  }

  private YamlNode readAlternatives() {
    List<YamlNode> parts = new ArrayList<>(List.of(readConjunction()));
    while (skip("or")) {
      parts.add(readTest());
      if (next().equals("and")) {
        throw invalid("parentheses that say whether `or` or `and` comes first");
      }
    }
    return combine("any", parts);
  }

  private YamlNode readConjunction() {
    List<YamlNode> parts = new ArrayList<>(List.of(readTest()));
    while (skip("and")) {
      parts.add(readTest());
    }
    return combine("all", parts);
  }

  private static YamlNode combine(String key, List<YamlNode> parts) {
    return parts.size() == 1 ? parts.get(0) : map(key, YamlNodes.list(parts));
  }

  private static YamlNode.Mapping map(String key, YamlNode value) {
    return YamlNodes.with(YamlNodes.map(), key, value);
  }

  private YamlNode readTest() {
    String word = take("an expression such as `rack eq r1`");
    if (!word.equals("date") && COMPARISONS.contains(next())) {
      return readComparison(word);
    }
    switch (word) {
      case "(" -> {
        YamlNode inner = readAlternatives();
        if (!skip(")")) {
          throw invalid("`)`");
        }
        return inner;
      }
      case "defined", "not_defined" -> {
        YamlNode.Mapping test = map("attribute", YamlNodes.text(take("a node attribute")));
        return YamlNodes.with(
            test, "defined", YamlNodes.text(Boolean.toString(word.equals("defined"))));
      }
      case "date" -> {
        return map("date", readDate());
      }
      case "date-spec", "date_spec" -> {
        return map("date", map("during", readSettings("a part of the date, such as `hours=9-16`")));
      }
      case "resource" -> {
        return map(
            "agent", YamlNodes.text(agentPattern(take("an agent such as `ocf:heartbeat:`"))));
      }
      case "op" -> {
        YamlNode.Mapping test = map("operation", YamlNodes.text(take("the name of an operation")));
        String interval = next().startsWith("interval=") ? take("").replaceFirst("^.*=", "") : "";
        return interval.isEmpty()
            ? test
            : YamlNodes.with(test, "interval", YamlNodes.text(interval));
      }
      default -> throw invalid("a comparison: lt, gt, lte, gte, eq or ne");
    }
  }

  /** Returns a pattern in which an omitted part of an agent's name matches everything. */
  private static String agentPattern(String agent) {
    List<String> parts = new ArrayList<>();
    for (String part : agent.split(":", -1)) {
      parts.add(part.isEmpty() ? "*" : part);
    }
    return String.join(":", parts);
  }

  private YamlNode readComparison(String attribute) {
    String operation = take("a comparison");
    String value = take("a value");
    String type = "";
    if (TYPES.contains(value) && !ENDS.contains(next())) {
      type = value;
      value = take("a value");
    }
    Map<String, String> test = new LinkedHashMap<>();
    test.put("attribute", attribute);
    test.put(ConditionReader.comparisonWord(operation), value);
    if (!type.isEmpty()) {
      test.put("type", type);
    }
    return YamlNodes.texts(test);
  }

  private YamlNode readDate() {
    if (skip("gt")) {
      return map("after", YamlNodes.text(take("a date")));
    }
    if (skip("lt")) {
      return map("before", YamlNodes.text(take("a date")));
    }
    if (!skip("in_range")) {
      throw invalid("`gt`, `lt` or `in_range`");
    }
    if (skip("to")) {
      return map("before", YamlNodes.text(take("a date")));
    }
    YamlNode.Mapping range = map("after", YamlNodes.text(take("a date")));
    if (!skip("to")) {
      throw invalid("`to`");
    }
    String end = take("a date or `duration`");
    return end.equals("duration")
        ? YamlNodes.with(range, "lasting", readSettings("a duration such as `hours=2`"))
        : YamlNodes.with(range, "before", YamlNodes.text(end));
  }

  private YamlNode readSettings(String expected) {
    List<String> settings = new ArrayList<>();
    while (next().contains("=")) {
      settings.add(take(expected));
    }
    if (settings.isEmpty()) {
      throw invalid(expected);
    }
    return YamlNodes.texts(SettingWords.parse(settings));
  }
}
