package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import dev.drover.format.SpellingSuggestion;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskRange;
import dev.drover.rules.compiler.TextComparisons.TextComparison;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.TaskConstants;
import java.lang.reflect.Executable;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.RuleDescr;
import org.jspecify.annotations.Nullable;

/**
 * Finds literals that a rule passes as a task, or compares with one, and that name no task that is
 * possible there. Such a conclusion has no effect, and such a comparison is always the same.
 */
record TaskCheck(
    String rule,
    RuleExpression code,
    TextComparisons comparisons,
    ProblemLocator locator,
    List<RuleProblem> problems) {
  /** Checks the conditions and conclusions of a rule, and adds the problems. */
  static void check(
      RuleDescr rule, FactVocabulary facts, ProblemLocator locator, List<RuleProblem> problems) {
    RuleExpression.visitAll(
        rule,
        facts,
        locator,
        code ->
            new TaskCheck(rule.getName(), code, new TextComparisons(code), locator, problems)
                .run());
  }

  private void run() {
    comparisons.findAll().forEach(this::checkComparison);
    code.findAll(MethodCallExpr.class).forEach(this::checkCall);
    for (ObjectCreationExpr created : code.findAll(ObjectCreationExpr.class)) {
      Class<?> type = code.types().factClass(created.getType().getNameAsString());
      if (type != null) {
        checkArguments(Stream.of(type.getConstructors()), created.getArguments());
      }
    }
  }

  private void checkCall(MethodCallExpr call) {
    String name = call.getNameAsString();
    List<Expression> arguments = call.getArguments();
    Class<?> owner = code.types().receiverOf(call, code.fact());
    if (owner != null) {
      checkArguments(
          Stream.of(owner.getMethods()).filter(method -> method.getName().equals(name)), arguments);
    }
  }

  /** Checks the arguments of the one constructor or method that takes as many. */
  private void checkArguments(Stream<? extends Executable> candidates, List<Expression> arguments) {
    List<? extends Executable> fitting =
        candidates.filter(each -> each.getParameterCount() == arguments.size()).toList();
    for (int i = 0; fitting.size() == 1 && i < arguments.size(); i++) {
      NamesTask parameter = fitting.get(0).getParameters()[i].getAnnotation(NamesTask.class);
      if (parameter != null) {
        comparisons.literalsOf(arguments.get(i)).stream()
            .filter(text -> !(text.isEmpty() && parameter.value() == TaskRange.ANY))
            .filter(text -> !parameter.value().tasks().contains(Task.find(text)))
            .forEach(text -> report(text, parameter.value()));
      }
    }
  }

  /** Reports each literal with which a comparison fails, whichever task the member is. */
  private void checkComparison(TextComparison comparison) {
    NamesTask mark = comparison.accessor().getAnnotation(NamesTask.class);
    if (mark != null) {
      TaskRange range = mark.value();
      comparisons.literalsOf(comparison.operand()).stream()
          .filter(text -> !text.isEmpty())
          .filter(text ->
              range.tasks().stream().noneMatch(task -> comparison.test().test(task.text(), text)))
          .forEach(text -> report(text, range));
    }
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
