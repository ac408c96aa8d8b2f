package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.NameExpr;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleSourceText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.CollectDescr;
import org.drools.drl.ast.descr.ConditionalElementDescr;
import org.drools.drl.ast.descr.ExistsDescr;
import org.drools.drl.ast.descr.ExprConstraintDescr;
import org.drools.drl.ast.descr.ForallDescr;
import org.drools.drl.ast.descr.FromDescr;
import org.drools.drl.ast.descr.GroupByDescr;
import org.drools.drl.ast.descr.NotDescr;
import org.drools.drl.ast.descr.OrDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.jspecify.annotations.Nullable;

/**
 * Finds variables that are used where they may have no value. Drools compiles some such rules, and
 * then fails when they match.
 */
final class VariableScopeCheck {
  /** A name that is neither a member of something else, nor a method. */
  private static final Pattern NAME = Pattern.compile("(?<![\\w$.])[A-Za-z_$][\\w$]*+(?!\\s*\\()");

  private static final Pattern BINDING = Pattern.compile("(?:^|[(,&|\\[])\\s*([\\w$]+)\\s*:(?!:)");

  /** The declaration of a local variable, or the parameter of a lambda. */
  private static final Pattern LOCAL =
      Pattern.compile(
          "[\\w>\\]]\\s+([\\w$]+)\\s*=(?!=)|([\\w$]+)\\s*(?:,\\s*[\\w$]+\\s*)?\\)?\\s*->");

  /** Why a variable that the rule binds has no value at a place. */
  private enum Gap {
    NOT(
        "is bound under `not`, where no fact matches",
        "bind it in a pattern outside of `not`; if the fact may be missing, write one rule with it, and one without"),
    EXISTS(
        "is bound under `exists`, which selects no single fact",
        "remove `exists`, so that the rule matches once for each fact"),
    FORALL(
        "is bound under `forall`, which selects no single fact",
        "bind it in a pattern before the `forall`"),
    ACCUMULATE(
        "is bound inside of an `accumulate` or `collect`, which reads many facts",
        "use the result of a function, such as `min` or `collectList`, or bind it in a pattern before"),
    OR(
        "is not bound in every branch of `or`",
        "bind it in each branch, or write two rules, one for each branch");

    private final String cause;
    private final String hint;

    Gap(String cause, String hint) {
      this.cause = cause;
      this.hint = hint;
    }
  }

  private final RuleDescr rule;
  private final ExpressionTypes types;
  private final ProblemLocator locator;
  private final List<RuleProblem> problems;

  /** The variables whose scope has ended. */
  private final Map<String, Gap> gaps = new HashMap<>();

  private final Set<String> reported = new HashSet<>();

  private VariableScopeCheck(
      RuleDescr rule, FactVocabulary facts, ProblemLocator locator, List<RuleProblem> problems) {
    this.rule = rule;
    this.types = new ExpressionTypes(facts);
    this.locator = locator;
    this.problems = problems;
  }

  /** Checks the conditions and conclusions of a rule, and adds the problems. */
  static void check(
      RuleDescr rule, FactVocabulary facts, ProblemLocator locator, List<RuleProblem> problems) {
    VariableScopeCheck check = new VariableScopeCheck(rule, facts, locator, problems);
    Set<String> bound = new HashSet<>();
    check.visit(rule.getLhs(), bound);
    int then = locator.startOfLine(rule.getConsequenceLine());
    check.checkUses(String.valueOf(rule.getConsequence()), then, bound, null);
  }

  /**
   * Checks a condition.
   *
   * @param bound the variables that have a value before it; receives those that it adds
   */
  private void visit(@Nullable BaseDescr element, Set<String> bound) {
    if (element instanceof PatternDescr pattern) {
      visitPattern(pattern, bound);
    } else if (element instanceof FromDescr from) {
      checkUses(from.getExpression(), from.getStartCharacter(), bound, null);
    } else if (element instanceof AccumulateDescr accumulate) {
      visitAccumulate(accumulate, bound);
    } else if (element instanceof CollectDescr collect) {
      visitEnclosed(List.of(collect.getInputPattern()), bound, Gap.ACCUMULATE);
    } else if (element instanceof OrDescr or) {
      visitBranches(or, bound);
    } else if (element instanceof NotDescr not) {
      visitEnclosed(not.getDescrs(), bound, Gap.NOT);
    } else if (element instanceof ExistsDescr exists) {
      visitEnclosed(exists.getDescrs(), bound, Gap.EXISTS);
    } else if (element instanceof ForallDescr forall) {
      visitEnclosed(forall.getDescrs(), bound, Gap.FORALL);
    } else if (element instanceof ConditionalElementDescr all) {
      all.getDescrs().forEach(each -> visit((BaseDescr) each, bound));
    }
  }

