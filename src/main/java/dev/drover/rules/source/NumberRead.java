package dev.drover.rules.source;

import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An attribute or option that a rule reads as a number, without providing for other text. It is
 * found in the text of the rule, so that a simulation need not load the compiler.
 *
 * @param fact the fact with that name and a value; null for an option of any fact
 */
public record NumberRead(RuleDescription rule, @Nullable String fact, String name, Form form) {
  /** Lists what a text is read as. */
  public enum Form {
    NUMBER("a number"),
    SCORE("a whole number"),
    DURATION("a duration"),
    DATE("a date");

    private final String description;

    Form(String description) {
      this.description = description;
    }

    public String description() {
      return description;
    }
  }

  private static final String PARSER = "parse(?:Decimal|WholePart|Long)\\s*\\(\\s*";
  private static final String ACCESSOR = "(?:decimal|number|isPositive)\\b";
  private static final Pattern OPTION =
      Pattern.compile(
          "\\b(decimal|count|score|millis|seconds|"
              + PARSER
              + "(?:\\$\\w+\\.)?option)\\s*\\(\\s*\"([^\"]+)\"");
  private static final Pattern NAMED_VALUE =
      Pattern.compile(
          "(?:(\\$\\w+)\\s*:\\s*)?\\b(NodeAttribute|LastNodeAttribute|ClusterOption)\\s*\\(");
  private static final Pattern NAMES =
      Pattern.compile("\\bname\\s*(==\\s*\"[^\"]+\"|in\\s*\\([^)]+)");
  private static final Pattern QUOTED = Pattern.compile("\"([^\"]+)\"");
  private static final Pattern BOUND_VALUE = Pattern.compile("(\\$\\w+)\\s*:\\s*value\\b");
  private static final String TEXT_TEST = "\\s*(?:[!=]=|(?:not\\s+)?(?:in|matches)\\b|\\.)";
  private static final Pattern TEST_OF_VALUE = Pattern.compile("(?<![\\w$])value" + TEXT_TEST);

  /** Returns what a rule reads. */
  public static List<NumberRead> findIn(RuleDescription rule) {
    String text = rule.text();
    String code = new RuleSourceText(text).code();
    if (code.contains("isNaN")) {
      return List.of();
    }
    List<NumberRead> reads = new ArrayList<>();
    for (MatchResult read : OPTION.matcher(text).results().toList()) {
      boolean isInComment = code.charAt(read.start()) != text.charAt(read.start());
      String test = "option\\s*\\(\\s*\"" + Pattern.quote(read.group(2)) + "\"\\s*\\)" + TEXT_TEST;
      if (!isInComment && !contains(text, test)) {
        reads.add(new NumberRead(rule, null, read.group(2), formOf(read.group(1))));
      }
    }
    for (MatchResult pattern : NAMED_VALUE.matcher(code).results().toList()) {
      int end = findClosingParenthesis(code, pattern.end());
      String tests = code.substring(pattern.end(), end);
      Matcher names = NAMES.matcher(text).region(pattern.end(), end);
      if (readsNumber(tests, pattern.group(1), code)
          && !TEST_OF_VALUE.matcher(tests).find()
          && names.find()) {
        QUOTED
            .matcher(names.group(1))
            .results()
            .forEach(name ->
                reads.add(new NumberRead(rule, pattern.group(2), name.group(1), Form.NUMBER)));
      }
    }
    return reads;
  }

  private static Form formOf(String reader) {
    return switch (reader) {
      case "count", "score" -> Form.SCORE;
      case "millis" -> Form.DURATION;
      case "seconds" -> Form.DATE;
      default -> Form.NUMBER;
    };
  }

  /**
   * Returns whether the value of a fact is read as a number.
   *
   * @param tests the code between the parentheses of its pattern
   * @param variable bound to the fact; null if none is
   */
  private static boolean readsNumber(String tests, @Nullable String variable, String rule) {
    if (contains(tests, "(?<![\\w$.])(?:this\\.)?" + ACCESSOR)
        || contains(tests, PARSER + "value\\b")) {
      return true;
    }
    Matcher bound = BOUND_VALUE.matcher(tests);
    if (bound.find() && contains(rule, PARSER + Pattern.quote(bound.group(1)) + "\\b")) {
      return true;
    }
    String member = variable == null ? null : Pattern.quote(variable) + "\\.";
    return member != null
        && (contains(rule, member + ACCESSOR) || contains(rule, PARSER + member + "value\\b"));
  }

  private static boolean contains(String text, String regex) {
    return Pattern.compile(regex).matcher(text).find();
  }

  private static int findClosingParenthesis(String code, int start) {
    int depth = 1;
    for (int i = start; i < code.length(); i++) {
      if (code.charAt(i) == '(') {
        depth++;
      } else if (code.charAt(i) == ')' && --depth == 0) {
        return i;
      }
    }
    return code.length();
  }
}
