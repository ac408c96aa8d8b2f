package dev.drover.rules.compiler;

import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleSourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.AccumulateDescr.AccumulateFunctionCallDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.ConditionalElementDescr;
import org.drools.drl.ast.descr.ExistsDescr;
import org.drools.drl.ast.descr.ForallDescr;
import org.drools.drl.ast.descr.NotDescr;
import org.drools.drl.ast.descr.OrDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.jspecify.annotations.Nullable;

/**
 * Finds forms of `accumulate` that Drools accepts, but evaluates wrongly. With `or` between the
 * facts, the rule never fires. A function gets an internal object of Drools instead of a variable
 * from outside, or from another fact than the first function reads. A group after `not` or `exists`
 * cannot be loaded.
 */
record AccumulateCheck(RuleDescr rule, ProblemLocator locator, List<RuleProblem> problems) {
  private static final Pattern ACCUMULATE = Pattern.compile("(?<![\\w$.])accumulate\\b");
  private static final Pattern OR = Pattern.compile("(?<![\\w$.])or\\b");
  private static final Pattern BINDING = Pattern.compile("([\\w$]+)\\s*:");

  /** Checks the conditions of a rule, and adds the problems. */
  static void check(RuleDescr rule, ProblemLocator locator, List<RuleProblem> problems) {
    AccumulateCheck check = new AccumulateCheck(rule, locator, problems);
    check.checkForall();
    findAll(rule.getLhs(), AccumulateDescr.class).forEach(check::checkAccumulate);
  }

  private void checkAccumulate(AccumulateDescr accumulate) {
    int start = locator.findCode(ACCUMULATE, accumulate.getStartCharacter());
    if (!findAll(accumulate, OrDescr.class).isEmpty()) {
      report(
          locator.findCode(OR, start),
          "or",
          "`and` between the facts of an `accumulate`",
          "write one rule for each side of `or` that concludes the same fact, and accumulate that fact");
    }
    for (BaseDescr part : findAll(accumulate, BaseDescr.class)) {
      if ((part instanceof NotDescr || part instanceof ExistsDescr)
          && findAll(part, PatternDescr.class).size() > 1) {
        String word = part instanceof NotDescr ? "not" : "exists";
        report(
            locator.findText(word, Math.max(start, part.getStartCharacter())),
            word,
            "a single fact after that word in an `accumulate`",
            "conclude a fact from the group in another rule, and use that fact here");
      }
    }
    String call =
        findMisreadCall(accumulate, findAll(accumulate.getInput(), PatternDescr.class).size() > 1);
    if (call != null) {
      report(
          locator.findText(call, start),
          call,
          "a variable that is bound inside the `accumulate`, by the fact that its first function reads",
          "write one `accumulate` for each fact whose values you need");
    }
  }

  private void report(int offset, String found, String expected, String hint) {
    problems.add(locator.create(offset, rule.getName(), found, expected, hint));
  }

  /** Finds results that a `forall` uses, which can miss their changes. */
  private void checkForall() {
    List<String> results =
        findAll(rule.getLhs(), AccumulateDescr.class).stream()
            .flatMap(AccumulateCheck::variables)
            .collect(Collectors.toCollection(ArrayList::new));
    findAll(rule.getLhs(), PatternDescr.class).stream()
        .filter(pattern -> pattern.getSource() instanceof AccumulateDescr)
        .flatMap(AccumulateCheck::variables)
        .forEach(results::add);
    for (ForallDescr forall : findAll(rule.getLhs(), ForallDescr.class)) {
      for (PatternDescr pattern : findAll(forall, PatternDescr.class)) {
        for (String name : RuleSourceText.tokens(pattern.getDescrs().toString())) {
          if (results.remove(name)) {
            report(
                locator.findText(name, Math.max(0, pattern.getStartCharacter())),
                name,
                "no result of an `accumulate` in a `forall`",
                "conclude the result as a fact in another rule, and use that fact here");
          }
        }
      }
    }
  }

  /** Returns the first call that would not get the value of its variable; null if there is none. */
  static @Nullable String findMisreadCall(AccumulateDescr accumulate, boolean isGroup) {
    List<BaseDescr> sources = findAll(accumulate.getInput(), BaseDescr.class);
    boolean choosesFact = isGroup;
    for (AccumulateFunctionCallDescr call : accumulate.getFunctions()) {
      String arguments = String.join(", ", call.getParams());
      List<String> names = RuleSourceText.tokens(arguments);
      boolean needsValue = !call.getFunction().equals("count") && arguments.contains("$");
      if (needsValue || choosesFact) {
        sources =
            sources.stream().filter(source -> variables(source).anyMatch(names::contains)).toList();
      }
      if (needsValue && sources.isEmpty()) {
        return call.getFunction() + "(" + arguments + ")";
      }
      choosesFact = false;
    }
    return null;
  }

  /** Returns the variables that a condition binds itself. */
  private static Stream<String> variables(BaseDescr condition) {
    if (condition instanceof AccumulateDescr nested) {
      return nested.getFunctions().stream().map(call -> String.valueOf(call.getBind()));
    }
    return condition instanceof PatternDescr pattern
        ? Stream.concat(
            Stream.ofNullable(pattern.getIdentifier()),
            pattern.getDescrs().stream()
                .flatMap(each -> BINDING.matcher(each.toString()).results())
                .map(binding -> binding.group(1)))
        : Stream.empty();
  }

  /** Returns the conditions of a class, among a condition and all conditions in it. */
  static <T> List<T> findAll(@Nullable BaseDescr element, Class<T> type) {
    List<T> found = new ArrayList<>();
    if (type.isInstance(element)) {
      found.add(type.cast(element));
    }
    if (element instanceof PatternDescr pattern) {
      found.addAll(findAll(pattern.getSource(), type));
    } else if (element instanceof AccumulateDescr accumulate) {
      found.addAll(findAll(accumulate.getInput(), type));
    } else if (element instanceof ConditionalElementDescr several) {
      several.getDescrs().forEach(each -> found.addAll(findAll((BaseDescr) each, type)));
    }
    return found;
  }
}
