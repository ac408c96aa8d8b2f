package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.LiteralExpr;
import com.github.javaparser.ast.expr.StringLiteralExpr;
import dev.drover.model.fact.NodeCapacity;
import dev.drover.rules.compiler.RuleOutline.FactConclusion;
import dev.drover.rules.compiler.RuleOutline.FactCondition;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds rules that set the same value, and do not exclude each other. Only one value is used, so
 * one of the rules has no effect.
 */
final class CompetingRulesCheck {
  /**
   * A fact of which only one counts for the same subject.
   *
   * @param subject the fields that name the subject, such as a resource
   * @param choice says which fact counts if there are several
   */
  private record SingleValue(List<String> subject, String choice) {}

  private static final Map<String, SingleValue> SINGLE_VALUES =
      Map.ofEntries(
          single("ClusterManagement", "`maintenance` takes precedence over `stopped`"),
          single(
              "CloneOptions",
              "the lowest number of instances wins, and then the first in alphabetical order",
              "resource"),
          single(
              "Colocation",
              "the weakest pull wins, or both colocations apply if only one has influence",
              "dependent",
              "primary"),
          single("FencingDelay", "the longest delay wins", "node"),
          single("FencingTimeout", "the longest timeout wins"),
          single("GroupColocation", "the lowest score wins", "group"),
          single("HealthColour", "`red` takes precedence over `yellow`", "node"),
          single("NodeCapacity", "the lowest amount wins", "node", "name"),
          single("NodeScoreForAllResources", "a ban wins, or else the highest score", "node"),
          single("PlacementStrategy", "the settings of all of them apply"),
          single("Priority", "the highest priority wins", "resource"),
          single("QuorumLossGracePeriod", "the shortest time wins", "node"),
          single("RecheckInterval", "the shortest interval wins"),
          single("RequiredCapacity", "the highest amount wins", "resource", "name"),
          single("SkippableFencingDelay", "the longest delay wins", "node"),
          single("StartDelay", "the longest delay wins", "operation"),
          single("Stickiness", "different values add up", "resource"),
          single("TargetRole", "the lowest role wins", "resource"),
          single("WatchdogTimeout", "the highest number wins"));

  private static final Pattern EQUAL_TO_CONSTANT = Pattern.compile("(\\w+)==(\"[^\"]*\"|[\\w.]+)");

  private static final String ACCEPTANCE = "// competes on purpose";

  private CompetingRulesCheck() {}

  private static Map.Entry<String, SingleValue> single(String fact, String choice, String... keys) {
    return Map.entry(fact, new SingleValue(List.of(keys), choice));
  }

  /**
   * Compares each rule that an operator wrote with all others.
   *
   * @param shippedRuleNames the names of the built-in rules
   */
  static List<RuleProblem> check(List<RuleOutline> rules, Set<String> shippedRuleNames) {
    List<RuleProblem> problems = new ArrayList<>();
    for (int i = 0; i < rules.size(); i++) {
      for (int j = 0; j < i; j++) {
        boolean isLaterShipped = shippedRuleNames.contains(rules.get(i).name());
        RuleOutline own = rules.get(isLaterShipped ? j : i);
        RuleOutline other = rules.get(isLaterShipped ? i : j);
        if (!shippedRuleNames.contains(own.name())) {
          compare(own, other, problems);
        }
      }
    }
    return problems;
  }

  private static void compare(RuleOutline own, RuleOutline other, List<RuleProblem> problems) {
    for (FactConclusion conclusion : own.conclusions()) {
      SingleValue value = SINGLE_VALUES.get(conclusion.fact());
      if (value != null
          && other.conclusions().stream()
              .anyMatch(each -> mayHaveSameSubject(conclusion, each, value.subject()))
          && !isAccepted(own, conclusion)
          && !yieldsToOther(own, conclusion.fact())
          && !yieldsToOther(other, conclusion.fact())
          && !excludeEachOther(own, other)) {
        problems.add(
            own.problemAt(
                conclusion,
                "only one rule that sets this value; `%s` also does, and %s"
                    .formatted(other.name(), value.choice()),
                "add a condition that excludes the other rule, or end this line with `%s`"
                    .formatted(ACCEPTANCE)));
      }
    }
  }

