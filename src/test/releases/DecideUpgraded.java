import dev.drover.format.cib.CibReader;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.config.FileDefaults;
import dev.drover.model.plan.Action;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.EarlierFailures;
import dev.drover.scheduler.Scheduler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides about the states that {@code Settle} has written, and prints the actions that are new.
 *
 * <p>Usage: {@code DecideUpgraded DIRECTORY}; see {@code compare-settled}.
 */
final class DecideUpgraded {
  private static final Scheduler SCHEDULER = DefaultScheduler.create();
  private static final Set<String> HARMLESS = Set.of("monitor", "cancel");

  public static void main(String[] args) throws Exception {
    List<Path> plans;
    try (Stream<Path> files = Files.list(Path.of(args[0]))) {
      plans = files.filter(file -> file.toString().endsWith(".plan")).sorted().toList();
    }
    int disturbed = 0;
    for (Path plan : plans) {
      List<String> added = findNewActions(plan);
      if (!added.isEmpty()) {
        disturbed++;
        System.out.println(plan.getFileName() + ": " + String.join(", ", added));
      }
    }
    System.out.printf("%d of %d settled states are disturbed%n", disturbed, plans.size());
    System.exit(disturbed == 0 && !plans.isEmpty() ? 0 : 1);
  }

  private static List<String> findNewActions(Path plan) throws Exception {
    List<String> lines = Files.readAllLines(plan);
    Instant time = Instant.parse(lines.get(0));
    ClusterState state = read(Path.of(plan.toString().replaceFirst("plan$", "xml")));
    if (!lines.get(1).equals("cib")) {
      FileDefaults defaults = EarlierFailures.beginDefaults(state.status(), time.toEpochMilli());
      state = new ClusterState(state.configuration().withFileDefaults(defaults), state.status());
    }
    return SCHEDULER.decide(state, time).transition().executedActions().stream()
        .filter(action -> action.kind() != Action.ExecutorKind.PSEUDO)
        .filter(action -> !HARMLESS.contains(action.task().text()))
        .map(action -> action.key().replaceFirst(":\\d+_", "_") + " on " + action.node())
        .filter(action -> !lines.contains(action))
        .toList();
  }

  private static ClusterState read(Path file) throws Exception {
    try (var input = Files.newInputStream(file)) {
      return CibReader.read(input, file.toString(), warning -> {});
    }
  }
}
