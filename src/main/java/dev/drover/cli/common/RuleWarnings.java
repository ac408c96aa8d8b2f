package dev.drover.cli.common;

import dev.drover.rules.compiler.SuspiciousRuleFinder;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;

/** Warns of rules that compile, but are probably wrong. */
public final class RuleWarnings {
  private RuleWarnings() {}

  /** Prints a warning for each such rule in a directory, and returns their number. */
  public static int print(Path folder, PrintWriter err) {
    RuleFolder shippedRules =
        RuleFolder.read(DefaultScheduler.installationFolder().resolve("rules"));
    List<RuleProblem> problems =
        new SuspiciousRuleFinder(shippedRules).find(RuleFolder.read(folder));
    problems.forEach(problem -> Diagnostics.warning(err, problem.toString()));
    return problems.size();
  }
}
