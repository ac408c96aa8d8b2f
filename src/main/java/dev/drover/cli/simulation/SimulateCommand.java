package dev.drover.cli.simulation;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.Highlighter;
import dev.drover.cli.common.ObservedRules;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.cli.common.Seconds;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.TerminalWriter;
import dev.drover.cli.common.UsageException;
import dev.drover.cli.watch.WatchOption;
import dev.drover.cli.watch.Watchable;
import dev.drover.format.InputException;
import dev.drover.format.PrintableText;
import dev.drover.format.PrivateFiles;
import dev.drover.format.cib.CibWriter;
import dev.drover.format.report.transition.GraphvizReport;
import dev.drover.format.report.transition.TransitionGraphXml;
import dev.drover.loading.SimulationInput;
import dev.drover.model.IsoDateParser;
import dev.drover.model.status.ClusterState;
import dev.drover.recording.RecordingFolder;
import dev.drover.recording.RecordingSummary;
import dev.drover.replay.LoadedRecording;
import dev.drover.replay.RecordedScenario;
import dev.drover.replay.UnpackedArchives;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.preview.SimulatedDecision;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** Implements {@code drover simulate}, which shows what would be decided and what would follow. */
@Command(
    name = "simulate",
    description = {
      "Predict what a cluster would do, and the resulting state.",
      "A cluster is a CIB or a cluster file. A scenario file or a feature describes events that affect a cluster, and the expected results. Files may be compressed with gzip or bzip2, and a report of `crm_report` or `drover cluster report` counts as a directory.",
      "A recorded decision is replayed with its own rules and time. Select it with `--at`, or name its file."
    },
    sortOptions = false,
    footer = {
      "  drover simulate cluster.yaml",
      "  drover simulate --node-fail node1 --explain cluster.yaml"
    })
public final class SimulateCommand implements Callable<Integer>, Watchable {
  private static final int MAX_WARM_UP_SECONDS = 3_600;

  private static final Set<String> SAVE_OPTIONS =
      Set.of("--save-dotfile", "--save-graph", "--save-output");

  /** The options that ask for another report than the timeline. */
  private static final Set<String> REPORT_OPTIONS = Set.of("--explain", "--output-as", "--profile");

  /** The options that change the input or the plan of a cluster, but not of a scenario. */
  private static final Set<String> CLUSTER_OPTIONS =
      Set.of(
          "--run",
          "--show-scores",
          "--node-up",
          "--all-online",
          "--node-down",
          "--node-fail",
          "--ticket-grant",
          "--ticket-revoke",
          "--ticket-standby",
          "--ticket-activate",
          "--op-inject",
          "--op-fail",
          "--quorum");

  @Parameters(
      paramLabel = "FILE|DIRECTORY",
      description =
          "The files to simulate. A directory is searched recursively, and - is standard input.")
  private List<Path> paths = List.of();

  @Option(
      names = {"-S", "--simulate"},
      description = "Simulate the actions of the plan, and show the resulting state (default).")
  private boolean simulate;

  @Option(
      names = {"-R", "--run"},
      description = "Only show the plan.")
  private boolean planOnly;

  @Option(
      names = {"-s", "--show-scores"},
      description = "Show the scores for the placement of resources.")
  private boolean showScores;

  @Option(names = "--explain", description = "Show the rules and facts that led to each change.")
  private boolean explain;

  @Option(
      names = "--strict",
      description =
          "Exit with 1 if there are warnings about an input, such as a scenario that does not check what it says.")
  private boolean isStrict;

  @Option(
      names = "--timeline",
      description =
          "Show a scenario or a cluster file as a short timeline with reasons and downtimes. This is the default on a terminal, where --output-as=text shows the full report.")
  private boolean timeline;

  @Option(
      names = "--show-startup",
      description =
          "Show the timeline with each action of an uneventful start-up, which otherwise takes one line.")
  private boolean showsStartup;

