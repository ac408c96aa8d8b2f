package dev.drover.cli.simulation;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.Highlighter;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.cli.watch.WatchOption;
import dev.drover.cli.watch.Watchable;
import dev.drover.format.InputException;
import dev.drover.format.PrintableText;
import dev.drover.loading.LocalAgents;
import dev.drover.model.DurationParser;
import dev.drover.simulator.exploration.Comparison;
import dev.drover.simulator.exploration.Exploration;
import dev.drover.simulator.exploration.Explorer;
import dev.drover.simulator.page.ExplorationPage;
import dev.drover.simulator.reader.InvariantsFile;
import dev.drover.simulator.report.ComparisonJson;
import dev.drover.simulator.report.ComparisonReport;
import dev.drover.simulator.report.ExplorationJson;
import dev.drover.simulator.report.ExplorationReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover explore}, which tries sequences of faults in the simulator. */
@Command(
    name = "explore",
    description = {
      "Try every sequence of faults, and report what each does to each service.",
      "The faults are simulated, also during transitions: lost and returning nodes, network splits, failing and hanging operations, and failing fencing. Each violation of a safety check or an invariant is written as a scenario. The report ends with the services that stay down, and the longest outage. The exit code is 1 after a violation, if a service avoidably stays down, or if the search is INCOMPLETE.",
      "With `--against`, the same faults are tried on a baseline, and only the differences are printed, the worst first. The exit code is then 1 if an outcome is worse, or if the comparison is INCOMPLETE.",
      "Without a file, the command reads the state and the rules of the running cluster, and changes nothing."
    },
    sortOptions = false,
    footer = {
      "  drover explore cluster.yaml",
      "  drover explore cluster.yaml --rules my-rules --against built-in",
      "  drover explore"
    })
