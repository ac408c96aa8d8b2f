package dev.drover.rules.compiler;

import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.ConditionalElementDescr;
import org.drools.drl.ast.descr.OrDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.RuleDescr;

/** Finds `or` between the facts of an `accumulate`. Drools accepts it, but the rule never fires. */
final class AccumulateCheck {
  private static final Pattern ACCUMULATE = Pattern.compile("(?<![\\w$.])accumulate\\b");
  private static final Pattern OR = Pattern.compile("(?<![\\w$.])or\\b");

  private AccumulateCheck() {}

  /** Checks the rules of a parsed file, and returns the problems. */
  static List<RuleProblem> check(RuleFile file, PackageDescr parsed) {
    ProblemLocator locator = new ProblemLocator(file);
    List<RuleProblem> problems = new ArrayList<>();
    for (RuleDescr rule : parsed.getRules()) {
      if (rule.getLhs() != null && hasOr(rule.getLhs(), false)) {
        int start = locator.findCode(ACCUMULATE, rule.getStartCharacter());
        problems.add(
            locator.create(
                locator.findCode(OR, start),
                rule.getName(),
                "or",
                "`and` between the facts of an `accumulate`",
                "write one rule for each side of `or` that concludes the same fact, and accumulate that fact"));
      }
    }
    return problems;
  }

  private static boolean hasOr(BaseDescr element, boolean isAccumulated) {
    if (element instanceof PatternDescr condition) {
      return condition.getSource() instanceof AccumulateDescr source
          && hasOr(source, isAccumulated);
    }
    if (element instanceof AccumulateDescr accumulate) {
      return accumulate.getInput() != null && hasOr(accumulate.getInput(), true);
    }
    return (isAccumulated && element instanceof OrDescr)
        || (element instanceof ConditionalElementDescr several
            && several.getDescrs().stream()
                .anyMatch(each -> hasOr((BaseDescr) each, isAccumulated)));
  }
}