  @Option(
      names = {"-t", "--set-datetime"},
      paramLabel = "DATE",
      converter = FixedTime.Converter.class,
      description = "Use this date as the current time (ISO 8601).")
  private @Nullable FixedTime fixedTime;

  @Option(
      names = "--at",
      paramLabel = "TIME|ID",
      description =
          "Replay the last recorded decision until this time, or the one with this id in `drover history`. It comes from the running cluster, or from the given report or data directory.")
  private @Nullable String at;

  @Option(
      names = "--live",
      description =
          "Decide about the running cluster, as this release would with its configuration, rules and present state. Nothing is changed.")
  private boolean isLive;

  @Option(
      names = "--save-scenario",
      paramLabel = "FILE",
      description = "Save a recorded decision as a scenario, instead of printing it.")
  private @Nullable Path scenarioFile;

  @Mixin private SiteOption site = new SiteOption();

  @Mixin private ScenarioSelection selection = new ScenarioSelection();

  @Mixin private InjectionOptions injectionOptions = new InjectionOptions();

  @Mixin private SaveOptions saveOptions = new SaveOptions();

  @Option(
      names = "--output-as",
      paramLabel = "text|json|html",
      description =
          "The output format (default: text). html is an HTML timeline of what runs where, and why.")
  private SimulationFormat outputFormat = SimulationFormat.TEXT;

  @Option(
      names = {"-P", "--profile"},
      description =
          "Print only the time needed to read each input, and to schedule it after a warm-up.")
  private boolean profile;

  @Option(
      names = {"-N", "--repeat"},
      paramLabel = "COUNT",
      description =
          "The number of runs per input for --profile, which shows the median (default: 1).")
  private int repeat = 1;

  @Option(
      names = "--warm-up",
      paramLabel = "TIME",
      converter = Seconds.class,
      description = "The warm-up time for --profile, with at least one run per input (default: 0).")
  private int warmUpSeconds = 0;

  @Option(
      names = "--rules",
      paramLabel = "DIR",
      description = "A policy, or a copy of the rules (default: the built-in rules).")
  private @Nullable Path rulesFolder;

  @Option(
      names = "--output-dir",
      paramLabel = "DIR",
      description =
          "Write NAME.summary (or NAME.html), NAME.dot and NAME.scores for each input, NAME.stopped (with text) about resources that do not run, NAME.warnings about settings that have no effect, and NAME.error if it fails. NAME is the name of the input, prefixed with its directory if that name is taken.")
  private @Nullable Path outputFolder;

  @SuppressWarnings("UnusedVariable") // picocli reads it
  @Mixin
  private WatchOption watch = new WatchOption();

  @Spec private CommandSpec spec;

  private final ObservedRules observed = new ObservedRules();

  /**
   * A date that replaces the current time.
   *
   * @param text the date as the user wrote it
   */
  record FixedTime(String text, Instant instant) {
    /** Parses a date. */
    static final class Converter implements ITypeConverter<FixedTime> {
      @Override
      public FixedTime convert(String value) {
        try {
          return new FixedTime(value, IsoDateParser.parse(value));
        } catch (DateTimeException noDate) {
          throw new TypeConversionException(
              "found `" + value + "`, expected a date such as 2026-01-31T12:30:00Z");
        }
      }
    }
  }

  @Override
  public List<Path> watchedInputs() {
    return new ScenarioSelection().takeLines(paths);
  }

  @Override
  public Optional<Path> watchedRules() {
    return Optional.ofNullable(rulesFolder);
  }

  @Override
  public Integer call() throws IOException, InputException {
    int exitCode = run();
    spec.commandLine().getOut().flush();
    boolean hasWarnings = observed.print(spec.commandLine().getErr()) > 0;
    return isStrict && hasWarnings && exitCode == ExitCode.OK.number()
        ? ExitCode.EXPECTATION_FAILED.number()
        : exitCode;
  }

