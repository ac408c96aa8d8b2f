package dev.drover.rules.compiler;

import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.AssignExpr;
import com.github.javaparser.ast.expr.CastExpr;
import com.github.javaparser.ast.expr.ConditionalExpr;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.StringLiteralExpr;
import com.github.javaparser.ast.stmt.SwitchStmt;
import dev.drover.model.TextPattern;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Finds where some code compares a member of a fact with text, in whichever form. */
final class TextComparisons {
  private static final Set<String> EQUALITY_OPERATORS = Set.of("==", "!=", "in", "memberOf");
  private static final Set<String> COLLECTION_FACTORIES = Set.of("of", "asList", "singleton");

  /**
   * One comparison. It may be negated.
   *
   * @param accessor reads the member
   * @param operand what the member is compared with
   * @param test takes a value of the member, and one of the operand
   */
  record TextComparison(Method accessor, Expression operand, BiPredicate<String, String> test) {}

  private final RuleExpression code;
  private final List<TextComparison> found = new ArrayList<>();

  TextComparisons(RuleExpression code) {
    this.code = code;
    code.visitComparisons((left, operator, right) -> {
      if (EQUALITY_OPERATORS.contains(operator)) {
        right.forEach(each -> addEquality(left, each));
      } else {
        right.forEach(each -> addTextMethod(left, operator, each));
      }
    });
    code.findAll(MethodCallExpr.class).forEach(this::addCall);
    for (SwitchStmt choice : code.findAll(SwitchStmt.class)) {
      choice.getEntries().stream()
          .flatMap(entry -> entry.getLabels().stream())
          .forEach(label -> addEquality(choice.getSelector(), label));
    }
  }

  /** Returns the comparisons. One may occur several times. */
  List<TextComparison> findAll() {
    return found;
  }

  private void addCall(MethodCallExpr call) {
    String name = call.getNameAsString();
    List<Expression> arguments = call.getArguments();
    Expression receiver = call.getScope().orElse(null);
    if (name.equals("equals") && arguments.size() == 2) {
      addEquality(arguments.get(0), arguments.get(1));
    } else if (receiver != null && arguments.size() == 1) {
      addTextMethod(receiver, name, arguments.get(0));
    }
  }

  /** Adds a method of text, or the operator of the same name. */
  private void addTextMethod(Expression receiver, String method, Expression argument) {
    if (method.equals("matches")) {
      addPattern(receiver, argument);
    } else if (method.equals("equalsIgnoreCase")) {
      addMatch(receiver, argument, String::equalsIgnoreCase);
      addMatch(argument, receiver, String::equalsIgnoreCase);
    } else if (method.equals("startsWith") || method.equals("str[startsWith]")) {
      addMatch(receiver, argument, String::startsWith);
    } else if (method.equals("endsWith") || method.equals("str[endsWith]")) {
      addMatch(receiver, argument, String::endsWith);
    } else if (method.equals("contains")) {
      addMatch(receiver, argument, String::contains);
      elementsOf(receiver).forEach(element -> addEquality(element, argument));
    } else if (method.equals("equals") || method.equals("contentEquals")) {
      addEquality(receiver, argument);
    }
  }

  private void addEquality(Expression one, Expression other) {
    addMatch(one, other, String::equals);
    addMatch(other, one, String::equals);
  }

  private void addPattern(Expression value, Expression pattern) {
    // PatternCheck reports an invalid pattern.
    addMatch(
        value,
        pattern,
        (actual, text) ->
            PatternCheck.findMistake(text) != null || TextPattern.matches(actual, text));
  }

  private void addMatch(Expression value, Expression operand, BiPredicate<String, String> test) {
    List<Expression> values = valuesOf(value, new HashSet<>());
    Method accessor =
        values.size() == 1 ? code.types().accessorOf(values.get(0), code.fact()) : null;
    if (accessor != null) {
      found.add(new TextComparison(accessor, operand, test));
    }
  }

  /** Returns the texts among the values of an expression, or among its elements. */
  List<String> literalsOf(Expression expression) {
    return valuesOf(expression, new HashSet<>()).stream()
        .flatMap(value -> Stream.concat(Stream.of(value), elementsOf(value).stream()))
        .filter(StringLiteralExpr.class::isInstance)
        .map(literal -> literal.asStringLiteralExpr().asString())
        .toList();
  }

  /** Returns the elements of a collection such as {@code List.of("a", "b")}. */
  private static List<Expression> elementsOf(Expression collection) {
    return collection instanceof MethodCallExpr call
            && COLLECTION_FACTORIES.contains(call.getNameAsString())
        ? call.getArguments()
        : List.of();
  }

  /**
   * Returns what an expression may stand for, through conditional expressions and local variables.
   *
   * @param followed the variables that were followed already
   */
  private List<Expression> valuesOf(Expression expression, Set<String> followed) {
    List<Expression> sources = List.of();
    if (expression instanceof EnclosedExpr enclosed) {
      sources = List.of(enclosed.getInner());
    } else if (expression instanceof CastExpr cast) {
      sources = List.of(cast.getExpression());
    } else if (expression instanceof ConditionalExpr choice) {
      sources = List.of(choice.getThenExpr(), choice.getElseExpr());
    } else if (expression instanceof NameExpr name && followed.add(name.getNameAsString())) {
      sources = assignedValues(name.getNameAsString());
    }
    return sources.isEmpty()
        ? List.of(expression)
        : sources.stream().flatMap(source -> valuesOf(source, followed).stream()).toList();
  }

  private List<Expression> assignedValues(String variable) {
    List<Expression> values = new ArrayList<>();
    code.findAll(VariableDeclarator.class).stream()
        .filter(local -> local.getNameAsString().equals(variable))
        .forEach(local -> local.getInitializer().ifPresent(values::add));
    code.findAll(AssignExpr.class).stream()
        .filter(assignment -> assignment.getOperator() == AssignExpr.Operator.ASSIGN)
        .filter(assignment -> assignment.getTarget().equals(new NameExpr(variable)))
        .forEach(assignment -> values.add(assignment.getValue()));
    return values;
  }
}
