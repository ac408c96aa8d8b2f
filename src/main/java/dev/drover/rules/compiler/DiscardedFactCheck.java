package dev.drover.rules.compiler;

import com.github.javaparser.Position;
import com.github.javaparser.ast.expr.AssignExpr;
import com.github.javaparser.ast.expr.ConditionalExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.LambdaExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.VariableDeclarationExpr;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import dev.drover.model.Score;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleSourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.RuleDescr;

/** Finds facts that a rule builds, but never inserts. */
final class DiscardedFactCheck {
  private DiscardedFactCheck() {}

  /** Checks the rules of a parsed file, and returns the problems. */
  static List<RuleProblem> check(RuleFile file, PackageDescr parsed, FactVocabulary vocabulary) {
    ProblemLocator locator = new ProblemLocator(file);
    List<RuleProblem> problems = new ArrayList<>();
    for (RuleDescr rule : parsed.getRules()) {
      RuleExpression.visitAll(
          rule,
          vocabulary,
          locator,
          code ->
              findDiscarded(code)
                  .forEach(fact -> problems.add(describe(fact, code, rule, locator))));
    }
    return problems;
  }

  private static Stream<Expression> findDiscarded(RuleExpression code) {
    return code.findAll(ExpressionStmt.class).stream()
        // The body of a lambda is a statement too, but its value is returned.
        .filter(statement -> !(statement.getParentNode().orElse(null) instanceof LambdaExpr))
        .flatMap(statement -> findUnusedValues(statement.getExpression(), code))
        .filter(value -> isFact(value, code));
  }

  /** Returns the value of a statement, unless it goes to a variable that the rule reads. */
  private static Stream<Expression> findUnusedValues(Expression statement, RuleExpression code) {
    if (statement instanceof VariableDeclarationExpr declaration) {
      return declaration.getVariables().stream()
          .filter(variable -> !isRead(variable.getNameAsString(), code))
          .flatMap(variable -> variable.getInitializer().stream());
    }
    if (statement instanceof AssignExpr assignment
        && assignment.getTarget() instanceof NameExpr variable) {
      return isRead(variable.getNameAsString(), code)
          ? Stream.empty()
          : Stream.of(assignment.getValue());
    }
    return Stream.of(statement);
  }

  /** A use in an assignment to the variable itself does not count. */
  private static boolean isRead(String variable, RuleExpression code) {
    NameExpr name = new NameExpr(variable);
    List<AssignExpr> assignments =
        code.findAll(AssignExpr.class).stream()
            .filter(each -> each.getTarget().equals(name))
            .toList();
    return code.findAll(NameExpr.class).stream()
        .filter(use -> use.getNameAsString().equals(variable))
        .anyMatch(use -> assignments.stream().noneMatch(each -> each.isAncestorOf(use)));
  }

  private static boolean isFact(Expression value, RuleExpression code) {
    if (value instanceof ConditionalExpr choice) {
      return isFact(choice.getThenExpr(), code) || isFact(choice.getElseExpr(), code);
    }
    return code.typeOf(value) instanceof Class<?> type && type.isRecord() && type != Score.class;
  }

  private static RuleProblem describe(
      Expression fact, RuleExpression code, RuleDescr rule, ProblemLocator locator) {
    // The conclusions were parsed behind a brace.
    Position start = fact.getBegin().orElseThrow();
    int offset =
        new RuleSourceText("{" + rule.getConsequence()).offset(start.line) + start.column - 2;
    return locator.create(
        code.start() + offset,
        rule.getName(),
        fact.toString(),
        "a conclusion that is inserted, because a fact that is only built has no effect",
        "pass it to `insertLogical(…)`");
  }
}
