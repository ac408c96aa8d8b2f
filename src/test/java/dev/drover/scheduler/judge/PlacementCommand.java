package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.Finding.Kind;
import dev.drover.scheduler.judge.Trial.Variant;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command behind {@code src/test/placement/run}. */
@Command(name = "run", description = "Judge the placement of generated clusters.")
public final class PlacementCommand implements Callable<Integer> {
  private static final String CHECKOUT = "--checkout";

  @Option(names = "--from", description = "The first seed (default: 1).")
  long firstSeed = 1;

  @Option(names = "--scenarios", description = "The number of seeds (default: 300).")
  int scenarioCount = 300;

  @Option(
      names = "--threads",
      description = "The number of seeds at a time (default: one for each core).")
  int threads = Runtime.getRuntime().availableProcessors();

  @Option(
      names = "--plain-only",
      description = "Do not repeat each scenario with a shuffled file, or with interruptions.")
  boolean isPlainOnly;

  @Option(names = "--max-seeds", description = "List so many seeds of each kind (default: 30).")
  int maxSeeds = 30;

  @Option(
      names = "--print",
      paramLabel = "SEED",
      split = ",",
      description = "Print a scenario file, with the results and better placements in comments.")
  List<Long> printedSeeds = new ArrayList<>();

  @Option(
      names = "--variant",
      description = "What to print: `plain` (default), `shuffled` or `interrupted`.")
  Variant printedVariant = Variant.PLAIN;

  @Option(names = "--pacemaker", description = "Judge the installed `crm_simulate` instead.")
  boolean judgesPacemaker;

  @Option(
      names = CHECKOUT,
      paramLabel = "DIR",
      description = "Judge another checkout of Drover instead, after `mvn package` there.")
  @Nullable Path checkout;

  @Option(names = "--help", usageHelp = true, description = "Show this help.")
  boolean showsHelp;

  @Spec CommandSpec spec;

  public static void main(String... arguments) {
    System.exit(
        new CommandLine(new PlacementCommand())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    if (threads < 1 || scenarioCount < 1 || maxSeeds < 0) {
      throw invalid(
          "`--threads` and `--scenarios` must be at least 1, and `--max-seeds` at least 0");
    }
    if (judgesPacemaker && (checkout != null || printedVariant == Variant.INTERRUPTED)) {
      throw invalid("`--pacemaker` excludes `--checkout` and `--variant interrupted`");
    }
    if (checkout != null) {
      return runWithClassesOf(checkout.toAbsolutePath());
    }
    Function<Cluster, SimulatedCluster> simulator =
        judgesPacemaker
            ? PacemakerCluster::new
            : DroverCluster.withRules(Path.of(System.getProperty("drover.home", ""), "rules"));
    if (printedSeeds.isEmpty()) {
      return count(simulator);
    }
    List<String> files = new ArrayList<>();
    for (long seed : printedSeeds) {
      files.add(new Trial(seed, simulator).run(printedVariant).toScenarioFile("seed-" + seed));
    }
    System.out.print(String.join("---\n", files));
    return 0;
  }

  private int count(Function<Cluster, SimulatedCluster> simulator) throws Exception {
    Set<Variant> variants = EnumSet.allOf(Variant.class);
    Set<Kind> kinds = EnumSet.allOf(Kind.class);
    if (isPlainOnly) {
      variants.remove(Variant.SHUFFLED);
      kinds.remove(Kind.FILE_ORDER_MATTERS);
    }
    if (isPlainOnly || judgesPacemaker) {
      variants.remove(Variant.INTERRUPTED);
      kinds.remove(Kind.INTERRUPTION_MATTERS);
    }
    if (judgesPacemaker) {
      kinds.remove(Kind.SECOND_DECISION_ACTS);
    }
    Tally tally = new Tally();
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      List<Future<?>> trials = new ArrayList<>();
      LongStream.range(firstSeed, firstSeed + scenarioCount)
          .forEach(seed -> trials.add(pool.submit(() -> tally.run(seed, simulator, variants))));
      for (Future<?> trial : trials) {
        trial.get();
      }
    } finally {
      pool.shutdownNow();
    }
    System.out.print(tally.report(kinds, maxSeeds));
    return tally.hasFindings() ? 1 : 0;
  }

  /** Runs this command in a process that has the classes and rules of another checkout. */
  private int runWithClassesOf(Path home) throws Exception {
    Path classes = home.resolve("target/classes");
    Path libraries = home.resolve("target/lib");
    if (!Files.isDirectory(classes) || !Files.isDirectory(libraries)) {
      throw invalid(
          "`%s` lacks target/classes or target/lib%nhint: run `mvn package` there".formatted(home));
    }
    Path judge = Path.of(getClass().getProtectionDomain().getCodeSource().getLocation().toURI());
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.add("-Ddrover.home=" + home);
    command.add("-cp");
    command.add(classes + ":" + libraries.resolve("*") + ":" + judge);
    command.add(getClass().getName());
    Iterator<String> arguments = spec.commandLine().getParseResult().expandedArgs().iterator();
    while (arguments.hasNext()) {
      String argument = arguments.next();
      if (argument.equals(CHECKOUT)) {
        arguments.next();
      } else if (!argument.startsWith(CHECKOUT + "=")) {
        command.add(argument);
      }
    }
    return new ProcessBuilder(command).inheritIO().start().waitFor();
  }

  private ParameterException invalid(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
