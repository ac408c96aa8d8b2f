package dev.drover.cli.simulation;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.OutputOption;
import dev.drover.cli.common.UsageException;
import dev.drover.cli.simulation.InspectionInput.Decisions;
import dev.drover.cli.watch.WatchOption;
import dev.drover.cli.watch.Watchable;
import dev.drover.daemon.rules.DecisionTimeLimit;
import dev.drover.format.InputException;
import dev.drover.format.PrintableText;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.scheduler.review.DecisionFacts;
import dev.drover.scheduler.review.DecisionReviewer;
import dev.drover.scheduler.review.FactMask;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * What the subcommands of {@code drover inspect} share: they choose a decision, and report on it.
 */
abstract class InspectionCommand implements Callable<Integer>, Watchable {
  /** What a command has found in one decision. */
  interface Report {
    DecisionFacts facts();

    /** Returns whether the decision has what the user looks for. */
    boolean isFound();

    /** Returns how close the decision comes to that. The last of the closest ones is shown. */
    int closeness();

    String toText(FactMask mask);

    void writeMembers(JsonObjectWriter json, FactMask mask) throws IOException;
  }

  private static final int MAX_LISTED_DECISIONS = 12;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description =
          "A scenario, a feature, a cluster file, a CIB or a recording; with `--at`, also a report (default: the running cluster).")
  private @Nullable Path file;

  @Mixin private InspectionInput input = new InspectionInput();

  @Mixin private OutputOption output = new OutputOption();

  @SuppressWarnings("UnusedVariable") // picocli reads it
  @Mixin
  private WatchOption watch = new WatchOption();

  @Spec private CommandSpec spec;

  /** Checks the argument of the command, and returns what examines a decision. */
  abstract Function<InspectedDecision, Report> prepare(Decisions decisions);

  /** Returns the words before the list of the decisions in which something was found. */
  abstract String introduceOccurrences();

  static UsageException onlyInDaemon(String subject) {
    return new UsageException(
        "%s belongs to the stage `9-diagnose`, which is no part of a decision%nhint: test such rules with a rule example; `drover rules new 9-diagnose/NAME` writes one"
            .formatted(subject));
  }

  @Override
  public List<Path> watchedInputs() {
    return new ScenarioSelection().takeLines(Stream.ofNullable(file).toList());
  }

  @Override
  public Optional<Path> watchedRules() {
    return input.rulesFolder();
  }

  @Override
  public Integer call() throws IOException, InputException {
    Decisions decisions = input.read(file, spec);
    Function<InspectedDecision, Report> examine = prepare(decisions);
    List<InspectedDecision> occurrences = new ArrayList<>();
    InspectedDecision shown = decisions.selected().get(0);
    Report best = null;
    for (InspectedDecision decision : decisions.all()) {
      Report report = DecisionTimeLimit.decideOffline(() -> examine.apply(decision));
      if (report.isFound()) {
        occurrences.add(decision);
      }
      if (decisions.selected().contains(decision)
          && (best == null || report.closeness() >= best.closeness())) {
        best = report;
        shown = decision;
      }
    }
    print(
        shown, Objects.requireNonNull(best), decisions.all().size() > 1 ? occurrences : List.of());
    InspectedDecision reviewed = shown;
    new DecisionReviewer(decisions.scheduler().rules())
        .review(
            DecisionTimeLimit.decideOffline(
                () -> decisions.scheduler().inspect(reviewed.state(), reviewed.time())))
        .forEach(warning ->
            Diagnostics.warning(spec.commandLine().getErr(), PrintableText.of(warning.toString())));
    return ExitCode.OK.number();
  }

  private void print(InspectedDecision shown, Report report, List<InspectedDecision> occurrences) {
    FactMask mask = new FactMask(report.facts());
    InspectedDecision decision = shown.withTitle(mask.maskSettings(shown.title()));
    PrintWriter out = spec.commandLine().getOut();
    if (output.isJson()) {
      out.print(
          JsonObjectWriter.toDocument(
              1,
              json -> {
                json.startObject("decision");
                decision.writeMembers(json);
                json.endObject();
                report.writeMembers(json, mask);
                json.writeList(
                    "foundIn",
                    occurrences,
                    each -> {
                      json.writeNumber("step", each.step());
                      json.writeNumber("decision", each.number());
                    });
              }));
    } else {
      out.print(
          PrintableText.of(
              decision.heading() + "\n\n" + report.toText(mask) + describe(occurrences)));
    }
    out.flush();
  }

  private String describe(List<InspectedDecision> occurrences) {
    if (occurrences.isEmpty()) {
      return "";
    }
    Map<Integer, List<Integer>> byStep =
        occurrences.stream()
            .collect(
                Collectors.groupingBy(
                    InspectedDecision::step,
                    TreeMap::new,
                    Collectors.mapping(InspectedDecision::number, Collectors.toList())));
    StringBuilder text = new StringBuilder("\n" + introduceOccurrences() + ":\n");
    byStep.forEach((step, numbers) ->
        text.append(step == 0 ? "  " : "  --at %d ".formatted(step))
            .append("--decision ")
            .append(
                numbers.stream()
                    .limit(MAX_LISTED_DECISIONS)
                    .map(String::valueOf)
                    .collect(Collectors.joining(", ")))
            .append(numbers.size() > MAX_LISTED_DECISIONS ? ", …\n" : "\n"));
    return text.toString();
  }
}
