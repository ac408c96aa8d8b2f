package dev.drover.rules.compiler;

import static org.drools.mvel.parser.printer.PrintUtil.printNode;

import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.NameExpr;
import dev.drover.model.TextPattern;
import dev.drover.rules.source.RuleSourceText;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.drools.base.reteoo.InitialFactImpl;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.AndDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.ConditionalElementDescr;
import org.drools.drl.ast.descr.EvalDescr;
import org.drools.drl.ast.descr.ExistsDescr;
import org.drools.drl.ast.descr.ExprConstraintDescr;
import org.drools.drl.ast.descr.ForallDescr;
import org.drools.drl.ast.descr.NotDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.mvel.parser.ast.expr.DrlxExpression;
import org.drools.mvel.parser.ast.expr.PointFreeExpr;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites conditions that Drools would silently compile into something else than they say. {@code
 * ConditionDifferentialTest} compares the result with plain Java.
 */
final class ConditionRewriter {
  private static final String MATCHES = "matches";

  private ConditionRewriter() {}

  static void rewrite(RuleDescr rule) {
    AccumulateCheck.findAll(rule.getLhs(), AccumulateDescr.class).stream()
        .skip(1)
        .forEach(ConditionRewriter::keepExtremesCurrent);
    AccumulateCheck.findAll(rule.getLhs(), ExistsDescr.class)
        .forEach(ConditionRewriter::requireFact);
    rewrite(rule.getLhs());
  }

  private static void rewrite(@Nullable BaseDescr element) {
    if (element instanceof ConditionalElementDescr several) {
      several.getDescrs().forEach(each -> rewrite((BaseDescr) each));
    } else if (element instanceof PatternDescr pattern) {
      String guard = "";
      if (pattern.getSource() instanceof AccumulateDescr accumulate) {
        rewrite(accumulate.getInput());
        DecimalGuard.addTo(accumulate);
        guard = createGuard(accumulate);
      }
      separateBindingsFromMatches(pattern);
      for (BaseDescr each : List.copyOf(pattern.getDescrs())) {
        if (each instanceof ExprConstraintDescr constraint) {
          String text = limitMatches(complete(constraint.getExpression()));
          // Drools passes a pattern's own variable first, but declares the parameters in the order
          // of the text. So that variable must come first, or be no parameter.
          if (pattern.getIdentifier() != null) {
            text = replaceByThis(text, pattern.getIdentifier());
          } else if (!guard.isEmpty()) {
            text = guard + "(" + text + ")";
          }
          constraint.setExpression(text);
          encloseBinding(constraint, pattern);
        }
      }
      DecimalGuard.addTo(pattern);
    }
  }

  /**
   * Turns the single fact of a minimum or maximum into a group. Drools would keep a value that no
   * longer matches after the result of an earlier accumulate has changed.
   */
  private static void keepExtremesCurrent(AccumulateDescr accumulate) {
    if (accumulate.getInputPattern() != null
        && AccumulateCheck.findMisreadCall(accumulate, true) == null
        && accumulate.getFunctions().stream()
            .anyMatch(call -> call.getFunction().matches("min|max"))) {
      AndDescr group = new AndDescr();
      group.addDescr(accumulate.getInputPattern());
      group.addDescr(new EvalDescr("true"));
      accumulate.setInput(group);
    }
  }

  /**
   * Adds the fact that every session has to an {@code exists} that can be true without any fact.
   * Drools may otherwise never evaluate the rule.
   */
  private static void requireFact(ConditionalElementDescr exists) {
    BaseDescr content = exists.getDescrs().get(0);
    List<BaseDescr> conditions =
        content instanceof AndDescr and ? and.getDescrs() : List.of(content);
    if (conditions.stream()
        .allMatch(each ->
            each instanceof NotDescr
                || each instanceof ForallDescr
                || (each instanceof PatternDescr pattern
                    && pattern.getSource() instanceof AccumulateDescr))) {
      AndDescr group = new AndDescr();
      group.addDescr(new PatternDescr(InitialFactImpl.class.getName()));
      conditions.forEach(group::addDescr);
      exists.removeDescr(content);
      exists.addDescr(group);
    }
  }

  /**
   * Creates a prefix for the conditions of an accumulate that is always true. It also keeps Drools
   * from dropping those in which it sees no result, such as {@code $n in (1, 2)}. If there are
   * several results, a condition on only one of them would fail in a rule with {@code or}.
   */
  private static String createGuard(AccumulateDescr accumulate) {
    return accumulate.getFunctions().stream()
        .filter(call -> call.getBind() != null)
        .limit(2)
        .map(call -> call.getBind() + " == " + call.getBind() + " && ")
        .collect(Collectors.joining());
  }

