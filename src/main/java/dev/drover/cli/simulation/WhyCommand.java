package dev.drover.cli.simulation;

import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.HistoryReport;
import dev.drover.cli.common.ObservedRules;
import dev.drover.cli.common.OutputOption;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.TypedTime;
import dev.drover.cli.watch.WatchOption;
import dev.drover.cli.watch.Watchable;
import dev.drover.daemon.rules.DecisionTimeLimit;
import dev.drover.format.InputException;
import dev.drover.format.PrintableText;
import dev.drover.format.StatePositionFinder;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.format.report.SubjectExplanationReport;
import dev.drover.format.report.SubjectExplanationReport.ReportForm;
import dev.drover.loading.ScenarioDecisions;
import dev.drover.loading.SimulationInput;
import dev.drover.loading.StatePositionReader;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ExplainSubject;
import dev.drover.protocol.OperatorRequest.ShowJournal;
import dev.drover.recording.RecordingFolder;
import dev.drover.recording.RecordingSummary;
import dev.drover.replay.LoadedRecording;
import dev.drover.replay.UnpackedArchives;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.StepReport.PartitionView;
import dev.drover.simulator.cluster.PairObstacle;
import dev.drover.simulator.page.ScenarioNarrator;
import dev.drover.simulator.preview.TransitionPreview;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.Step;
import dev.drover.simulator.signer.chain.HandoverPreview;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover why}, which explains why a resource or node is as it is. */
@Command(
    name = "why",
    description = {
      "Explain the state of a resource or node.",
      "For a resource: why it runs or is promoted where it is, or not at all, and what would change that. If it is in trouble, that comes first, and the last lines of a failed unit's journal follow. For a node: why it was or has to be fenced, or is unavailable or empty.",
      "Without a file, the command asks the running cluster. It also explains anything that `drover simulate` reads, such as a CIB, a cluster file, a scenario or a report."
    },
    footer = {
      "  drover why web",
      "  drover why web --full",
      "  drover why web --at now",
      "  drover why node1 cluster.yaml"
    })
public final class WhyCommand implements Callable<Integer>, Watchable {
  public static final String SUBJECT_LABEL = "RESOURCE|NODE";

  private static final int MAX_FILES_NAMED = 3;
  private static final Duration MAX_UNMENTIONED_AGE = Duration.ofSeconds(10);

