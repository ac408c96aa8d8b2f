package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.NameExpr;
import dev.drover.rules.source.RuleSourceText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.ConditionalElementDescr;
import org.drools.drl.ast.descr.ExprConstraintDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.mvel.parser.ast.expr.DrlxExpression;
import org.drools.mvel.parser.printer.PrintUtil;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites conditions that Drools would silently compile into something else than they say. {@code
 * ConditionDifferentialTest} compares the result with plain Java.
 */
final class ConditionRewriter {
  private ConditionRewriter() {}

  /** Rewrites a condition and all conditions in it. */
  static void rewrite(@Nullable BaseDescr element) {
    if (element instanceof ConditionalElementDescr several) {
      several.getDescrs().forEach(each -> rewrite((BaseDescr) each));
    } else if (element instanceof PatternDescr pattern) {
      String result = null;
      if (pattern.getSource() instanceof AccumulateDescr accumulate) {
        rewrite(accumulate.getInput());
        result = accumulate.getFunctions().stream().findFirst().map(call -> call.getBind()).orElse(null);
      }
      for (BaseDescr each : pattern.getDescrs()) {
        if (each instanceof ExprConstraintDescr constraint) {
          String text = makeExplicit(constraint.getExpression());
          // Drools passes a pattern's own variable first, but declares the parameters in the order
          // of the text. It also drops a condition in which it sees no result, as in `$n in (1)`.
          if (pattern.getIdentifier() != null) {
            text = replaceByThis(text, pattern.getIdentifier());
          } else if (result != null) {
            text = "%s == %s && (%s)".formatted(result, result, text);
          }
          constraint.setExpression(text);
        }
      }
    }
  }

  /**
   * Completes abbreviated comparisons, and encloses bound arithmetic. Drools would compare {@code
   * a} with 5 in {@code a > 0 && b > 1 && < 5}, and bind only {@code a} in {@code $sum : a + b}.
   */
  private static String makeExplicit(String text) {
    DrlxExpression parsed = RuleConditionWalker.parse(text);
    if (parsed == null) {
      return text;
    }
    String original = PrintUtil.printNode(parsed.getExpr());
    ComparisonWalker.visitAbbreviations(
        parsed.getExpr(),
        (left, rest) ->
            rest.replace(
                new NameExpr(PrintUtil.printNode(left) + " " + PrintUtil.printNode(rest))));
    String explicit = PrintUtil.printNode(parsed.getExpr());
    if (parsed.getBind() != null
        && RuleConditionWalker.boundPart(parsed.getExpr()) instanceof BinaryExpr arithmetic) {
      String bound = PrintUtil.printNode(arithmetic);
      // Drools rejects `$sum : $a + b`, but would fail only at run time with parentheses.
      explicit = bound.matches("\\$\\w+ .*") ? explicit : "(" + bound + ")" + explicit.substring(bound.length());
    }
    String binding = parsed.getBind() == null ? "" : parsed.getBind() + " : ";
    return explicit.equals(original) ? text : binding + explicit;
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
