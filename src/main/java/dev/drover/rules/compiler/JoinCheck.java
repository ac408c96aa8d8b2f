package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.NameExpr;
import dev.drover.rules.compiler.RuleOutline.FactCondition;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds conditions that lack a connection to the other conditions of their rule. */
final class JoinCheck {
  private static final Set<String> PER_RESOURCE =
      Set.of("Resource", "ConfiguredPrimitive", "Active", "Placed");
  private static final Pattern RESTRICTED = Pattern.compile("==[$\"]|\\$\\w+==|\\b(has|isOn)\\(");
  private static final Pattern CONNECTED = Pattern.compile("\\$|\\bnode");
  private static final Pattern EXISTS = Pattern.compile("\\bexists[\\s(]*\\z");

  private JoinCheck() {}

  static List<RuleProblem> check(RuleOutline rule) {
    List<RuleProblem> problems = new ArrayList<>();
    boolean choosesNodes =
        rule.conclusions().stream().anyMatch(fact -> fact.values().get("node") instanceof NameExpr);
    int factors = 0;
    for (FactCondition each : rule.conditions()) {
      String text = each.variable() + " " + each.expressions();
      if (each.isNegated() || EXISTS.matcher(rule.file().text()).region(0, each.offset()).find()) {
        continue;
      }
      if (choosesNodes
          && each.fact().endsWith("NodeAttribute")
          && !CONNECTED.matcher(text).find()) {
        problems.add(
            rule.problemAt(
                each,
                "a condition on its `node`, because one node's attribute now affects all nodes",
                "add `$n : node` and use `$n`, or write `exists` before it to accept any node"));
      }
      if (PER_RESOURCE.contains(each.fact())
          && !RESTRICTED.matcher(text).find()
          && ++factors == 3) {
        problems.add(
            rule.problemAt(
                each,
                "a join by `field == $value`, because every triple of resources is tried",
                "put the most selective condition first, and join the others to it"));
      }
    }
    return problems;
  }
}