  @Parameters(
      index = "0",
      paramLabel = SUBJECT_LABEL,
      description = "The name of a resource, group, clone or node.")
  private String subject = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description =
          "A CIB, a cluster file, a scenario or a feature, also in a directory or report (default: the running cluster).")
  private @Nullable Path file;

  @Option(
      names = "--at",
      paramLabel = "TIME|ID|STEP",
      description =
          "Explain the last recorded decision until a time such as `03:12` (UTC), `'yesterday 23:40 CET'` or `2h`, or the one with an id from `drover history`. An integer is a step of a scenario, counted from 1 (default: the last one).")
  private @Nullable String at;

  private @Nullable Integer stepNumber;

  @Option(
      names = "--rules",
      paramLabel = "DIR",
      description = "A policy, or a copy of the rules, for a file (default: the built-in rules).")
  private @Nullable Path rulesFolder;

  @Option(
      names = "--full",
      description =
          "Also show the last moves, the scores, the tree of rules, and the downtimes of a scenario; implied by JSON.")
  private boolean isFull;

  @Mixin private ScenarioSelection selection = new ScenarioSelection();

  @Mixin private OutputOption output = new OutputOption();

  @Mixin private SiteOption site = new SiteOption();

  @SuppressWarnings("UnusedVariable") // picocli reads it
  @Mixin
  private WatchOption watch = new WatchOption();

  @Spec private CommandSpec spec;

  private final ObservedRules observed = new ObservedRules();

  @Override
  public List<Path> watchedInputs() {
    return new ScenarioSelection().takeLines(Stream.ofNullable(file).toList());
  }

  @Override
  public Optional<Path> watchedRules() {
    return Optional.ofNullable(rulesFolder);
  }

  @Override
  public Integer call() throws IOException, InputException {
    int exitCode = run();
    observed.print(spec.commandLine().getErr());
    return exitCode;
  }

  private int run() throws IOException, InputException {
    Path input = file;
    if (at != null && !at.matches("[+-]?\\d{1,9}")) {
      return explainPastDecision(at);
    }
    stepNumber = at == null ? null : Integer.valueOf(at);
    if (input != null && RecordingFolder.isRecording(input) && stepNumber == null) {
      explain(RecordingLoader.read(input, rulesFolder, spec.commandLine().getErr()), "");
      return ExitCode.OK.number();
    }
    if (input != null) {
      try (UnpackedArchives archives = new UnpackedArchives()) {
        try {
          return explain(findFile(input, archives), archives);
        } catch (InputException invalid) {
          throw archives.withArchiveNames(invalid);
        }
      }
    }
    if (stepNumber != null || rulesFolder != null) {
      throw new ParameterException(
          spec.commandLine(),
          "`--at` and `--rules` require a file%nhint: for a past decision of the cluster, give `--at` a time such as `03:12`"
              .formatted());
    }
    if (spec.commandLine().getParseResult().hasMatchedOption("--scenario")) {
      throw new ParameterException(spec.commandLine(), "`--scenario` requires a feature file");
    }
    return askCluster();
  }

  private int askCluster() throws IOException, InputException {
    CommandSender sender = site.createSender();
    int exitCode = sender.sendAndPrint(new ExplainSubject(subject, form()));
    if (exitCode == ExitCode.OK.number() && !output.isJson()) {
      printJournals(sender);
    }
    return exitCode;
  }

  /** The answer is complete without them, and the role {@code read} gets none. */
  private void printJournals(CommandSender sender) {
    try {
      CommandResponse journals = sender.send(new ShowJournal(subject));
      if (journals.succeeded() && !journals.text().isEmpty()) {
        print("\n" + PrintableText.of(journals.text()).stripTrailing());
      }
    } catch (IOException unreachable) {
      sender.warn("no journal was read: " + unreachable.getMessage());
    }
  }

  private ReportForm form() {
    if (output.isJson()) {
      return ReportForm.JSON;
    }
    return isFull ? ReportForm.TEXT : ReportForm.BRIEF_TEXT;
  }

  private int explainPastDecision(String timeOrId) throws IOException, InputException {
    try (OpenHistory history = OpenHistory.open(file, site, false, spec)) {
      List<RecordingSummary> until = history.listUntil(timeOrId);
      RecordingSummary selected = until.get(until.size() - 1);
      String lastChange =
          until.stream()
              .filter(summary -> summary.subjects().contains(subject))
              .reduce((earlier, later) -> later)
              .filter(summary -> !summary.equals(selected) || rulesFolder != null)
              .map(summary ->
                  summary.equals(selected)
                      ? "\nThis decision:\n" + HistoryReport.toText(summary)
                      : "\nThe last decision before it that changed %s, for `--at %s`:\n%s"
                          .formatted(subject, summary.id(), HistoryReport.toText(summary)))
              .orElse("");
      explain(history.load(selected, rulesFolder), lastChange + describeAge(selected, timeOrId));
    }
    return ExitCode.OK.number();
  }

  /** A decision without actions is not recorded, so the state may have changed since the last. */
  private String describeAge(RecordingSummary decision, String timeOrId) {
    return TypedTime.parse(timeOrId, Instant.now())
        .map(asked -> Duration.between(decision.time(), asked.start()))
        .filter(age -> age.compareTo(MAX_UNMENTIONED_AGE) > 0)
        .map(age ->
            "\nThis decision was made %d s before that time. `drover history --timeline` shows what has happened since.\n"
                .formatted(age.toSeconds()))
        .orElse("");
  }

  /** Explains a recorded decision. The appendix follows the text. */
  private void explain(LoadedRecording loaded, String appendix) {
    RecordingSummary summary = loaded.recording().summary();
    SubjectExplanation explanation =
        DecisionTimeLimit.decideOffline(() ->
            explanationOf(
                observed
                    .observe(loaded.scheduler())
                    .decide(loaded.recording().state(), loaded.time())));
    if (output.isJson()) {
      print(
          JsonObjectWriter.toJsonWithInlineLists(
                  json -> {
                    SubjectExplanationReport.writeMembers(
                        json, explanation, StatePositionFinder.NONE);
                    json.startObject("decision");
                    HistoryReport.writeMembers(json, summary);
                    json.endObject();
                  })
              .stripTrailing());
    } else {
      // The recorded changes are not those of other rules.
      String heading =
          rulesFolder == null
              ? HistoryReport.toText(summary)
              : HistoryReport.heading(summary) + "\n";
      print(
          PrintableText.of(
                  heading
                      + "\n"
                      + SubjectExplanationReport.of(explanation, StatePositionFinder.NONE, form())
                      + appendix)
              .stripTrailing());
    }
  }

  /** Returns the only file that the input contains, or the input itself if it is a file. */
  private Path findFile(Path input, UnpackedArchives archives) throws IOException, InputException {
    List<Path> files =
        SimulationInput.findFiles(archives.unpack(selection.takeLines(List.of(input))));
    if (files.size() == 1) {
      return files.get(0);
    }
    String names =
        files.stream()
            .limit(MAX_FILES_NAMED)
            .map(found -> "`" + archives.withArchiveNames(found.toString()) + "`")
            .collect(Collectors.joining(", "));
    throw new ParameterException(
        spec.commandLine(),
        "found %d files in `%s`, expected one, such as %s%s"
            .formatted(
                files.size(),
                input,
                names,
                Files.isDirectory(input)
                    ? ""
                    : "%nhint: unpack the report, and specify one of its files".formatted()));
  }

  private int explain(Path input, UnpackedArchives archives) throws IOException, InputException {
    SimulationInput simulationInput = selection.readOne(input);
    Scheduler scheduler =
        observed.observe(
            SchedulerLoader.loadInBackground(rulesFolder, spec.commandLine().getErr()).get());
    StatePositionFinder unpacked = StatePositionReader.read(input, simulationInput);
    StatePositionFinder positions =
        reference -> unpacked.find(reference).map(archives::withArchiveNames);
    if (simulationInput instanceof SimulationInput.ScenarioInput scenario) {
      explain(scenario.scenario(), simulate(scheduler, scenario.scenario()), positions);
    } else if (stepNumber != null) {
      throw new ParameterException(
          spec.commandLine(),
          "found `--at` with `%s`, expected a scenario"
              .formatted(archives.withArchiveNames(input.toString())));
    } else {
      print(decide(scheduler, simulationInput.cluster()), positions);
    }
    return ExitCode.OK.number();
  }

  /** Explains the end of some steps, as each partition sees it. */
  private void explain(Scenario scenario, List<StepReport> steps, StatePositionFinder positions) {
    ScenarioNarrator narrator = new ScenarioNarrator(scenario, steps);
    List<Decision> earlier =
        steps.stream()
            .flatMap(step -> step.rounds().stream())
            .map(DecisionRound::decision)
            .toList();
    List<PartitionView> views = steps.get(steps.size() - 1).views();
    for (PartitionView view : views) {
      if (views.size() > 1) {
        print(ScenarioNarrator.introduceView(view.members()) + ":");
      }
      // Programs get dates in place of the scenario's clock.
      print(
          output.isJson()
              ? after(earlier, view.decision())
              : narrator.inPlainWords(view.decision()),
          positions);
    }
    if (form() == ReportForm.TEXT) {
      print("\nDowntime: " + ScenarioNarrator.describeDowntime(steps));
    }
  }

  private static Decision after(List<Decision> earlier, Decision decision) {
    return decision.withExplanation(decision.explanation().inPlainWords(null, earlier));
  }

  /**
   * Returns the decision to explain. If nothing is known to have run, as with a cluster file, it is
   * the one after everything has started.
   */
  private Decision decide(Scheduler scheduler, ClusterState state) {
    Instant now = SimulationRunner.decisionTime(state, null);
    Decision decision = scheduler.decide(state, now);
    boolean hasHistory =
        state.status().nodes().stream().anyMatch(node -> !node.history().isEmpty());
    if (hasHistory) {
      return decision;
    }
    ClusterState ready = HandoverPreview.afterWaits(state, decision);
    Decision starts = ready.equals(state) ? decision : scheduler.decide(ready, now);
    return after(
        List.of(starts),
        scheduler.decide(
            TransitionPreview.create(ready, starts, List.of(), now).stateAfter(), now));
  }

  /** Simulates a scenario until the end of the selected step. */
  private List<StepReport> simulate(Scheduler scheduler, Scenario scenario) {
    int count = scenario.steps().size();
    int last = stepNumber == null ? count : stepNumber;
    if (last < 1 || last > count) {
      throw new ParameterException(
          spec.commandLine(),
          "found `%d` after `--at`, expected a step from 1 to %d".formatted(last, count));
    }
    ScenarioSimulator simulator =
        new ScenarioSimulator(ScenarioDecisions.create(scheduler, false), scenario);
    List<StepReport> steps = new ArrayList<>();
    for (Step step : scenario.steps().subList(0, last)) {
      steps.add(simulator.run(new Step(step.title(), step.events(), List.of()), List.of()));
    }
    Stream.concat(
            simulator.pairWait().map(PairObstacle::sentence).stream(),
            simulator.takeIgnoredPairObstacles().stream().map(PairObstacle::caveat))
        .forEach(text -> Diagnostics.warning(spec.commandLine().getErr(), text));
    return steps;
  }

  private SubjectExplanation explanationOf(Decision decision) {
    return decision
        .explanation()
        .explainWithProof(subject)
        .orElseThrow(() ->
            new ParameterException(
                spec.commandLine(),
                SubjectExplanationReport.unknownSubject(subject, decision.assessment())));
  }

  private void print(Decision decision, StatePositionFinder positions) {
    print(SubjectExplanationReport.of(explanationOf(decision), positions, form()).stripTrailing());
  }

  private void print(String text) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(text);
    out.flush();
  }
}
