package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.StringLiteralExpr;
import dev.drover.model.Score;
import dev.drover.rules.compiler.RuleOutline.FactConclusion;
import dev.drover.rules.compiler.RuleOutline.FactCondition;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Lists how strongly each rule influences where resources run, to compare the scores of rules. */
public final class RuleWeights {
  private static final String MINUS_INFINITY = "-INFINITY";

  /** The field with the score of each fact that placement reads; empty if the fact is a ban. */
  private static final Map<String, String> SCORE_FIELDS =
      Map.of(
          "Ban", "",
          "Colocation", "score",
          "DefaultNodeScore", "score",
          "GroupColocation", "score",
          "NodeScoreForAllResources", "score",
          "PromotionScoreOnNode", "score",
          "ScoreOnAllNodes", "score",
          "ScoreOnNode", "score",
          "Stickiness", "value",
          "StickinessOnNode", "score");

  private static final Pattern NUMBER =
      Pattern.compile("(?:(?:newScore|Score\\.of)\\()?(-?\\d{1,9})\\)?");

  /** A variable, and the field that is read from it, if any. */
  private static final Pattern VARIABLE = Pattern.compile("(\\$\\w+)(?:\\.(\\w+)\\(\\))?");

  private RuleWeights() {}

  /**
   * A score that a rule gives.
   *
   * @param score a number, {@code INFINITY} or {@code -INFINITY}; or where the number comes from,
   *     such as {@code option resource-stickiness}
   * @param file the rule's file below the rules directory
   */
  public record RuleWeight(String score, String rule, String file) {
    /** Returns the score as a number. Scores from elsewhere come between the others. */
    private double order() {
      return Score.parse(score).map(known -> (double) known.value()).orElse(-0.5);
    }
  }

  /**
   * Returns the scores in a directory of rules, the highest first.
   *
   * @throws InvalidRulesException if a file cannot be read as rules
   */
  public static List<RuleWeight> find(RuleFolder folder) {
    List<RuleProblem> problems = new ArrayList<>();
    FactVocabulary vocabulary =
        FactVocabulary.ofModel().with(DeclaredFacts.compile(folder, problems));
    RuleFolder current = RuleCompiler.translate(folder);
    List<RuleOutline> rules = new ArrayList<>();
    RuleCompiler.forEachFile(
        current,
        RuleCompiler.parse(current, problems),
        (file, parsed) -> rules.addAll(RuleOutline.read(file, parsed, vocabulary)));
    InvalidRulesException.throwIfAny(problems);
    List<RuleWeight> weights = new ArrayList<>();
    for (RuleOutline rule : rules) {
      for (FactConclusion conclusion : rule.conclusions()) {
        String field = SCORE_FIELDS.get(conclusion.fact());
        if (field != null) {
          Expression value = conclusion.values().get(field);
          String score = field.isEmpty() ? MINUS_INFINITY : describeScore(rule, value);
          weights.add(new RuleWeight(score, rule.name(), rule.file().name()));
        }
      }
    }
    weights.sort(
        Comparator.comparingDouble(RuleWeight::order)
            .reversed()
            .thenComparing(RuleWeight::score)
            .thenComparing(RuleWeight::file));
    return weights.stream().distinct().toList();
  }

  private static String describeScore(RuleOutline rule, @Nullable Expression score) {
    if (score == null) {
      return "unknown";
    }
    String text = score.toString().replaceAll("\\s+", "");
    Matcher number = NUMBER.matcher(text);
    if (number.matches()) {
      return Score.parse(number.group(1)).map(Score::toString).orElse(text);
    }
    return switch (text) {
      case "Score.INFINITY" -> "INFINITY";
      case "Score.MINUS_INFINITY" -> MINUS_INFINITY;
      default ->
          score
              .findFirst(StringLiteralExpr.class)
              .map(option -> "option " + option.getValue())
              .orElseGet(() -> describeSource(rule, text));
    };
  }

  /** Describes the field of a fact that a variable is bound to, or that is read from a variable. */
  private static String describeSource(RuleOutline rule, String text) {
    Matcher variable = VARIABLE.matcher(text);
    if (!variable.find()) {
      return text;
    }
    for (FactCondition condition : rule.conditions()) {
      if (variable.group(2) != null && condition.variable().equals(variable.group(1))) {
        return variable.group(2) + " of " + condition.fact();
      }
      for (String expression : condition.expressions()) {
        if (expression.startsWith(variable.group(1) + ":")) {
          String field = expression.substring(variable.group(1).length() + 1);
          return field.replaceAll("\\(\\)", "") + " of " + condition.fact();
        }
      }
    }
    return "computed";
  }
}
