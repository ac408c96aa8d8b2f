package dev.drover.rules.compiler;

import dev.drover.format.SpellingSuggestion;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Explains a compiler message to the author of a rule.
 *
 * @param rank lower ranks are closer to the cause: an unknown fact makes its variables unknown too
 * @param found the wrong text in the rule
 * @param expected what should be there
 * @param suggestion a probable correction, or null
 */
record CompilerErrorExplanation(
    int rank, String found, String expected, @Nullable String suggestion) {
  /**
   * Describes the place of an error.
   *
   * @param ruleText the text of the rule; empty if it is unknown
   * @param patternType the fact in the condition; empty if the error is in none
   */
  record Context(String ruleText, String patternType, FactVocabulary vocabulary) {}

  private record MessagePattern(
      Pattern pattern, BiFunction<MatchResult, Context, CompilerErrorExplanation> explanation) {}

  private static final Set<String> ACCUMULATE_FUNCTIONS =
      Set.of("average", "collectList", "collectSet", "count", "max", "min", "sum");
  private static final String IMPORTED_FACT = "a fact that the file imports";
  private static final Pattern DURATION =
      Pattern.compile("(?<![\\w$.])\\d+(?:ms|s|sec|m|min|h)\\b");
  private static final Pattern SCORE_PARAMETER = Pattern.compile("[( ]Score \\w");
  private static final Pattern BOUND_VARIABLE = Pattern.compile("(\\$\\w+)\\s*:");

  private static final List<MessagePattern> MESSAGE_PATTERNS =
      List.of(
          messagePattern(
              "input '#'",
              (m, c) -> new CompilerErrorExplanation(0, "#", "`//` before a comment", null)),
          messagePattern(
              "Unable to resolve ObjectType '([\\w.]+)'", CompilerErrorExplanation::unknownType),
          messagePattern(
              "(\\w+) cannot be resolved(?: to a type|(?! to| or))",
              CompilerErrorExplanation::unknownType),
          messagePattern(
              "Error importing : '([\\w.]+)'",
              (m, c) ->
                  withClosestName(0, m.group(1), "a class to import", importableClasses(m, c))),
          messagePattern(
              "strict-mode: [\\w.]+\\.(\\$\\w+)\\(\\)", CompilerErrorExplanation::unknownVariable),
          messagePattern(
              "(\\$\\w+) cannot be resolved to a variable",
              CompilerErrorExplanation::unknownVariable),
          messagePattern(
              "strict-mode: ([\\w.$]+)\\.(\\w+)\\(\\)",
              (m, c) -> unknownMember(m.group(2), m.group(1), c)),
          messagePattern(
              "Field Reader does not exist for declaration '[^']*' in '\\$\\w+ : (\\w+)'",
              (m, c) -> unknownMember(m.group(1), c.patternType(), c)),
          messagePattern(
              "(\\w+) cannot be resolved or is not a field",
              CompilerErrorExplanation::unknownField),
          messagePattern(
              "The constructor (\\w+)(\\(.*\\)) is undefined",
              CompilerErrorExplanation::wrongConstructor),
          messagePattern(
              "The method (\\w+)\\(.*\\) is undefined for the type (\\w+)",
              (m, c) -> unknownMember(m.group(1), m.group(2), c)),
          messagePattern(
              "Method (\\w+) on class ([\\w.$]+) with arguments \\[] is missing",
              (m, c) -> unknownMember(m.group(1), m.group(2), c)),
          messagePattern(
              "The method ((\\w+)\\(.*\\)) in the type (\\w+) is not applicable for the arguments (\\(.*\\))",
              CompilerErrorExplanation::wrongArguments),
          messagePattern(
              "The field \\w+\\.(\\w+) is not visible",
              (m, c) ->
                  new CompilerErrorExplanation(
                      1,
                      m.group(1),
                      "a method call, because conclusions cannot read fields directly",
                      SpellingSuggestion.didYouMean(m.group(1) + "()"))),
          messagePattern(
              "Unknown accumulate function: '(\\w+)'",
              (m, c) ->
                  withClosestName(
                      1,
                      m.group(1),
                      "a function such as `count` or `collectList`",
                      ACCUMULATE_FUNCTIONS)),
          messagePattern(
              "Syntax error, insert \"(.+)\"",
              (m, c) ->
                  new CompilerErrorExplanation(
                      1, "then", "`" + m.group(1) + "` in the conclusion", null)),
          messagePattern(
              "Syntax error on token(?: \"(.+?)\")?", CompilerErrorExplanation::wrongToken),
          messagePattern(
              "'<eof>'",
              (m, c) ->
                  new CompilerErrorExplanation(
                      0, "end of file", "`end` after the conclusion", null)),
          messagePattern(
              "input 'end'",
              (m, c) -> new CompilerErrorExplanation(0, "end", "`then` before it", null)),
          messagePattern(
              "input 'then'",
              (m, c) ->
                  new CompilerErrorExplanation(
                      0, "then", "the end of the condition before it", "add the missing `)`")),
          messagePattern(
              "input '='",
              (m, c) ->
                  new CompilerErrorExplanation(
                      0, "=", "`==` or `:`", "compare with `==`, and bind a variable with `:`")),
          messagePattern(
              "input 'and'",
              (m, c) ->
                  new CompilerErrorExplanation(
                      0,
                      "and",
                      "`,` or `&&` between the tests of one fact",
                      "use `and` only between two facts")),
          messagePattern(
              "input 'or'",
              (m, c) ->
                  new CompilerErrorExplanation(
                      0,
                      "or",
                      "`||` between the tests of one fact",
                      "use `or` only between two facts")),
          messagePattern(
              "input '([^']+)'",
              (m, c) ->
                  new CompilerErrorExplanation(
                      0, m.group(1), "a condition such as `Fact(field == $other)`", null)));

  static CompilerErrorExplanation explain(String message, Context context) {
    for (MessagePattern messagePattern : MESSAGE_PATTERNS) {
      Matcher match = messagePattern.pattern.matcher(message);
      if (match.find()) {
        return messagePattern.explanation.apply(match.toMatchResult(), context);
      }
    }
    String oneLine =
        message.lines().collect(Collectors.joining(" ")).replace("Rule Compilation error ", "");
    return new CompilerErrorExplanation(2, oneLine, "a rule that compiles", null);
  }

  private static MessagePattern messagePattern(
      String pattern, BiFunction<MatchResult, Context, CompilerErrorExplanation> explanation) {
    return new MessagePattern(Pattern.compile(pattern), explanation);
  }

  private static CompilerErrorExplanation unknownType(MatchResult match, Context context) {
    String type = match.group(1);
    String missingImport =
        context.vocabulary().importLine(type).map(line -> "add `" + line + "`").orElse(null);
    Collection<String> known = context.vocabulary().typeNames();
    List<String> longer = known.stream().filter(name -> name.endsWith(type)).toList();
    String similar =
        SpellingSuggestion.closest(type, known)
            .or(() -> SpellingSuggestion.closestOfAll(type, longer))
            .map(SpellingSuggestion::didYouMean)
            .orElse(null);
    return new CompilerErrorExplanation(
        0, type, IMPORTED_FACT, missingImport != null ? missingImport : similar);
  }

  private static CompilerErrorExplanation wrongToken(MatchResult match, Context context) {
    String text = context.ruleText();
    Matcher duration = DURATION.matcher(text);
    return duration.find(Math.max(0, text.indexOf("then")))
        ? new CompilerErrorExplanation(
            0,
            duration.group(),
            "a number without a unit",
            "convert it to the unit of the field, such as `30 * 60` for 30 minutes in seconds")
        : new CompilerErrorExplanation(
            1,
            Objects.requireNonNullElse(match.group(1), "then"),
            "valid Java in the conclusion",
            null);
  }

  private static CompilerErrorExplanation unknownVariable(MatchResult match, Context context) {
    List<String> boundVariables =
        BOUND_VARIABLE.matcher(context.ruleText()).results().map(found -> found.group(1)).toList();
    return withClosestName(
        3, match.group(1), "a variable that a condition of this rule binds", boundVariables);
  }

  private static CompilerErrorExplanation unknownMember(String name, String type, Context context) {
    String simpleName = type.substring(type.lastIndexOf('.') + 1);
    return new CompilerErrorExplanation(
        1,
        name,
        "a field or method of `" + simpleName + "`",
        new MemberHints(context.vocabulary()).forUnknownMember(name, type));
  }

  /** Explains an unknown name after a dot. The compiler does not say what is before the dot. */
  private static CompilerErrorExplanation unknownField(MatchResult match, Context context) {
    String name = match.group(1);
    Matcher owner = Pattern.compile("([\\w$]+)\\." + name + "\\b").matcher(context.ruleText());
    String constants =
        owner.find() ? new MemberHints(context.vocabulary()).forConstant(owner.group(1)) : null;
    return new CompilerErrorExplanation(1, name, "a constant or field that exists", constants);
  }

  private static CompilerErrorExplanation wrongConstructor(MatchResult match, Context context) {
    String type = match.group(1);
    String arguments = match.group(2);
    String found = "new " + type + arguments;
    int count = arguments.equals("()") ? 0 : arguments.split(",", -1).length;
    Optional<String> factories = new MemberHints(context.vocabulary()).forConstructor(type, count);
    if (factories.isPresent()) {
      return new CompilerErrorExplanation(1, found, "a factory method", factories.get());
    }
    String expected = context.vocabulary().constructorCall(type).orElse("other arguments");
    return new CompilerErrorExplanation(
        1, found, "`" + expected + "`", hintForScore(arguments, expected));
  }

  private static CompilerErrorExplanation wrongArguments(MatchResult match, Context context) {
    String name = match.group(2);
    String signatures = new MemberHints(context.vocabulary()).signaturesOf(match.group(3), name);
    String expected = signatures.isEmpty() ? "`" + match.group(1) + "`" : signatures;
    return new CompilerErrorExplanation(
        1, name + match.group(4), expected, hintForScore(match.group(4), expected));
  }

  private static @Nullable String hintForScore(String argumentTypes, String signature) {
    boolean lacksScore =
        SCORE_PARAMETER.matcher(signature).find() && !argumentTypes.contains("Score");
    return lacksScore ? "write a score as `new Score(100)` or `Score.INFINITY`" : null;
  }

  private static List<String> importableClasses(MatchResult match, Context context) {
    String inPackage = match.group(1).substring(0, match.group(1).lastIndexOf('.') + 1);
    return context.vocabulary().typeNames().stream().map(type -> inPackage + type).toList();
  }

  private static CompilerErrorExplanation withClosestName(
      int rank, String found, String expected, Collection<String> candidates) {
    String suggestion = SpellingSuggestion.hint(found, candidates);
    return new CompilerErrorExplanation(rank, found, expected, suggestion);
  }

  RuleProblem at(String file, int line, int column, @Nullable String rule) {
    return new RuleProblem(file, line, column, rule, found, expected, suggestion);
  }
}
