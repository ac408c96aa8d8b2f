package dev.drover.cli.simulation;

import dev.drover.cli.common.UsageException;
import dev.drover.cli.simulation.InspectionInput.Decisions;
import dev.drover.rules.example.FactTypes;
import dev.drover.rules.source.FactCatalogue;
import dev.drover.rules.source.StageNames;
import dev.drover.scheduler.Scheduler;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code drover inspect facts}. */
@Command(
    name = "facts",
    description = {
      "List the facts of a type in a decision, each with its origin.",
      "`drover rules facts` lists the types. Secrets are masked."
    },
    footer = {
      "  drover inspect facts Active cluster.yaml",
      "  drover inspect facts Active web.feature --at 1"
    })
final class InspectFactsCommand extends InspectionCommand {
  @Parameters(
      index = "0",
      paramLabel = "TYPE",
      description = "The name of a built-in fact, or of one that your rules declare.")
  private String name = "";

  @Override
  Function<InspectedDecision, Report> prepare(Decisions decisions) {
    Scheduler scheduler = decisions.scheduler();
    FactTypes types = new FactTypes(scheduler.rules());
    Class<?> type =
        types
            .find(name)
            .orElseThrow(
                () -> UsageException.unknownWord(name, "the name of a fact", types.names()));
    boolean isDeclared = scheduler.rules().declaredFacts().containsKey(name);
    String stage =
        FactCatalogue.load()
            .find(name)
            .filter(fact -> !isDeclared)
            .map(fact -> fact.contract().knownFrom())
            .orElse("");
    if (stage.equals(StageNames.DIAGNOSE)) {
      throw onlyInDaemon("`" + name + "`");
    }
    boolean needsChecks =
        stage.equals(StageNames.VERIFY)
            || (isDeclared
                && scheduler.rules().ownRules().stream()
                    .anyMatch(rule -> rule.stage().equals(StageNames.VERIFY)));
    return decision ->
        new FactListReport(
            type,
            needsChecks
                ? scheduler.inspect(decision.state(), decision.time(), StageNames.VERIFY)
                : scheduler.inspect(decision.state(), decision.time()),
            scheduler.rules());
  }

  @Override
  String introduceOccurrences() {
    return "Decisions with such facts";
  }
}
