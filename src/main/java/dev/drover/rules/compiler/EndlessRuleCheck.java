package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import dev.drover.rules.compiler.RuleOutline.FactConclusion;
import dev.drover.rules.compiler.RuleOutline.FactCondition;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds rules that probably fire without end, because their conclusions make them fire again. */
record EndlessRuleCheck(List<RuleOutline> rules) {
  private static final Pattern EQUALITY = Pattern.compile("(\\w+)==(.+)");
  private static final Pattern LIMIT = Pattern.compile("[<>]");

  private static final Set<String> ARITHMETIC_METHODS = Set.of("plus", "minus", "negate");

  List<RuleProblem> check() {
    List<RuleProblem> problems = new ArrayList<>();
    for (RuleOutline rule : rules) {
      for (FactConclusion conclusion : rule.conclusions()) {
        FactCondition growing = findGrowingFact(rule, conclusion);
        if (growing != null) {
          problems.add(
              rule.problemAt(
                  conclusion,
                  "rules that terminate: it changes a value of `%s`, which follows from `%s`"
                      .formatted(growing.fact(), conclusion.fact()),
                  "add a condition with a limit, such as `field < 10`"));
        } else if (rule.conditions().stream().anyMatch(each -> contradicts(each, conclusion))) {
          problems.add(
              rule.problemAt(
                  conclusion,
                  "rules that terminate: the condition `not %s` is no longer true then, so the conclusion is withdrawn, and the rule fires again"
                      .formatted(conclusion.fact()),
                  "conclude a different fact"));
        }
      }
    }
    return problems;
  }

  /**
   * Finds the fact from which a conclusion computes a new value, if that fact follows from the
   * conclusion. Then each conclusion leads to another one.
   *
   * @return null if there is none, or if a condition limits its values
   */
  private @Nullable FactCondition findGrowingFact(RuleOutline rule, FactConclusion conclusion) {
    Set<String> variables =
        conclusion.values().values().stream()
            .flatMap(EndlessRuleCheck::computedVariables)
            .collect(Collectors.toSet());
    if (variables.isEmpty()) {
      return null;
    }
    Set<String> consequences = findConsequences(conclusion.fact(), rule.stage());
    return rule.conditions().stream()
        .filter(condition -> !condition.isNegated() && consequences.contains(condition.fact()))
        .filter(condition -> variables.stream().anyMatch(condition::binds))
        .filter(condition ->
            condition.expressions().stream().noneMatch(each -> LIMIT.matcher(each).find()))
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the variables from which an argument computes a new value, as in {@code $n + 1} or
   * {@code $score.plus($other)}.
   */
  private static Stream<String> computedVariables(Expression argument) {
    Stream<BinaryExpr> operators =
        argument.findAll(BinaryExpr.class).stream().filter(RuleConditionWalker::isArithmetic);
    Stream<MethodCallExpr> calls =
        argument.findAll(MethodCallExpr.class).stream()
            .filter(call -> ARITHMETIC_METHODS.contains(call.getNameAsString()));
    return Stream.concat(operators, calls)
        .flatMap(computation -> computation.findAll(NameExpr.class).stream())
        .map(NameExpr::getNameAsString)
        .filter(name -> name.startsWith("$"));
  }

  /** Returns a fact, and all facts that rules of the same stage conclude from it. */
  private Set<String> findConsequences(String fact, String stage) {
    Set<String> consequences = new HashSet<>(Set.of(fact));
    boolean hasGrown = true;
    while (hasGrown) {
      hasGrown = false;
      for (RuleOutline rule : rules) {
        if (rule.stage().equals(stage)
            && rule.conditions().stream()
                .anyMatch(each -> !each.isNegated() && consequences.contains(each.fact()))) {
          for (FactConclusion conclusion : rule.conclusions()) {
            hasGrown |= consequences.add(conclusion.fact());
          }
        }
      }
    }
    return consequences;
  }

  /** Returns whether a conclusion is certainly a fact that a condition excludes. */
  private static boolean contradicts(FactCondition condition, FactConclusion conclusion) {
    return condition.isNegated()
        && condition.fact().equals(conclusion.fact())
        && condition.expressions().stream().allMatch(each -> isTrue(each, conclusion));
  }

  /** Returns whether a condition on a field has the same text as the value in a conclusion. */
  private static boolean isTrue(String condition, FactConclusion conclusion) {
    Matcher equality = EQUALITY.matcher(condition);
    if (!equality.matches()) {
      return false;
    }
    Expression value = conclusion.values().get(equality.group(1));
    return value != null && value.toString().replaceAll("\\s+", "").equals(equality.group(2));
  }
}
