package dev.drover.rules.compiler;

import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleSourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.io.DescrResource;

/**
 * Finds the rules whose generated Java does not compile. Such errors name no rule, so this class
 * compiles halves of the rules, and then more and more conditions of each rule that fails.
 */
record UncompilableRuleFinder(RuleFolder folder, FactVocabulary vocabulary) {
  private static final int WHOLE_RULES = -1;

  /** Returns the names of the rules that do not compile; none if the error is outside of rules. */
  List<String> findNames() {
    List<String> all = RuleCompiler.rulesOf(parse()).map(RuleDescr::getName).toList();
    return compile(List.of(), WHOLE_RULES).isEmpty() ? findAmong(all) : List.of();
  }

  /** Returns a problem for each rule that does not compile, at the first part that fails. */
  List<RuleProblem> findProblems() {
    List<String> names = findNames();
    List<RuleProblem> problems = new ArrayList<>();
    RuleCompiler.forEachFile(
        folder,
        (file, parsed) ->
            parsed.getRules().stream()
                .filter(rule -> names.contains(rule.getName()))
                .forEach(rule -> problems.add(locate(rule, file))));
    return problems;
  }

  private RuleProblem locate(RuleDescr rule, RuleFile file) {
    List<String> name = List.of(rule.getName());
    List<BaseDescr> conditions = rule.getLhs().getDescrs();
    ProblemLocator locator = new ProblemLocator(file);
    for (int i = 0; i < conditions.size(); i++) {
      List<String> errors = compile(name, i + 1);
      if (!errors.isEmpty()) {
        String text = RuleConditions.textOf(conditions.get(i), file);
        CompilerErrorExplanation known =
            CompilerErrorExplanation.explain(
                firstLine(errors), new CompilerErrorExplanation.Context(text, "", vocabulary));
        if (known.suggestion() != null && text.contains(known.found() + "(")) {
          return locator.create(
              locator.findText(known.found(), conditions.get(i).getStartCharacter()),
              rule.getName(),
              known.found(),
              known.expected(),
              known.suggestion());
        }
        return locator.create(
            conditions.get(i).getStartCharacter(),
            rule.getName(),
            text,
            "a condition that compiles",
            text.contains("accumulate") && firstLine(errors).startsWith("_this ")
                ? "if the condition calls a method with its first result, put a `count` before that result"
                : "the compiler reports: " + firstLine(errors));
      }
    }
    return locator.create(
        new RuleSourceText(file.text()).offset(rule.getConsequenceLine()),
        rule.getName(),
        firstLine(compile(name, WHOLE_RULES)),
        "a conclusion that compiles",
        null);
  }

  private static String firstLine(List<String> errors) {
    return errors.get(0).lines().findFirst().orElse("");
  }

  private List<String> findAmong(List<String> names) {
    if (compile(names, WHOLE_RULES).isEmpty()) {
      return List.of();
    }
    int half = names.size() / 2;
    return half == 0
        ? names
        : Stream.of(names.subList(0, half), names.subList(half, names.size()))
            .flatMap(part -> findAmong(part).stream())
            .toList();
  }

  /** Compiles some rules, whole or only their first conditions, and returns the errors. */
  private List<String> compile(List<String> names, int conditions) {
    List<DescrResource> files = parse();
    for (DescrResource file : files) {
      ((PackageDescr) file.getDescr()).getRules().removeIf(rule -> !names.contains(rule.getName()));
    }
    if (conditions != WHOLE_RULES) {
      for (RuleDescr rule : RuleCompiler.rulesOf(files).toList()) {
        List<BaseDescr> all = rule.getLhs().getDescrs();
        all.subList(conditions, all.size()).clear();
        rule.setConsequence("");
      }
    }
    List<String> errors = new ArrayList<>();
    RuleCompiler.compileParsed(files, List.of(), vocabulary, "edited-policy", errors);
    return errors;
  }

  private List<DescrResource> parse() {
    return RuleCompiler.parse(folder, new ArrayList<>());
  }
}
