import dev.drover.cli.common.DefaultScheduler;
import dev.drover.format.cib.CibReader;
import dev.drover.format.cib.CibWriter;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.preview.TransitionPreview;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * Simulates up to ROUNDS transitions of each CIB with the build on the class path. Writes the
 * resulting CIB, and the disruptive actions that the build still plans for it.
 *
 * <p>Usage: {@code Settle DIRECTORY ROUNDS CIB...}; see {@code compare-settled}.
 */
final class Settle {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final Set<String> DISRUPTIVE = Set.of("stop", "demote", "migrate_to");

  public static void main(String[] args) throws Exception {
    Scheduler scheduler = DefaultScheduler.create();
    int rounds = Integer.parseInt(args[1]);
    for (String name : List.of(args).subList(2, args.length)) {
      Path file = Path.of(name);
      Path output =
          Path.of(
              args[0],
              (rounds > 0 ? file.getParent().getFileName() + "-" : "") + file.getFileName());
      if (rounds > 0) {
        ClusterState state = settle(scheduler, read(file), rounds);
        try (Writer writer = Files.newBufferedWriter(output)) {
          CibWriter.write(state, writer);
        }
        file = output;
      }
      Files.write(
          Path.of(output + ".actions"),
          scheduler.decide(read(file), NOW).transition().executedActions().stream()
              .filter(Settle::isDisruptive)
              .map(action -> action.key().replaceFirst(":\\d+_", "_") + " on " + action.node())
              .toList());
    }
  }

  private static ClusterState settle(Scheduler scheduler, ClusterState state, int rounds) {
    for (int round = 0; round < rounds; round++) {
      Decision decision = scheduler.decide(state, NOW);
      if (decision.transition().executedActions().stream()
          .allMatch(action -> action.kind() == Action.ExecutorKind.PSEUDO)) {
        break;
      }
      state = TransitionPreview.create(state, decision, List.of(), NOW).stateAfter();
    }
    return state;
  }

  private static boolean isDisruptive(Action action) {
    return action.kind() == Action.ExecutorKind.FENCE
        || (action.kind() == Action.ExecutorKind.RESOURCE
            && DISRUPTIVE.contains(action.task().text()));
  }

  private static ClusterState read(Path file) throws Exception {
    try (var input = Files.newInputStream(file)) {
      return CibReader.read(input, file.toString(), warning -> {});
    }
  }
}
