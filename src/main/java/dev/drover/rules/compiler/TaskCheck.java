package dev.drover.rules.compiler;

import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.AssignExpr;
import com.github.javaparser.ast.expr.CastExpr;
import com.github.javaparser.ast.expr.ConditionalExpr;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.expr.StringLiteralExpr;
import com.github.javaparser.ast.stmt.SwitchStmt;
import dev.drover.format.SpellingSuggestion;
import dev.drover.model.TextPattern;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskRange;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.TaskConstants;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.RuleDescr;
import org.jspecify.annotations.Nullable;

/**
 * Finds literals that a rule passes as a task, or compares with one, and that name no task that is
 * possible there. Such a conclusion has no effect, and such a comparison is always the same.
 */
record TaskCheck(
    String rule, RuleExpression code, ProblemLocator locator, List<RuleProblem> problems) {
  private static final Set<String> EQUALITY_OPERATORS = Set.of("==", "!=", "in", "memberOf");
  private static final Set<String> COLLECTION_FACTORIES = Set.of("of", "asList", "singleton");

  /** Checks the conditions and conclusions of a rule, and adds the problems. */
  static void check(
      RuleDescr rule, FactVocabulary facts, ProblemLocator locator, List<RuleProblem> problems) {
    RuleExpression.visitAll(
        rule, facts, locator, code -> new TaskCheck(rule.getName(), code, locator, problems).run());
  }

  private void run() {
    code.visitComparisons((left, operator, right) -> {
      if (EQUALITY_OPERATORS.contains(operator)) {
        right.forEach(each -> checkEquality(left, each));
      } else {
        right.forEach(each -> checkTextMethod(left, operator, each));
      }
    });
    code.findAll(MethodCallExpr.class).forEach(this::checkCall);
    for (ObjectCreationExpr created : code.findAll(ObjectCreationExpr.class)) {
      Class<?> type = code.types().factClass(created.getType().getNameAsString());
      if (type != null) {
        checkArguments(Stream.of(type.getConstructors()), created.getArguments());
      }
    }
    for (SwitchStmt choice : code.findAll(SwitchStmt.class)) {
      choice.getEntries().stream()
          .flatMap(entry -> entry.getLabels().stream())
          .forEach(label -> checkEquality(choice.getSelector(), label));
    }
  }

  private void checkCall(MethodCallExpr call) {
    String name = call.getNameAsString();
    List<Expression> arguments = call.getArguments();
    Expression receiver = call.getScope().orElse(null);
    if (name.equals("equals") && arguments.size() == 2) {
      checkEquality(arguments.get(0), arguments.get(1));
    } else if (receiver != null && arguments.size() == 1) {
      checkTextMethod(receiver, name, arguments.get(0));
    }
    Class<?> owner = code.types().receiverOf(call, code.fact());
    if (owner != null) {
      checkArguments(
          Stream.of(owner.getMethods()).filter(method -> method.getName().equals(name)), arguments);
    }
  }

  /** Checks a method of text, or the operator of the same name. */
  private void checkTextMethod(Expression receiver, String method, Expression argument) {
    if (method.equals("matches")) {
      checkPattern(receiver, argument);
    } else if (method.equals("equalsIgnoreCase")) {
      checkMatch(receiver, argument, String::equalsIgnoreCase);
      checkMatch(argument, receiver, String::equalsIgnoreCase);
    } else if (method.equals("startsWith")) {
      checkMatch(receiver, argument, String::startsWith);
    } else if (method.equals("endsWith")) {
      checkMatch(receiver, argument, String::endsWith);
    } else if (method.equals("contains")) {
      checkMatch(receiver, argument, String::contains);
      elementsOf(receiver).forEach(element -> checkEquality(element, argument));
    } else if (method.equals("equals") || method.equals("contentEquals")) {
      checkEquality(receiver, argument);
    }
  }

  /** Checks the arguments of the one constructor or method that takes as many. */
  private void checkArguments(Stream<? extends Executable> candidates, List<Expression> arguments) {
    List<? extends Executable> fitting =
        candidates.filter(each -> each.getParameterCount() == arguments.size()).toList();
    for (int i = 0; fitting.size() == 1 && i < arguments.size(); i++) {
      NamesTask parameter = fitting.get(0).getParameters()[i].getAnnotation(NamesTask.class);
      if (parameter != null) {
        literalsOf(arguments.get(i)).stream()
            .filter(text -> !(text.isEmpty() && parameter.value() == TaskRange.ANY))
            .filter(text -> !parameter.value().tasks().contains(Task.find(text)))
            .forEach(text -> report(text, parameter.value()));
      }
    }
  }

  private void checkEquality(Expression one, Expression other) {
    checkMatch(one, other, String::equals);
    checkMatch(other, one, String::equals);
  }

  private void checkPattern(Expression value, Expression pattern) {
    // PatternCheck reports an invalid pattern.
    checkMatch(
        value,
        pattern,
        (task, text) -> PatternCheck.findMistake(text) != null || TextPattern.matches(task, text));
  }

  /** Reports each literal with which a test of a value fails, whichever task the value is. */
  private void checkMatch(Expression value, Expression literals, BiPredicate<String, String> test) {
    TaskRange range = rangeOf(value);
    if (range != null) {
      literalsOf(literals).stream()
          .filter(text -> !text.isEmpty())
          .filter(text -> range.tasks().stream().noneMatch(task -> test.test(task.text(), text)))
          .forEach(text -> report(text, range));
    }
  }

  /** Returns the tasks that a value can be; null if it is not known to be a task. */
  private @Nullable TaskRange rangeOf(Expression value) {
    List<Expression> values = valuesOf(value, new HashSet<>());
    Method accessor =
        values.size() == 1 ? code.types().accessorOf(values.get(0), code.fact()) : null;
    NamesTask mark = accessor == null ? null : accessor.getAnnotation(NamesTask.class);
    return mark == null ? null : mark.value();
  }

  /** Returns the texts among the values of an expression, or among its elements. */
  private List<String> literalsOf(Expression expression) {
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

  private void report(String text, TaskRange range) {
    String expected =
        range.tasks().stream()
            .map(TaskConstants::nameOf)
            .collect(Collectors.joining("`, `", "one of the tasks `", "`"));
    int offset = locator.findText('"' + text + '"', code.start());
    RuleProblem problem = locator.create(offset, rule, text, expected, suggest(text, range));
    if (!problems.contains(problem)) {
      problems.add(problem);
    }
  }

  private static @Nullable String suggest(String text, TaskRange range) {
    List<String> known = range.tasks().stream().map(Task::text).toList();
    String custom =
        range == TaskRange.OPERATION
            ? "if an agent has this operation, write `Tasks.custom(\"%s\")`".formatted(text)
            : null;
    return SpellingSuggestion.closest(text.toLowerCase(Locale.ROOT), known)
        .map(closest -> SpellingSuggestion.didYouMean(TaskConstants.nameOf(Task.find(closest))))
        .orElse(custom);
  }
}
