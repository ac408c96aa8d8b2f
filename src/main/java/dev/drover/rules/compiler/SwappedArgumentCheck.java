package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.NameExpr;
import dev.drover.rules.compiler.RuleOutline.FactConclusion;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.util.List;
import java.util.Set;

/** Finds conclusions whose node and resource are swapped. Both are strings, so they compile. */
final class SwappedArgumentCheck {
  private static final Set<String> OWN_NAMES =
      Set.of("id", "name", "baseName", "parent", "outermost");

  private SwappedArgumentCheck() {}

  static List<RuleProblem> check(RuleOutline rule) {
    return rule.conclusions().stream()
        .filter(fact ->
            takes(rule, fact, "resource", "node", Set.of("Node"))
                && takes(
                    rule,
                    fact,
                    "node",
                    "resource",
                    Set.of("Resource", "Service", "ConfiguredPrimitive")))
        .map(fact ->
            rule.problemAt(
                fact,
                "a resource as its `resource` and a node as its `node`",
                "swap `%s` and `%s`"
                    .formatted(fact.values().get("resource"), fact.values().get("node"))))
        .toList();
  }

  /**
   * Returns whether a field gets a variable that is bound to another field.
   *
   * @param owners the facts whose own names mean the same as the other field
   */
  private static boolean takes(
      RuleOutline rule, FactConclusion fact, String field, String other, Set<String> owners) {
    return fact.values().get(field) instanceof NameExpr variable
        && rule.conditions().stream()
            .anyMatch(condition ->
                condition.expressions().contains(variable + ":" + other)
                    || (owners.contains(condition.fact())
                        && OWN_NAMES.stream()
                            .anyMatch(
                                name -> condition.expressions().contains(variable + ":" + name))));
  }
}