  private int run() throws IOException, InputException {
    if (simulate && planOnly) {
      throw new UsageException("`--simulate` cannot be used with `--run`");
    }
    if (repeat < 1) {
      throw new UsageException("found `" + repeat + "`, expected --repeat to be 1 or more");
    }
    if (warmUpSeconds < 0 || warmUpSeconds > MAX_WARM_UP_SECONDS) {
      throw new UsageException(
          "found `%s`, expected --warm-up to be from 0 to %s"
              .formatted(warmUpSeconds, MAX_WARM_UP_SECONDS));
    }
    if (profile) {
      rejectOptions("--profile", CLUSTER_OPTIONS);
      rejectOptions("--profile", SAVE_OPTIONS);
      rejectOptions("--profile", Set.of("--strict"));
    }
    if (outputFolder != null) {
      rejectOptions("--output-dir", SAVE_OPTIONS);
    }
    if (timeline || showsStartup) {
      rejectOptions(timeline ? "--timeline" : "--show-startup", REPORT_OPTIONS);
    }
    if (outputFormat == SimulationFormat.HTML) {
      rejectOptions("--output-as=html", Set.of("--run"));
    }
    if (isLive) {
      return simulateRunningCluster();
    }
    if (at != null || paths.stream().anyMatch(RecordingFolder::isRecording)) {
      return replay();
    }
    if (paths.isEmpty()) {
      throw new UsageException("expected a file or directory, or `--at` for a recorded decision");
    }
    if (scenarioFile != null) {
      throw new UsageException(
          "`--save-scenario` requires a recording%nhint: select one with `--at`".formatted());
    }
    Supplier<Scheduler> scheduler =
        SchedulerLoader.loadInBackground(rulesFolder, spec.commandLine().getErr());
    try (UnpackedArchives archives = new UnpackedArchives()) {
      try {
        return simulate(
            SimulationInput.findFiles(archives.unpack(selection.takeLines(paths))),
            scheduler,
            archives);
      } catch (InputException invalid) {
        throw archives.withArchiveNames(invalid);
      }
    }
  }

  private int simulateRunningCluster() throws IOException, InputException {
    if (!paths.isEmpty()) {
      throw new UsageException(
          "found `%s` with `--live`, expected no file".formatted(paths.get(0)));
    }
    rejectOptions(
        "--live",
        Set.of(
            "--at",
            "--save-scenario",
            "--profile",
            "--output-dir",
            "--scenario",
            "--timeline",
            "--show-startup"));
    RunningCluster cluster = RunningCluster.readUpgraded(site);
    Scheduler scheduler = observed.observe(cluster.loadScheduler(rulesFolder));
    SimulationRunner.Result result = createRunner(() -> scheduler).simulate(cluster);
    print(result, UnaryOperator.identity());
    saveOptions.save(
        result,
        state -> scheduler.withDigests(state, SimulationRunner.decisionTime(state, fixedTime)));
    return ExitCode.OK.number();
  }

  /** Replays a recorded decision, or saves it as a scenario. */
  private int replay() throws IOException, InputException {
    if (paths.size() > 1) {
      throw new UsageException(
          "found %d inputs, expected one with a recording%nhint: `drover policy diff` replays all recordings"
              .formatted(paths.size()));
    }
    Path path = paths.isEmpty() ? null : paths.get(0);
    String option = at == null ? String.valueOf(path) : "--at";
    rejectOptions(
        option, Set.of("--profile", "--output-dir", "--scenario", "--timeline", "--show-startup"));
    if (scenarioFile != null) {
      Stream.of(CLUSTER_OPTIONS, SAVE_OPTIONS, Set.of("--set-datetime", "--output-as", "--explain"))
          .forEach(options -> rejectOptions("--save-scenario", options));
    }
    PrintWriter out = spec.commandLine().getOut();
    List<String> whyArguments = new ArrayList<>(paths.stream().map(Path::toString).toList());
    LoadedRecording loaded;
    if (at == null) {
      loaded = RecordingLoader.read(paths.get(0), rulesFolder, spec.commandLine().getErr());
    } else {
      try (OpenHistory history = OpenHistory.open(path, site, scenarioFile != null, spec)) {
        List<RecordingSummary> until = history.listUntil(at);
        loaded = history.load(until.get(until.size() - 1), rulesFolder);
        whyArguments.addAll(List.of("--at", loaded.recording().summary().id()));
      }
    }
    if (scenarioFile != null) {
      return ExitCode.ofCheck(new RecordedScenario(loaded, scenarioFile).save(rulesFolder, out));
    }
    SimulationRunner.Result result =
        createRunner(loaded::scheduler)
            .simulate(loaded.withScheduler(observed.observe(loaded.scheduler())), whyArguments);
    print(result, UnaryOperator.identity());
    saveOptions.save(result, state -> loaded.scheduler().withDigests(state, loaded.time()));
    return ExitCode.OK.number();
  }