  /** Checks conditions whose variables end with them, and returns the variables inside. */
  private Set<String> visitEnclosed(List<?> conditions, Set<String> bound, Gap gap) {
    Set<String> inside = new HashSet<>(bound);
    conditions.forEach(each -> visit((BaseDescr) each, inside));
    inside.stream().filter(name -> !bound.contains(name)).forEach(name -> gaps.put(name, gap));
    return inside;
  }

  private void visitBranches(OrDescr or, Set<String> bound) {
    List<Set<String>> branches = new ArrayList<>();
    for (BaseDescr branch : or.getDescrs()) {
      Set<String> inside = new HashSet<>(bound);
      visit(branch, inside);
      // If a branch binds it under `not`, that explains more.
      inside.forEach(name -> gaps.putIfAbsent(name, Gap.OR));
      branches.add(inside);
    }
    branches.stream()
        .flatMap(Set::stream)
        .filter(name -> branches.stream().allMatch(inside -> inside.contains(name)))
        .forEach(bound::add);
    gaps.keySet().removeAll(bound);
  }

  private void visitAccumulate(AccumulateDescr accumulate, Set<String> bound) {
    Set<String> inside = visitEnclosed(List.of(accumulate.getInput()), bound, Gap.ACCUMULATE);
    for (AccumulateDescr.AccumulateFunctionCallDescr call : accumulate.getFunctions()) {
      int start = locator.findText(call.getFunction(), accumulate.getStartCharacter());
      for (String argument : call.getParams()) {
        checkUses(argument, start, inside, null);
      }
      Stream.ofNullable(call.getBind()).forEach(bound::add);
    }
    if (accumulate instanceof GroupByDescr groups) {
      Stream.ofNullable(groups.getGroupingKey()).forEach(bound::add);
    }
  }

  private void visitPattern(PatternDescr pattern, Set<String> bound) {
    visit(pattern.getSource(), bound);
    List<ExprConstraintDescr> constraints =
        pattern.getDescrs().stream()
            .filter(ExprConstraintDescr.class::isInstance)
            .map(ExprConstraintDescr.class::cast)
            .toList();
    Stream.ofNullable(pattern.getIdentifier()).forEach(bound::add);
    for (ExprConstraintDescr constraint : constraints) {
      String code = new RuleSourceText(constraint.getExpression()).code();
      BINDING.matcher(code).results().forEach(binding -> bound.add(binding.group(1)));
    }
    String type = pattern.getObjectType();
    Class<?> fact = type == null ? null : types.factClass(type);
    for (ExprConstraintDescr constraint : constraints) {
      checkUses(constraint.getExpression(), constraint.getStartCharacter(), bound, fact);
    }
  }

  /**
   * Reports the first use of each variable without a value. The compiler reports unknown names.
   *
   * @param start an offset in the file at or before the text
   * @param fact the class whose fields the text can name
   */
  private void checkUses(String text, int start, Set<String> bound, @Nullable Class<?> fact) {
    String code = new RuleSourceText(text).code();
    List<String> locals =
        LOCAL
            .matcher(code)
            .results()
            .flatMap(local -> NAME.matcher(local.group()).results())
            .map(MatchResult::group)
            .toList();
    for (MatchResult use : NAME.matcher(code).results().toList()) {
      String name = use.group();
      Gap gap = gaps.get(name);
      boolean hasValue = bound.contains(name) || locals.contains(name) || isField(name, fact);
      if (gap != null && !hasValue && reported.add(name)) {
        int from = Math.max(start, rule.getStartCharacter());
        problems.add(
            locator.create(
                locator.findText(text, from) + use.start(),
                rule.getName(),
                name,
                "a variable that has a value on every path (this one %s)".formatted(gap.cause),
                gap.hint));
      }
    }
  }

  private boolean isField(String name, @Nullable Class<?> fact) {
    return types.typeOf(new NameExpr(name), fact) != null;
  }
}
