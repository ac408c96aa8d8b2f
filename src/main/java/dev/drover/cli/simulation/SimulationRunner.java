package dev.drover.cli.simulation;

import dev.drover.change.ClusterLimits;
import dev.drover.change.FileStore;
import dev.drover.cli.common.HistoryReport;
import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.StatePositionFinder;
import dev.drover.format.report.AssessmentReport;
import dev.drover.format.report.DecisionJson;
import dev.drover.format.report.StoppedResourceReport;
import dev.drover.format.report.transition.ExplanationReport;
import dev.drover.format.report.transition.ScoreReport;
import dev.drover.loading.ScenarioDecisions;
import dev.drover.loading.SimulationInput;
import dev.drover.loading.StatePositionReader;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.status.ClusterState;
import dev.drover.recording.RecordingSummary;
import dev.drover.replay.LoadedRecording;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.cluster.PairObstacle;
import dev.drover.simulator.page.ScenarioNarrator;
import dev.drover.simulator.page.SimulationPage;
import dev.drover.simulator.page.SimulationPage.PageSource;
import dev.drover.simulator.page.TextDecision;
import dev.drover.simulator.page.TextTimeline;
import dev.drover.simulator.preview.SimulatedDecision;
import dev.drover.simulator.preview.StatusInjections.UnknownNameException;
import dev.drover.simulator.preview.TransitionPreview;
import dev.drover.simulator.reader.FeatureReader;
import dev.drover.simulator.report.ScenarioJson;
import dev.drover.simulator.report.ScenarioReport;
import dev.drover.simulator.report.SimulatedDecisionReport;
import dev.drover.simulator.report.WarningReport;
import dev.drover.simulator.scenario.InitialStatus;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.warning.ScenarioWarnings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Simulates several inputs with the same scheduler and options. */
final class SimulationRunner {
  /** The parts that a report contains, its format, and whether a warning is a failure. */
  record OutputOptions(
      boolean carryOut,
      boolean showScores,
      boolean explain,
      boolean timeline,
      boolean showsStartup,
      SimulationFormat format,
      boolean isStrict) {}

  /**
   * The result of one input.
   *
   * @param text the report, in the words and layout of Pacemaker if it is text
   * @param stoppedResources finds out why resources do not run in the end that should, and returns
   *     that as a section of its own; empty if there are none, or if the report contains it
   * @param expectationsHold whether every expectation of a scenario holds; true for a cluster
   * @param simulatedDecision the decision about a cluster and its outcome; null for a scenario
   * @param warnings a line or more for each part of the input that has no effect
   * @param clusterWarnings what the rules warn of, in a scenario after its first step
   * @param isShortReport whether the decision about a cluster is shown like a timeline
   */
  record Result(
      String text,
      Supplier<String> stoppedResources,
      boolean expectationsHold,
      @Nullable SimulatedDecision simulatedDecision,
      List<String> warnings,
      List<String> clusterWarnings,
      boolean isShortReport) {
    Result(
        String text,
        Supplier<String> stoppedResources,
        boolean expectationsHold,
        @Nullable SimulatedDecision simulatedDecision,
        List<String> warnings,
        List<String> clusterWarnings) {
      this(
          text,
          stoppedResources,
          expectationsHold,
          simulatedDecision,
          warnings,
          clusterWarnings,
          false);
    }
  }

  private final Supplier<Scheduler> schedulerSupplier;
  private final @Nullable Path rulesFolder;
  private @Nullable Scheduler scheduler;
  private final ScenarioSelection selection;
  private final InjectionOptions injectionOptions;
  private final SimulateCommand.@Nullable FixedTime fixedTime;
  private final OutputOptions outputOptions;

  /**
   * Creates a runner.
   *
   * @param rulesFolder null for the built-in rules
   */
  SimulationRunner(
      Supplier<Scheduler> schedulerSupplier,
      @Nullable Path rulesFolder,
      ScenarioSelection selection,
      InjectionOptions injectionOptions,
      SimulateCommand.@Nullable FixedTime fixedTime,
      OutputOptions outputOptions) {
    this.schedulerSupplier = schedulerSupplier;
    this.rulesFolder = rulesFolder;
    this.selection = selection;
    this.injectionOptions = injectionOptions;
    this.fixedTime = fixedTime;
    this.outputOptions = outputOptions;
  }

  boolean passes(Result result) {
    return result.expectationsHold && (!outputOptions.isStrict || result.warnings.isEmpty());
  }

  /** Returns how the name of a file with a report ends. */
  String reportExtension() {
    return writesPages() ? ".html" : ".summary";
  }

  /** Returns whether reports are pages, which explain what does not run themselves. */
  boolean writesPages() {
    return outputOptions.format == SimulationFormat.HTML;
  }

  /**
   * Simulates the cluster or the selected scenarios in a file. Only text can show several.
   *
   * @throws InputException if the file is invalid, or an injected result names something unknown
   */
  Result simulate(Path file) throws IOException, InputException {
    List<Result> results = new ArrayList<>();
    List<SimulationInput> inputs =
        isText() ? selection.read(file) : List.of(selection.readOne(file));
    for (SimulationInput input : inputs) {
      results.add(simulate(file, input));
    }
    return results.size() == 1 ? results.get(0) : join(results);
  }