  private SimulationRunner createRunner(Supplier<Scheduler> scheduler) {
    boolean isOnTerminal =
        outputFolder == null && spec.commandLine().getOut() instanceof TerminalWriter;
    boolean asTimeline =
        timeline || showsStartup || (isOnTerminal && givenOptions(REPORT_OPTIONS).isEmpty());
    return new SimulationRunner(
        scheduler,
        rulesFolder,
        selection,
        injectionOptions,
        fixedTime,
        new SimulationRunner.OutputOptions(
            !planOnly, showScores, explain, asTimeline, showsStartup, outputFormat, isStrict));
  }

  private int simulate(List<Path> files, Supplier<Scheduler> scheduler, UnpackedArchives archives)
      throws IOException, InputException {
    PrintWriter out = spec.commandLine().getOut();
    SimulationRunner runner = createRunner(observed.observe(scheduler));
    if (profile) {
      return new SchedulingBenchmark(
              scheduler.get(), repeat, Duration.ofSeconds(warmUpSeconds), fixedTime)
          .run(files, out);
    }
    if (outputFolder != null) {
      Files.createDirectories(outputFolder);
      return new BatchSimulation(runner, outputFolder).run(files, out);
    }
    return simulateEach(files, runner, scheduler, out, archives);
  }

  private int simulateEach(
      List<Path> files,
      SimulationRunner runner,
      Supplier<Scheduler> scheduler,
      PrintWriter out,
      UnpackedArchives archives)
      throws IOException, InputException {
    if (files.size() != 1 && saveOptions.isAnySet()) {
      throw new UsageException(
          "found " + files.size() + " inputs, expected one input for the options that save files");
    }
    if (files.size() != 1 && outputFormat == SimulationFormat.HTML) {
      throw new UsageException(
          "found %d inputs, expected one with --output-as=html%nhint: use `--output-dir` to write an HTML timeline for each"
              .formatted(files.size()));
    }
    ExitCode exitCode = ExitCode.OK;
    for (Path file : files) {
      if (files.size() > 1) {
        out.println("=== " + archives.withArchiveNames(file.toString()));
      }
      SimulationRunner.Result result;
      try {
        result = runner.simulate(file);
      } catch (InputException | IOException failure) {
        if (files.size() == 1) {
          throw failure;
        }
        out.flush();
        for (String message : Diagnostics.messages(failure)) {
          Diagnostics.error(spec.commandLine().getErr(), archives.withArchiveNames(message));
        }
        exitCode = ExitCode.forFailure(failure);
        continue;
      }
      print(result, archives::withArchiveNames);
      if (result.simulatedDecision() == null) {
        warnAboutIgnoredOptions(file);
      } else if (timeline && !result.isShortReport()) {
        String warning = "`%s` is not a scenario, so `--timeline` has no effect".formatted(file);
        Diagnostics.warning(spec.commandLine().getErr(), warning);
      }
      saveOptions.save(
          result,
          state ->
              scheduler.get().withDigests(state, SimulationRunner.decisionTime(state, fixedTime)));
      if (!runner.passes(result) && exitCode == ExitCode.OK) {
        exitCode = ExitCode.EXPECTATION_FAILED;
      }
    }
    return exitCode.number();
  }