  private static boolean isAccepted(RuleOutline rule, FactConclusion conclusion) {
    String rest = rule.file().text().substring(conclusion.offset());
    return rest.lines().findFirst().orElse("").contains(ACCEPTANCE);
  }

  /** Returns whether a rule only sets a value that no other rule sets. */
  private static boolean yieldsToOther(RuleOutline rule, String fact) {
    return rule.conditions().stream()
        .anyMatch(condition -> condition.isNegated() && condition.fact().equals(fact));
  }

  private static boolean mayHaveSameSubject(
      FactConclusion one, FactConclusion other, List<String> subject) {
    return one.fact().equals(other.fact())
        && !isOwnColocation(one)
        && !isOwnColocation(other)
        && subject.stream()
            .noneMatch(
                field -> areDifferentConstants(one.values().get(field), other.values().get(field)));
  }

  /**
   * Returns whether a rule adds a colocation under a name of its own. Such colocations all count,
   * besides the one that follows from each configured constraint.
   */
  private static boolean isOwnColocation(FactConclusion conclusion) {
    Expression id = conclusion.values().get("id");
    return conclusion.fact().equals("Colocation")
        && id != null
        && id.findFirst(LiteralExpr.class).isPresent();
  }

  private static boolean areDifferentConstants(
      @Nullable Expression one, @Nullable Expression other) {
    return toLiteral(one) instanceof LiteralExpr first
        && toLiteral(other) instanceof LiteralExpr second
        && !first.equals(second);
  }

  /** Replaces the constant for the built-in capacity by its value. */
  private static @Nullable Expression toLiteral(@Nullable Expression value) {
    return value != null && value.toString().equals("NodeCapacity.SERVICES")
        ? new StringLiteralExpr(NodeCapacity.SERVICES)
        : value;
  }

  /** Returns whether both rules read the same kind of fact with opposite conditions. */
  private static boolean excludeEachOther(RuleOutline one, RuleOutline other) {
    return one.conditions().stream()
        .anyMatch(condition ->
            other.conditions().stream()
                .filter(each -> each.fact().equals(condition.fact()))
                .anyMatch(each -> areOpposite(condition, each)));
  }

  private static boolean areOpposite(FactCondition one, FactCondition other) {
    return one.isNegated() != other.isNegated()
        || one.expressions().stream().anyMatch(each -> containsOpposite(other, each))
        || other.expressions().stream().anyMatch(each -> containsOpposite(one, each))
        || differInOneConstant(constants(one), constants(other));
  }

  private static boolean containsOpposite(FactCondition condition, String expression) {
    return condition.expressions().contains("!" + expression)
        || (expression.contains("==")
            && condition.expressions().contains(expression.replace("==", "!=")));
  }

  /**
   * Returns whether only one field is compared with different constants. A different {@code name}
   * means another option or attribute, which excludes nothing.
   */
  private static boolean differInOneConstant(Map<String, String> one, Map<String, String> other) {
    List<String> different =
        one.keySet().stream()
            .filter(other::containsKey)
            .filter(field -> !Objects.equals(one.get(field), other.get(field)))
            .toList();
    return different.size() == 1 && !different.get(0).equals("name");
  }

  /** Returns the constants with which a condition compares fields, by the name of the field. */
  private static Map<String, String> constants(FactCondition condition) {
    Map<String, String> constants = new TreeMap<>();
    for (String expression : condition.expressions()) {
      Matcher equality = EQUAL_TO_CONSTANT.matcher(expression);
      if (equality.matches()) {
        constants.put(equality.group(1), equality.group(2));
      }
    }
    return constants;
  }
}
