package dev.drover.daemon.simulation.days;

import dev.drover.daemon.simulation.Step;
import dev.drover.daemon.simulation.Story;
import dev.drover.daemon.simulation.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command behind {@code src/test/simulation/run days}. */
@Command(
    name = "run days",
    description = "Run ordinary events, and pairs of them, in the shipped clusters.")
public final class DaySearch implements Callable<Integer> {
  private static final int PROGRESS_INTERVAL = 500;

  private record Finding(DayPlan day, String message) {
    /** Returns the cluster and the message, without times and the names of machines. */
    String group() {
      String general = message.lines().findFirst().orElse("").replaceAll("\\d+(\\.\\d+)?", "N");
      for (String node : day.cluster().file().nodeNames()) {
        general = general.replace(node, "NODE");
      }
      return day.cluster() + general;
    }
  }

  @Parameters(
      paramLabel = "DAY",
      description = "Run only these days, such as `quick-start:crash+12+reboot-backup`.")
  List<DayPlan> namedDays = new ArrayList<>();

  @Option(
      names = "--cluster",
      split = ",",
      paramLabel = "NAME",
      description = "Run only these clusters, such as `validator-pair`.")
  List<ShippedCluster> clusters = List.of(ShippedCluster.values());

  @Option(
      names = "--except",
      split = ",",
      paramLabel = "NAME",
      description = "Leave out these clusters.")
  List<ShippedCluster> omittedClusters = List.of();

  @Option(
      names = "--event",
      split = ",",
      paramLabel = "NAME",
      description = "Run only days with one of these events, such as `switch-20s`.")
  List<OrdinaryEvent> events = List.of(OrdinaryEvent.values());

  @Option(names = "--singles", description = "Run no pairs.")
  boolean hasOnlySingles;

  @Option(
      names = "--part",
      paramLabel = "I/N",
      description = "Divide the pairs into N parts, and run only one. The first has the singles.")
  String part = "1/1";

  @Option(names = "--round", description = "Draw other gaps and delays (default: 0).")
  int round;

  @Option(names = "--threads", description = "The number of days at a time (default: 2).")
  int threads = 2;

  @Option(names = "--trace", description = "Print the log of all machines.")
  boolean isTraced;

  @Option(
      names = "--keep-traces",
      paramLabel = "DIR",
      description = "Save the log of each day that has a violation.")
  @Nullable Path traceFolder;

  @Option(names = "--help", usageHelp = true, description = "Show this help.")
  boolean showsHelp;

  @Spec CommandSpec spec;

  private final AtomicInteger finished = new AtomicInteger();

  public static void main(String... arguments) {
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    return new CommandLine(new DaySearch())
        .registerConverter(DayPlan.class, DayPlan::parse)
        .registerConverter(ShippedCluster.class, word -> Step.constant(ShippedCluster.class, word))
        .registerConverter(OrdinaryEvent.class, word -> Step.constant(OrdinaryEvent.class, word));
  }

  @Override
  public Integer call() throws Exception {
    List<DayPlan> days = namedDays.isEmpty() ? selectDays() : namedDays;
    long start = System.nanoTime();
    List<Finding> findings = new ArrayList<>();
    ExecutorService pool = Executors.newFixedThreadPool(isTraced ? 1 : threads);
    try {
      List<Future<Optional<Finding>>> results =
          days.stream().map(day -> pool.submit(() -> run(day, days.size()))).toList();
      for (Future<Optional<Finding>> result : results) {
        result.get().ifPresent(findings::add);
      }
    } finally {
      pool.shutdownNow();
    }
    Map<String, List<Finding>> groups =
        findings.stream()
            .collect(
                Collectors.groupingBy(Finding::group, LinkedHashMap::new, Collectors.toList()));
    groups.values().forEach(this::printGroup);
    print(
        "%d days, %d violations in %d groups, %.1f days per second"
            .formatted(
                days.size(),
                findings.size(),
                groups.size(),
                days.size() * 1e9 / (System.nanoTime() - start)));
    return findings.isEmpty() ? 0 : 1;
  }

  private List<DayPlan> selectDays() {
    String[] numbers = part.split("/", -1);
    if (!part.matches("[1-9]\\d{0,5}/[1-9]\\d{0,5}")
        || Integer.parseInt(numbers[0]) > Integer.parseInt(numbers[1])) {
      throw new ParameterException(
          spec.commandLine(), "found `--part " + part + "`, expected a part such as 2/8");
    }
    int index = Integer.parseInt(numbers[0]) - 1;
    int count = Integer.parseInt(numbers[1]);
    List<DayPlan> days = new ArrayList<>();
    for (ShippedCluster cluster : clusters) {
      if (index == 0) {
        days.addAll(DayPlan.singles(cluster));
      }
      if (!hasOnlySingles) {
        DayPlan.pairs(cluster, round).stream()
            .filter(day -> day.isInPart(index, count))
            .forEach(days::add);
      }
    }
    days.removeIf(day -> omittedClusters.contains(day.cluster()));
    days.removeIf(
        day -> events.stream().noneMatch(event -> event == day.first() || event == day.second()));
    return days;
  }

  private Optional<Finding> run(DayPlan day, int total) throws IOException {
    Story story = day.story(round);
    List<String> trace = new ArrayList<>(List.of("# " + day));
    Optional<String> message;
    try {
      message = story.run(trace::add).map(Violation::getMessage);
    } catch (RuntimeException e) {
      message = Optional.of("the day cannot be simulated: " + e + " at " + e.getStackTrace()[0]);
    }
    if (isTraced) {
      trace.forEach(this::print);
    }
    if (message.isPresent() && traceFolder != null) {
      trace.add("# " + message.get());
      Files.write(Files.createDirectories(traceFolder).resolve(day + ".log"), trace);
    }
    int count = finished.incrementAndGet();
    if (count % PROGRESS_INTERVAL == 0) {
      print("%d of %d days".formatted(count, total));
    }
    message.ifPresent(text -> spec.commandLine().getErr().println(day + ": " + text));
    return message.map(text -> new Finding(day, text));
  }

  /** Prints a story whose comments name the other days of its group. */
  private void printGroup(List<Finding> group) {
    group.forEach(finding -> print("# " + finding.day() + ": " + finding.message()));
    DayPlan first = group.get(0).day();
    print(
        "# src/test/simulation/run days --trace %s%s"
            .formatted(round == 0 ? "" : "--round " + round + " ", first));
    print(first.story(round).toString());
  }

  private void print(String line) {
    spec.commandLine().getOut().println(line);
  }
}
