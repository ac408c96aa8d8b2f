package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.StringLiteralExpr;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.drools.drl.ast.descr.RuleDescr;
import org.jspecify.annotations.Nullable;

/** Finds invalid regular expressions, because of which a decision would fail. */
final class PatternCheck {
  /** The methods of text whose first argument is a regular expression. */
  private static final Set<String> METHODS =
      Set.of("matches", "split", "replaceAll", "replaceFirst");

  private PatternCheck() {}

  /** Checks the conditions and conclusions of a rule, and adds the problems. */
  static void check(
      RuleDescr rule, FactVocabulary facts, ProblemLocator locator, List<RuleProblem> problems) {
    RuleExpression.visitAll(
        rule,
        facts,
        locator,
        code -> {
          for (StringLiteralExpr pattern : findPatterns(code)) {
            String mistake = findMistake(pattern.asString());
            if (mistake != null) {
              String text = pattern.getValue();
              int offset = locator.findText('"' + text + '"', code.start());
              String expected = "a valid regular expression (" + mistake + ")";
              problems.add(locator.create(offset, rule.getName(), text, expected, null));
            }
          }
        });
  }

  /** Describes what is wrong with a regular expression; null if it is valid. */
  static @Nullable String findMistake(String regex) {
    try {
      Pattern.compile(regex);
      return null;
    } catch (PatternSyntaxException invalid) {
      return invalid.getDescription().toLowerCase(Locale.ROOT);
    }
  }

  private static List<StringLiteralExpr> findPatterns(RuleExpression code) {
    List<Expression> patterns = new ArrayList<>();
    code.visitComparisons((left, operator, right) -> {
      if (operator.equals("matches")) {
        patterns.addAll(right);
      }
    });
    for (MethodCallExpr call : code.findAll(MethodCallExpr.class)) {
      if (METHODS.contains(call.getNameAsString())
          && call.getArguments().isNonEmpty()
          && code.types().receiverOf(call, code.fact()) == String.class) {
        patterns.add(call.getArgument(0));
      }
    }
    return patterns.stream()
        .filter(StringLiteralExpr.class::isInstance)
        .map(StringLiteralExpr.class::cast)
        .distinct()
        .toList();
  }
}
