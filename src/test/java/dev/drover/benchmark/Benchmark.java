package dev.drover.benchmark;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/**
 * Measures Drover and Pacemaker's scheduler with the same inputs, and prints the results as
 * Markdown.
 */
@Command(
    name = "src/test/benchmark/run",
    description = {
      "Measure how long Drover and Pacemaker's scheduler take to decide, and print the results as Markdown.",
      "Drover runs with the Java options of its daemon.",
      "If crm_simulate is not installed, only Drover is measured."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
final class Benchmark implements Callable<Integer> {
  /**
   * How often each scheduler decides about each input of a folder, so that small inputs take about
   * a minute.
   */
  private static final int FOLDER_REPEAT = 20;

  @Option(
      names = "--inputs",
      paramLabel = "DIR",
      description = "Also measure the inputs in this folder, such as Pacemaker's own test cases.")
  private @Nullable Path inputs;

  @Option(
      names = "--size",
      paramLabel = "PRIMITIVES-on-NODES",
      split = ",",
      converter = SizeConverter.class,
      description =
          "The sizes of the generated clusters (default: 100-on-16,1000-on-16,10000-on-16,1000-on-100,10000-on-100).")
  private List<ClusterSize> sizes = ClusterSize.ALL;

  @Option(
      names = "--situation",
      paramLabel = "NAME",
      split = ",",
      description = "The situations to measure: ${COMPLETION-CANDIDATES} (default: all).")
  private List<ClusterSituation> situations = List.of(ClusterSituation.values());

  @Option(names = "--only-inputs", description = "Measure no generated clusters.")
  private boolean onlyInputs;

  @Option(
      names = "--seed",
      description = "The seed of the generated clusters (default: ${DEFAULT-VALUE}).")
  private long seed = 1;

  @Option(
      names = "--rounds",
      paramLabel = "COUNT",
      description =
          "How many processes of each scheduler to run; the median is reported (default: ${DEFAULT-VALUE}).")
  private int rounds = 3;

  @Option(
      names = "--repeat",
      paramLabel = "COUNT",
      description =
          "How often each process decides about a generated cluster; the median is reported (default: ${DEFAULT-VALUE}).")
  private int repeat = 7;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      description =
          "How many seconds Drover decides before the measurement (default: ${DEFAULT-VALUE}).")
  private int warmUp = 20;

  @Option(
      names = "--limit",
      paramLabel = "SECONDS",
      description =
          "How many seconds a process may take for a generated cluster (default: ${DEFAULT-VALUE}).")
  private int limit = 180;

  @Option(
      names = "--heap",
      paramLabel = "MEGABYTES",
      description = "The maximum heap size of Drover (default: ${DEFAULT-VALUE}).")
  private int heap = DroverScheduler.DAEMON_HEAP_MEGABYTES;

  @Option(
      names = "--keep",
      paramLabel = "DIR",
      description =
          "A folder to keep the generated inputs in. Inputs that exist there are used again.")
  private @Nullable Path inputFolder;

  @Spec private CommandSpec spec;

  private final PrintWriter out;

  Benchmark(PrintWriter out) {
    this.out = out;
  }

  /** Runs the benchmark, and ends the process with its exit code. */
  public static void main(String[] arguments) {
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    System.exit(new CommandLine(new Benchmark(out)).execute(arguments));
  }

  /** Parses a size such as {@code 1000-on-16}. */
  static final class SizeConverter implements ITypeConverter<ClusterSize> {
    @Override
    public ClusterSize convert(String value) {
      if (!value.matches("\\d{1,6}-on-\\d{1,4}")) {
        throw new TypeConversionException("found `" + value + "`, expected such as 1000-on-16");
      }
      String[] numbers = value.split("-on-", -1);
      return new ClusterSize(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (rounds < 1 || repeat < 1 || limit < 1 || warmUp < 0) {
      throw new ParameterException(
          spec.commandLine(),
          "found --rounds "
              + rounds
              + ", --repeat "
              + repeat
              + ", --limit "
              + limit
              + " and --warm-up "
              + warmUp
              + ", expected 1 or more, and 0 or more seconds to warm up");
    }
    Optional<PacemakerScheduler> pacemaker = PacemakerScheduler.find();
    DroverScheduler drover = new DroverScheduler(Duration.ofSeconds(warmUp), heap);
    SchedulerComparison comparison =
        new SchedulerComparison(drover, pacemaker, rounds, Duration.ofSeconds(limit));
    out.println("# Time to decide: Drover and Pacemaker's scheduler\n");
    out.println(MachineDescription.describe());
    out.println();
    List<PerformanceTarget> targets = new ArrayList<>();
    if (inputs != null) {
      FolderComparison folder = comparison.compareFolder(inputs, FOLDER_REPEAT);
      out.println(
          "## " + folder.commonInputs().size() + " inputs of `" + inputs.getFileName() + "`\n");
      folder.report(comparison.pacemakerName()).forEach(out::println);
      out.println();
      targets.add(PerformanceTarget.forFolder(folder));
    }
    if (!onlyInputs) {
      targets.addAll(PerformanceTarget.forSizes(measureGenerated(comparison, drover)));
    }
    out.println("## Targets\n");
    targets.forEach(target -> out.println(target.line()));
    out.flush();
    return 0;
  }

  private List<Measurement> measureGenerated(SchedulerComparison comparison, DroverScheduler drover)
      throws IOException, InterruptedException {
    Path folder = inputFolder == null ? Files.createTempDirectory("benchmark") : inputFolder;
    GeneratedInputs generatedInputs = new GeneratedInputs(folder, drover);
    List<Measurement> measurements = new ArrayList<>();
    out.println("## Generated clusters (seed " + seed + ")\n");
    GeneratedClusterReport.tableHead(comparison.pacemakerName()).forEach(out::println);
    try {
      for (ClusterSize size : sizes) {
        for (ClusterSituation situation : ClusterSituation.values()) {
          // Each input is generated from the previous one, even if that is not measured.
          String failure = generatedInputs.prepare(size, situation, seed);
          if (!situations.contains(situation)) {
            continue;
          }
          Measurement measured =
              failure.isEmpty()
                  ? comparison.compareGenerated(
                      size, situation, generatedInputs.folder(size, situation), repeat)
                  : new Measurement(
                      size,
                      situation,
                      SchedulerTiming.failed(failure, 0),
                      SchedulerTiming.failed("no input", 0));
          measurements.add(measured);
          out.println(GeneratedClusterReport.tableRow(measured));
        }
      }
    } finally {
      if (inputFolder == null) {
        GeneratedInputs.delete(folder);
      }
    }
    out.println();
    GeneratedClusterReport.growth(measurements, comparison.pacemakerName()).forEach(out::println);
    out.println();
    return measurements;
  }
}