  private static Result join(List<Result> results) {
    return new Result(
        results.stream()
            .map(result ->
                result.text()
                    + result
                        .stoppedResources()
                        .get()
                        .transform(text -> text.isEmpty() ? "" : "\n" + text))
            .collect(Collectors.joining("\n")),
        () -> "",
        results.stream().allMatch(Result::expectationsHold),
        null,
        results.stream().flatMap(result -> result.warnings().stream()).distinct().toList(),
        results.stream().flatMap(result -> result.clusterWarnings().stream()).distinct().toList());
  }

  private Result simulate(Path file, SimulationInput input) throws IOException, InputException {
    List<String> warnings = new ArrayList<>();
    input.warnings().forEach(warning -> warnings.add(warning.toString()));
    Configuration configuration = input.cluster().configuration();
    Stream.concat(
            ClusterLimits.findExcessOfSimulatedMembers(configuration).stream(),
            ClusterLimits.findExcesses(configuration).stream())
        .forEach(excess -> warnings.add(file + ": " + excess));
    return input instanceof SimulationInput.ClusterInput cluster
        ? simulateCluster(file, cluster, warnings)
        : simulateScenario(file, (SimulationInput.ScenarioInput) input, warnings);
  }

  /**
   * Replays a recording.
   *
   * @param whyArguments the arguments by which {@code drover why} finds it
   */
  Result simulate(LoadedRecording loaded, List<String> whyArguments)
      throws IOException, InputException {
    RecordingSummary summary = loaded.recording().summary();
    ClusterState state =
        injectionOptions.allOnline()
            ? InitialStatus.allOnline(loaded.recording().state())
            : loaded.recording().state();
    Result result =
        simulateState(
            summary.id(),
            state,
            loaded.scheduler(),
            fixedTime == null ? loaded.time() : fixedTime.instant(),
            new PageSource(withRules(whyArguments), StatePositionFinder.NONE),
            List.of());
    return !isText()
        ? result
        : new Result(
            HistoryReport.heading(summary) + "\n\n" + result.text,
            result.stoppedResources,
            true,
            result.simulatedDecision,
            result.warnings,
            result.clusterWarnings);
  }

  /** Decides about the present state of a running cluster. */
  Result simulate(RunningCluster cluster) throws InputException {
    ClusterState state =
        injectionOptions.allOnline() ? InitialStatus.allOnline(cluster.state()) : cluster.state();
    return simulateState(
        cluster.site().cluster(),
        state,
        scheduler(),
        fixedTime == null ? Instant.now() : fixedTime.instant(),
        new PageSource(withRules(List.of()), StatePositionFinder.NONE),
        List.of());
  }

  private Result simulateCluster(
      Path file, SimulationInput.ClusterInput input, List<String> warnings)
      throws IOException, InputException {
    ClusterState state =
        injectionOptions.allOnline() ? InitialStatus.allOnline(input.cluster()) : input.cluster();
    if (input.isCib()
        && state.status().nodes().isEmpty()
        && !state.configuration().nodes().isEmpty()
        && !injectionOptions.changesNodes()) {
      warnings.add(
          "%s contains no node status, so all nodes are treated as offline%nhint: use `--all-online`, or get a CIB with its status from `cibadmin --query`"
              .formatted(file));
    }
    PageSource page =
        writesPages()
            ? createPageSource(file, input)
            : new PageSource(List.of(), StatePositionFinder.NONE);
    Result result =
        simulateState(
            file.toString(), state, scheduler(), decisionTime(state, fixedTime), page, warnings);
    SimulatedDecision simulated = Objects.requireNonNull(result.simulatedDecision);
    PairObstacle.ignoredBy(simulated.decision(), simulated.state())
        .ifPresent(obstacle -> warnings.add(file + ": " + obstacle.caveat()));
    boolean isShort =
        outputOptions.timeline
            && isText()
            && !input.isCib()
            && outputOptions.carryOut
            && !outputOptions.showScores;
    return isShort ? shorten(result, simulated) : result;
  }

  /** Replaces the report in Pacemaker's layout by the actions and their reasons. */
  private static Result shorten(Result full, SimulatedDecision simulated) {
    DecisionExplanation after = Objects.requireNonNull(simulated.decisionAfter()).explanation();
    return new Result(
        TextDecision.of(simulated),
        () -> StoppedResourceReport.of(after.stoppedResources()),
        true,
        simulated,
        full.warnings,
        full.clusterWarnings,
        true);
  }