public final class ExploreCommand implements Callable<Integer>, Watchable {
  private static final int MAX_FAULTS = 10;
  private static final int MAX_SEQUENCES = 5_000_000;
  private static final int MAX_THREADS = 256;

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description =
          "A cluster file, a CIB, or a scenario to continue (default: the running cluster).")
  private @Nullable Path file;

  @Option(
      names = "--faults",
      paramLabel = "COUNT",
      description = "The number of faults in a sequence, at most (default: 1).")
  private int faults = 1;

  @Option(
      names = "--invariants",
      paramLabel = "FILE",
      description = "A file with expectations under `always`, as in a scenario.")
  private @Nullable Path invariantsFile;

  @Option(
      names = "--rules",
      paramLabel = "DIR",
      description =
          "A directory of rules (default: the built-in rules, or those of the running cluster).")
  private @Nullable Path rulesFolder;

  @Option(
      names = "--against",
      paramLabel = "built-in|DIR|FILE",
      description =
          "Compare with the built-in rules, other rules, or another cluster file. Repeat it to name both rules and a file.")
  private List<String> against = new ArrayList<>();

  @Option(
      names = "--all",
      description = "With `--against`, list every difference (default: the worst ones).")
  private boolean listsAll;

  @Option(
      names = "--output-as",
      paramLabel = "text|json|html",
      description = "The output format (default: text).")
  private SimulationFormat format = SimulationFormat.TEXT;

  @Option(
      names = "--output-dir",
      paramLabel = "DIR",
      description =
          "Where to write the scenarios of violations or differences (default: violations, or differences). No file is replaced.")
  private @Nullable Path outputFolder;

  @Option(
      names = "--time-limit",
      paramLabel = "TIME",
      description = "Stop the search after this time (default: 10min).")
  private String timeLimit = "10min";

  @Option(
      names = "--max-sequences",
      paramLabel = "COUNT",
      description = "Stop the search after this number of sequences (default: 500000).")
  private int maxSequences = 500_000;

  @Option(
      names = "--threads",
      paramLabel = "COUNT",
      description = "The number of threads (default: one for each processor).")
  private int threads = Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors());

  @SuppressWarnings("UnusedVariable") // it states the default
  @Option(names = "--strict", description = "Exit with 1 if the search is incomplete (default).")
  private boolean isStrict;

  @Option(
      names = "--max-downtime",
      paramLabel = "TIME",
      description =
          "Exit with 1 if a fault in the table keeps a service down for longer. Outages that no setting could avoid, as on a halted chain, are listed but do not count.")
  private @Nullable String maxDowntime;

  @Mixin private SiteOption site = new SiteOption();

  @Option(names = "--fencing-requests", description = "Also try `stonith fence` on each node.")
  private boolean triesFencingRequests;

  @SuppressWarnings("UnusedVariable") // picocli reads it
  @Mixin
  private WatchOption watch = new WatchOption();

  @Spec private CommandSpec spec;

  @Override
  public List<Path> watchedInputs() {
    List<Path> inputs = new ArrayList<>();
    Stream.of(file, invariantsFile).filter(Objects::nonNull).forEach(inputs::add);
    inputs.addAll(Baseline.pathsIn(against));
    return inputs;
  }

  @Override
  public Optional<Path> watchedRules() {
    return Optional.ofNullable(rulesFolder);
  }

  @Override
  public boolean showsProgress() {
    return true;
  }

  @Override
  public Integer call() throws IOException, InputException {
    Explorer.Limits limits = readLimits();
    Duration downtimeLimit = readMaxDowntime();
    PrintWriter err = spec.commandLine().getErr();
    Baseline baseline = readBaseline();
    if (file != null) {
      ExploredCluster cluster =
          ExploredCluster.readFile(file, ExploredRules.loadInBackground(rulesFolder, err), err);
      return baseline == null
          ? explore(cluster, limits, downtimeLimit)
          : compare(baseline.replace(cluster, err), cluster, limits);
    }
    RunningCluster running = RunningCluster.read(site);
    ExploredCluster cluster =
        ExploredCluster.of(
            running,
            rulesFolder == null
                ? ExploredCluster.loadRulesOf(running, err)
                : ExploredRules.loadInBackground(rulesFolder, err).get());
    return baseline == null
        ? explore(cluster, limits, downtimeLimit)
        : compare(baseline.replace(cluster, running, err), cluster, limits);
  }

  private @Nullable Baseline readBaseline() throws IOException {
    if (against.isEmpty()) {
      if (listsAll) {
        throw new UsageException("found `--all`, expected it only together with `--against`");
      }
      return null;
    }
    if (maxDowntime != null || format == SimulationFormat.HTML) {
      throw new UsageException(
          "found `%s`, expected it only without `--against`"
              .formatted(maxDowntime == null ? "--output-as=html" : "--max-downtime"));
    }
    return Baseline.of(against);
  }

  /** Adds the faults and invariants that the rules, this machine and the options suggest. */
  private ExploredCluster prepare(ExploredCluster input) throws IOException, InputException {
    ExploredCluster cluster =
        input.withDevicesJudgedBy(LocalAgents.inUsualFolders()).withAttributesOfRules();
    if (triesFencingRequests) {
      cluster = cluster.withFencingRequests();
    }
    if (invariantsFile != null) {
      cluster =
          cluster.withInvariants(
              InvariantsFile.read(
                  invariantsFile, cluster.start().scenario().cluster().configuration()));
    }
    return cluster;
  }

  private int explore(
      ExploredCluster input, Explorer.Limits limits, @Nullable Duration downtimeLimit)
      throws IOException, InputException {
    PrintWriter err = spec.commandLine().getErr();
    ExploredCluster cluster = prepare(input);
    Exploration found =
        ExplorationProgress.follow(
            err,
            limits,
            "violation",
            listener -> Explorer.explore(cluster.planner(), cluster.start(), limits, listener));
    Path folder = Objects.requireNonNullElse(outputFolder, Path.of("violations"));
    Exploration exploration =
        new FindingFiles(folder, cluster, err).save(found.withMaxDowntime(downtimeLimit));
    print(
        switch (format) {
          case TEXT -> highlight(ExplorationReport.of(exploration));
          case JSON -> ExplorationJson.of(exploration);
          case HTML -> ExplorationPage.of(exploration);
        });
    return ExitCode.ofCheck(exploration.result() == Exploration.Result.PASSED);
  }

  private int compare(ExploredCluster former, ExploredCluster present, Explorer.Limits limits)
      throws IOException, InputException {
    PrintWriter err = spec.commandLine().getErr();
    if (rulesFolder == null
        && former.start().equals(present.start())
        && former.rules().engine().isPackaged()
        && present.rules().engine().isPackaged()) {
      Diagnostics.warning(
          err,
          "both sides have this cluster and the built-in rules\nhint: name your policy with `--rules`");
    }
    ExploredCluster baseline = prepare(former);
    ExploredCluster changed = prepare(present);
    boolean isJson = format == SimulationFormat.JSON;
    ComparisonReport report = new ComparisonReport(!listsAll && !isJson);
    Comparison found =
        new ComparedClusters(baseline.toSide(), changed.toSide()).compare(limits, report, err);
    Path folder = Objects.requireNonNullElse(outputFolder, Path.of("differences"));
    Comparison comparison =
        new DifferenceFiles(folder, baseline, changed, err).save(found, report.select(found));
    print(isJson ? ComparisonJson.of(comparison) : highlight(report.write(comparison, "`--all`")));
    return ExitCode.ofCheck(
        comparison.coverage().isComplete() && comparison.result() != Comparison.Result.WORSE);
  }

  private @Nullable Duration readMaxDowntime() {
    if (maxDowntime == null) {
      return null;
    }
    return DurationParser.parseTyped(maxDowntime)
        .orElseThrow(() ->
            new UsageException(
                "found `%s`, expected --max-downtime to be a duration such as `10min`"
                    .formatted(maxDowntime)));
  }

  private Explorer.Limits readLimits() {
    Duration time =
        DurationParser.parseTyped(timeLimit)
            .filter(limit -> !limit.isZero())
            .orElseThrow(() ->
                new UsageException(
                    "found `%s`, expected --time-limit to be a duration such as `30s`"
                        .formatted(timeLimit)));
    return new Explorer.Limits(
        checkRange("--faults", faults, MAX_FAULTS),
        checkRange("--max-sequences", maxSequences, MAX_SEQUENCES),
        time,
        checkRange("--threads", threads, MAX_THREADS));
  }

  private int checkRange(String option, int value, int maximum) {
    if (value < 1 || value > maximum) {
      throw new UsageException(
          "found `%d`, expected %s to be from 1 to %d".formatted(value, option, maximum));
    }
    return value;
  }

  private String highlight(String text) {
    return Highlighter.EXPLORATION.apply(PrintableText.of(text), spec.commandLine().getOut());
  }

  private void print(String text) {
    PrintWriter out = spec.commandLine().getOut();
    out.print(text);
    out.flush();
  }
}
