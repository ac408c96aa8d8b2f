package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.StringLiteralExpr;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.status.InstanceName;
import dev.drover.rules.compiler.RuleLiterals.ClusterNames;
import dev.drover.rules.compiler.RuleOutline.FactCondition;
import dev.drover.rules.compiler.TextComparisons.TextComparison;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.RuleDescr;
import org.jspecify.annotations.Nullable;

/**
 * Finds comparisons of an {@link InstanceId} with the name of a cloned resource. Only its instances
 * have ids, so such a comparison is always the same.
 */
final class InstanceNameCheck {
  private static final Pattern BINDING = Pattern.compile("([\\w$]+):([\\w.]+)(?:==\"[^\"]*\")?");

  /** One text that a field is compared with, and the code that states it. */
  private record Literal(TextComparison comparison, String text, String written) {
    boolean accepts(String id) {
      return comparison.test().test(id, text);
    }
  }

  private final List<RuleOutline> rules;
  private final ClusterNames names;
  private final List<RuleProblem> problems = new ArrayList<>();

  private InstanceNameCheck(List<RuleOutline> rules, ClusterNames names) {
    this.rules = rules;
    this.names = names;
  }

  /**
   * Returns the problems of a user's files.
   *
   * @param rules the outlines of the rules in these files
   */
  static List<RuleProblem> check(RuleFolder folder, List<RuleOutline> rules, ClusterNames names) {
    if (rules.isEmpty() || names.clonesByMember().isEmpty()) {
      return List.of();
    }
    InstanceNameCheck check = new InstanceNameCheck(rules, names);
    RuleCompiler.forEachFile(
        RuleCompiler.translate(folder), (file, parsed) -> parsed.getRules().forEach(check::visit));
    return check.problems.stream().distinct().toList();
  }

  private void visit(RuleDescr parsed) {
    for (RuleOutline rule : rules) {
      if (rule.name().equals(parsed.getName())) {
        RuleExpression.visitAll(
            parsed, FactVocabulary.ofModel(), rule.locator(), code -> checkCode(rule, code));
      }
    }
  }

  private void checkCode(RuleOutline rule, RuleExpression code) {
    TextComparisons comparisons = new TextComparisons(code);
    List<Literal> literals =
        comparisons.findAll().stream()
            .filter(comparison -> comparison.accessor().isAnnotationPresent(InstanceId.class))
            .flatMap(comparison -> literalsOf(comparison, comparisons, rule))
            .toList();
    for (String name : names.clonesByMember().keySet()) {
      // The same expression may cover both cases, as in `id == "db" || id matches "db:.*"`.
      if (literals.stream().noneMatch(literal -> coversInstances(literal, name))) {
        literals.stream()
            .filter(literal -> selects(literal, name) && !mayBeConcluded(literal, name))
            .forEach(literal -> report(rule, code, literal, name));
      }
    }
  }

  private static Stream<Literal> literalsOf(
      TextComparison comparison, TextComparisons comparisons, RuleOutline rule) {
    if (comparison.operand() instanceof NameExpr variable) {
      String text = findFixedVariables(rule).get(variable.getNameAsString());
      if (text != null) {
        return Stream.of(new Literal(comparison, text, variable.getNameAsString()));
      }
    }
    return comparisons.literalsOf(comparison.operand()).stream()
        .map(text -> new Literal(comparison, text, text));
  }

  /** Finds variables with one possible value, as in {@code $b : baseName, baseName == "db"}. */
  private static Map<String, String> findFixedVariables(RuleOutline rule) {
    Map<String, String> values = new HashMap<>();
    for (FactCondition condition : rule.conditions()) {
      for (String expression : condition.expressions()) {
        Matcher binding = BINDING.matcher(expression);
        if (binding.matches()) {
          Pattern test =
              Pattern.compile("(?:[\\w$]+:)?" + Pattern.quote(binding.group(2)) + "==\"([^\"]*)\"");
          condition.expressions().stream()
              .map(test::matcher)
              .filter(Matcher::matches)
              .forEach(fixed -> values.put(binding.group(1), fixed.group(1)));
        }
      }
    }
    return values;
  }

  private static boolean coversInstances(Literal literal, String name) {
    return literal.accepts(InstanceName.of(name, 0)) && literal.text().contains(name);
  }

  /**
   * A general pattern, such as {@code [a-z]+}, may be meant for the resources outside of clones.
   */
  private boolean selects(Literal literal, String name) {
    boolean isNamed =
        literal.text().toLowerCase(Locale.ROOT).contains(name.toLowerCase(Locale.ROOT));
    return literal.accepts(name)
        && !literal.accepts(InstanceName.of(name, 0))
        && (isNamed || names.idsOutsideOfClones().stream().noneMatch(literal::accepts));
  }

  /** Some conclusions take the name for all instances, so the user's own rules may put it there. */
  private boolean mayBeConcluded(Literal literal, String name) {
    Method field = literal.comparison().accessor();
    return rules.stream()
        .flatMap(rule -> rule.conclusions().stream())
        .filter(fact -> fact.fact().equals(field.getDeclaringClass().getSimpleName()))
        .anyMatch(fact -> mayBe(fact.values().get(field.getName()), name));
  }

  private static boolean mayBe(@Nullable Expression value, String name) {
    return !(value instanceof StringLiteralExpr literal) || literal.getValue().equals(name);
  }

  private void report(RuleOutline rule, RuleExpression code, Literal literal, String name) {
    Method field = literal.comparison().accessor();
    Pattern written = Pattern.compile("[\"']?" + Pattern.quote(literal.written()) + "(?![\\w$])");
    Matcher position = written.matcher(rule.file().text());
    String expected =
        "the id of an instance, such as `%s`, as `%s.%s` (`%s` is inside of `%s`, so only its instances have ids)"
            .formatted(
                InstanceName.of(name, 0),
                field.getDeclaringClass().getSimpleName(),
                field.getName(),
                name,
                names.clonesByMember().get(name));
    problems.add(
        rule.problemAt(
            position.find(code.start()) ? position.start() : code.start(),
            literal.text(),
            expected,
            "bind each instance with `Resource($r : id, baseName == \"%s\")`, and compare with `$r`"
                .formatted(name)));
  }
}