  /**
   * Prints a result. Warnings go to standard error, so that other programs can compare the report
   * on standard output.
   */
  private void print(SimulationRunner.Result result, UnaryOperator<String> withArchiveNames) {
    PrintWriter out = spec.commandLine().getOut();
    String text = PrintableText.of(result.text());
    out.print(
        outputFormat == SimulationFormat.TEXT ? Highlighter.TEST_RESULTS.apply(text, out) : text);
    String stoppedResources = result.stoppedResources().get();
    if (!stoppedResources.isEmpty()) {
      out.print("\n" + PrintableText.of(stoppedResources));
    }

    PrintWriter err = spec.commandLine().getErr();
    result.warnings().forEach(warning -> Diagnostics.warning(err, withArchiveNames.apply(warning)));
    if (outputFormat == SimulationFormat.TEXT) {
      result.clusterWarnings().stream()
          .filter(line -> !observed.hasWarning(line))
          .forEach(line -> Diagnostics.warning(err, line));
    }
  }

  private void warnAboutIgnoredOptions(Path scenario) {
    List<String> ignored =
        Stream.of(CLUSTER_OPTIONS, SAVE_OPTIONS, Set.of("--set-datetime"))
            .flatMap(options -> givenOptions(options).stream())
            .toList();
    if (!ignored.isEmpty()) {
      Diagnostics.warning(
          spec.commandLine().getErr(),
          "`%s` is a scenario, so `%s` has no effect"
              .formatted(scenario, String.join("`, `", ignored)));
    }
  }

  private void rejectOptions(String option, Set<String> others) {
    List<String> given = givenOptions(others);
    if (!given.isEmpty()) {
      throw new UsageException(
          "`%s` cannot be used with `%s`".formatted(option, String.join("`, `", given)));
    }
  }

  /** Returns which of these options the user has given. */
  private List<String> givenOptions(Set<String> names) {
    return spec.commandLine().getParseResult().matchedOptions().stream()
        .map(OptionSpec::longestName)
        .filter(names::contains)
        .toList();
  }

  /** The options that save a plan or the resulting state to files. */
  private static final class SaveOptions {
    @Option(
        names = {"-D", "--save-dotfile"},
        paramLabel = "FILE",
        description = "Write the plan as a graph for Graphviz.")
    private @Nullable Path dotFile;

    @Option(
        names = {"-G", "--save-graph"},
        paramLabel = "FILE",
        description = "Write the plan as a transition graph in XML.")
    private @Nullable Path graphFile;

    @Option(
        names = {"-O", "--save-output"},
        paramLabel = "FILE",
        description = "Write the resulting cluster state as a CIB.")
    private @Nullable Path stateFile;

    boolean isAnySet() {
      return dotFile != null || graphFile != null || stateFile != null;
    }

    /**
     * Writes the requested files. Nothing is written for a scenario, because it has more than one
     * plan and state.
     *
     * @param addDigests adds the digests without which Pacemaker would restart all resources
     */
    void save(SimulationRunner.Result result, UnaryOperator<ClusterState> addDigests)
        throws IOException {
      SimulatedDecision simulatedDecision = result.simulatedDecision();
      if (simulatedDecision == null) {
        return;
      }
      if (dotFile != null) {
        Files.writeString(dotFile, GraphvizReport.of(simulatedDecision.decision()));
      }
      if (graphFile != null) {
        PrivateFiles.write(graphFile, TransitionGraphXml.of(simulatedDecision.decision()));
      }
      if (stateFile != null) {
        try (Writer writer = PrivateFiles.open(stateFile)) {
          CibWriter.write(
              addDigests.apply(
                  simulatedDecision.preview() == null
                      ? simulatedDecision.state()
                      : simulatedDecision.preview().stateAfter()),
              writer);
        }
      }
    }
  }
}