  private Result simulateState(
      String name,
      ClusterState state,
      Scheduler deciding,
      Instant time,
      PageSource page,
      List<String> warnings)
      throws InputException {
    SimulatedDecision simulatedDecision;
    try {
      simulatedDecision =
          SimulatedDecision.simulate(
              ScenarioDecisions.forPreview(deciding, outputOptions.explain),
              state,
              injectionOptions.injections(),
              injectionOptions.failingOperations(),
              time,
              outputOptions.carryOut);
    } catch (UnknownNameException error) {
      String suggestion = SpellingSuggestion.hint(error.name(), error.known());
      throw new InputException(name, error.name(), error.expected(), suggestion);
    }
    return new Result(
        switch (outputOptions.format) {
          case TEXT -> formatText(simulatedDecision);
          case JSON -> formatJson(simulatedDecision);
          case HTML -> SimulationPage.of(name, simulatedDecision, page);
        },
        () -> isText() ? StoppedResourceReport.of(simulatedDecision.stoppedResources()) : "",
        true,
        simulatedDecision,
        warnings,
        simulatedDecision.decision().assessment().warnings());
  }

  private Scheduler scheduler() {
    Scheduler loadedScheduler = scheduler == null ? schedulerSupplier.get() : scheduler;
    scheduler = loadedScheduler;
    return loadedScheduler;
  }

  /**
   * Returns the time for the decision: the one set by the user, else the one recorded with the
   * state, else the current time.
   */
  static Instant decisionTime(ClusterState state, SimulateCommand.@Nullable FixedTime fixedTime) {
    if (fixedTime != null) {
      return fixedTime.instant();
    }
    return FileStore.timeOf(state);
  }

  private String formatText(SimulatedDecision simulatedDecision) {
    StringBuilder text =
        new StringBuilder(
            SimulatedDecisionReport.of(simulatedDecision, clockLine(simulatedDecision)));
    if (outputOptions.showScores) {
      text.append(ScoreReport.of(simulatedDecision.decision().scores()));
    }
    if (outputOptions.explain) {
      text.append('\n').append(ExplanationReport.of(simulatedDecision.decision()));
    }
    return text.toString();
  }

  private String clockLine(SimulatedDecision simulatedDecision) {
    if (fixedTime != null) {
      return "Setting effective cluster time: " + fixedTime.text() + "\n";
    }
    Long recorded = simulatedDecision.state().status().executionDate();
    return recorded == null ? "" : AssessmentReport.executionDate(recorded);
  }

  private static String formatJson(SimulatedDecision simulatedDecision) {
    TransitionPreview.Result preview = simulatedDecision.preview();
    return DecisionJson.of(
        simulatedDecision.decision(),
        preview == null ? null : preview.executed(),
        simulatedDecision.decisionAfter(),
        simulatedDecision.state().status().executionDate());
  }

  private boolean isText() {
    return outputOptions.format == SimulationFormat.TEXT;
  }

  private PageSource createPageSource(Path file, SimulationInput input)
      throws IOException, InputException {
    List<String> whyArguments = new ArrayList<>(List.of(file.toString()));
    if (FeatureReader.isFeature(file) && input instanceof SimulationInput.ScenarioInput feature) {
      whyArguments.addAll(
          List.of("--scenario", Integer.toString(feature.scenario().origin().exampleLine())));
    }
    return new PageSource(withRules(whyArguments), StatePositionReader.read(file, input));
  }

  private List<String> withRules(List<String> arguments) {
    return rulesFolder == null
        ? arguments
        : Stream.concat(arguments.stream(), Stream.of("--rules", rulesFolder.toString())).toList();
  }

  private Result simulateScenario(
      Path file, SimulationInput.ScenarioInput input, List<String> warnings)
      throws IOException, InputException {
    Scenario scenario = input.scenario();
    TransitionPlanner planner =
        ScenarioDecisions.forScenario(scheduler(), outputOptions.explain, scenario);
    List<StepReport> steps = ScenarioSimulator.run(planner, scenario);
    List<ScenarioWarning> found = new ArrayList<>(ScenarioWarnings.find(scenario, steps, planner));
    if (!outputOptions.isStrict) {
      // It is usual to simulate events only to see what follows.
      found.removeIf(warning -> warning.kind() == ScenarioWarning.Kind.NO_EXPECTATION);
    }
    warnings.addAll(WarningReport.describe(file.toString(), scenario, found));
    return new Result(
        switch (outputOptions.format) {
          case TEXT ->
              outputOptions.timeline
                  ? TextTimeline.of(scenario, steps, outputOptions.showsStartup)
                  : ScenarioReport.of(scenario.name(), steps, outputOptions.explain);
          case JSON -> ScenarioJson.of(scenario, steps);
          case HTML -> SimulationPage.of(scenario, steps, createPageSource(file, input));
        },
        () -> isText() ? describeStoppedResources(scenario, steps) : "",
        steps.stream().allMatch(StepReport::holds),
        null,
        warnings,
        steps.get(0).views().stream()
            .flatMap(view -> view.assessment().warnings().stream())
            .distinct()
            .toList());
  }

  /** Returns why resources do not run at the end of a scenario, as each partition sees it. */
  private String describeStoppedResources(Scenario scenario, List<StepReport> steps) {
    StepReport step = steps.get(steps.size() - 1);
    if (outputOptions.timeline) {
      return new ScenarioNarrator(scenario, steps).describeStoppedResources(step);
    }
    return StoppedResourceReport.of(
        step.views().stream()
            .flatMap(view -> view.decision().explanation().stoppedResources().stream())
            .distinct()
            .toList());
  }
}