  /** Completes abbreviations: Drools compares {@code a} with 5 in {@code a > 0 && b > 1 && < 5}. */
  private static String complete(String text) {
    DrlxExpression parsed = parse(text);
    if (parsed == null) {
      return text;
    }
    String original = printNode(parsed.getExpr());
    ComparisonWalker.visitAbbreviations(
        parsed.getExpr(),
        (left, rest) -> rest.replace(new NameExpr(printNode(left) + " " + printNode(rest))));
    String completed = printNode(parsed.getExpr());
    String binding = parsed.getBind() == null ? "" : parsed.getBind() + " : ";
    // The parser takes all that follows an abbreviation for its right side, even further ones.
    return completed.equals(original) ? text : complete(binding + completed);
  }

  /** Splits {@code $v : value matches "…"} into the binding and a condition of its own. */
  private static void separateBindingsFromMatches(PatternDescr pattern) {
    for (BaseDescr each : List.copyOf(pattern.getDescrs())) {
      if (each instanceof ExprConstraintDescr constraint
          && constraint.getExpression().contains(MATCHES)) {
        DrlxExpression parsed = parse(constraint.getExpression());
        if (parsed != null
            && parsed.getBind() != null
            && RuleConditionWalker.boundPart(parsed.getExpr()) instanceof PointFreeExpr test
            && isMatch(test)) {
          constraint.setExpression(parsed.getBind() + " : " + printNode(test.getLeft()));
          pattern.addConstraint(new ExprConstraintDescr(printNode(parsed.getExpr())));
        }
      }
    }
  }

  /** Replaces the operator {@code matches}, which Drools would evaluate without a limit. */
  private static String limitMatches(String text) {
    DrlxExpression parsed = text.contains(MATCHES) ? parse(text) : null;
    List<PointFreeExpr> tests =
        parsed == null
            ? List.of()
            : parsed.getExpr().findAll(PointFreeExpr.class, ConditionRewriter::isMatch);
    if (parsed == null || tests.isEmpty()) {
      return text;
    }
    // Only a node that has a parent can be replaced.
    EnclosedExpr whole = new EnclosedExpr(parsed.getExpr());
    for (PointFreeExpr test : tests) {
      String call =
          "%s%s.matches(%s, %s)"
              .formatted(
                  test.isNegated() ? "!" : "",
                  TextPattern.class.getName(),
                  printNode(test.getLeft()),
                  printNode(test.getRight().get(0)));
      test.replace(new NameExpr(call));
    }
    String binding = parsed.getBind() == null ? "" : parsed.getBind() + " : ";
    return binding + printNode(whole.getInner());
  }

  private static boolean isMatch(PointFreeExpr test) {
    return test.getOperator().asString().equals(MATCHES) && test.getRight().size() == 1;
  }

  /**
   * Encloses bound arithmetic: Drools binds only {@code a} in {@code $sum : a + b}. A comparison
   * behind it becomes a condition of its own.
   */
  private static void encloseBinding(ExprConstraintDescr constraint, PatternDescr pattern) {
    DrlxExpression parsed = parse(constraint.getExpression());
    if (parsed != null
        && parsed.getBind() != null
        && RuleConditionWalker.boundPart(parsed.getExpr()) instanceof BinaryExpr arithmetic
        // Drools rejects `$sum : $a + b`, but would fail only at run time with parentheses.
        && !printNode(arithmetic).matches("\\$\\w+ .*")) {
      constraint.setExpression(parsed.getBind() + " : (" + printNode(arithmetic) + ")");
      if (!(parsed.getExpr() instanceof BinaryExpr whole
          && RuleConditionWalker.isArithmetic(whole))) {
        pattern.addConstraint(new ExprConstraintDescr(printNode(parsed.getExpr())));
      }
    }
  }

  /** Parses an expression so that it can be printed: {@code in (-1)} would lose its parentheses. */
  static @Nullable DrlxExpression parse(String text) {
    DrlxExpression parsed = RuleConditionWalker.parse(text);
    if (parsed != null) {
      parsed
          .getExpr()
          .findAll(
              PointFreeExpr.class,
              test -> test.getOperator().asString().equals("in") && test.getRight().size() == 1)
          .forEach(test -> test.getRight().set(0, new EnclosedExpr(test.getRight().get(0))));
    }
    return parsed;
  }

  /** Replaces the variable of a pattern's fact, unless a member is read from it. */
  private static String replaceByThis(String text, String name) {
    Matcher use =
        Pattern.compile("(?<![\\w$.])" + Pattern.quote(name) + "(?![\\w$]|\\s*!?\\.)")
            .matcher(new RuleSourceText(text).code());
    StringBuilder replaced = new StringBuilder();
    int end = 0;
    for (; use.find(); end = use.end()) {
      replaced.append(text, end, use.start()).append("this");
    }
    return replaced + text.substring(end);
  }
}
