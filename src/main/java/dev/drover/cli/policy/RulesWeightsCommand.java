package dev.drover.cli.policy;

import dev.drover.cli.common.ExitCode;
import dev.drover.rules.RuleDirectory;
import dev.drover.rules.compiler.RuleWeights;
import dev.drover.rules.compiler.RuleWeights.RuleWeight;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Implements {@code drover rules weights}, which compares the scores that rules give to nodes. */
@Command(
    name = "weights",
    description = {
      "List the scores that rules give to nodes, the highest first.",
      "Use it to choose a score that is high enough, and to see which rules it competes with."
    },
    footer = "  drover rules weights --rules my-rules")
final class RulesWeightsCommand implements Callable<Integer> {
  @SuppressWarnings("NullAway.Init") // picocli sets it before the call
  @ParentCommand
  private RulesCommand rules;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    List<RuleWeight> weights = RuleWeights.find(RuleDirectory.read(rules.folder()));
    int scoreWidth = weights.stream().mapToInt(weight -> weight.score().length()).max().orElse(0);
    int fileWidth = weights.stream().mapToInt(weight -> weight.file().length()).max().orElse(0);
    PrintWriter out = spec.commandLine().getOut();
    for (RuleWeight weight : weights) {
      out.printf(
          "%" + scoreWidth + "s  %-" + fileWidth + "s  %s%n",
          weight.score(),
          weight.file(),
          weight.rule());
    }
    return ExitCode.OK.number();
  }
}
