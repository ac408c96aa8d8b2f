import java.util.function.Predicate;
import dev.drover.model.config.Configuration;
import dev.drover.cli.common.DefaultScheduler;
import dev.drover.cli.common.SimulationInput;
import dev.drover.format.cib.CibReader;
import dev.drover.format.cib.CibWriter;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.preview.TransitionPreview;
import dev.drover.simulator.reader.ScenarioReader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Settles CIBs and scenarios with the last release. For each, it writes the state as a CIB, and a
 * file with the time, the format of the configuration, and the actions that are still planned.
 *
 * <p>Usage: {@code Settle DIRECTORY FILE...}; see {@code compare-settled}.
 */
final class Settle {
  private static final Scheduler SCHEDULER = DefaultScheduler.create();
  private static final int MAX_ROUNDS = 6;

  public static void main(String[] args) throws Exception {
    for (String name : List.of(args).subList(1, args.length)) {
      Path file = Path.of(name);
      Path output = Path.of(args[0], file.getParent().getFileName() + "-" + file.getFileName());
      SimulationInput input = SimulationInput.read(file);
      if (input instanceof SimulationInput.ScenarioInput scenario) {
        saveEnd(scenario, file, output);
      } else {
        boolean isCib = ((SimulationInput.ClusterInput) input).isCib();
        save(settle(input.cluster()), ScenarioReader.DEFAULT_START_TIME, isCib, output);
      }
    }
  }

  private static void saveEnd(SimulationInput.ScenarioInput input, Path file, Path output)
      throws Exception {
    List<StepReport> steps =
        ScenarioSimulator.run(SCHEDULER::decideWithAgentCalls, input.scenario());
    StepReport last = steps.get(steps.size() - 1);
    boolean isCib =
        ScenarioReader.findClusterFile(input.text(), file)
            .filter(cluster -> cluster.toString().endsWith(".xml"))
            .isPresent();
    for (int i = 0; i < last.views().size(); i++) {
      ClusterState state = withoutStaleConstraints(last.views().get(i).state());
      save(state, last.endTime(), isCib, Path.of(output + "-" + i));
    }
  }

  /** A scenario keeps the constraints of a resource that it removes, which no CIB may. */
  private static ClusterState withoutStaleConstraints(ClusterState state) {
    Configuration old = state.configuration();
    Predicate<String> exists =
        name ->
            name == null
                || old.findResource(name).isPresent()
                || old.tags().containsKey(name)
                || old.resourcesByTemplate().containsKey(name);
    var constraints =
        new Configuration.ConstraintsByType(
            old.locations().stream().filter(each -> exists.test(each.resource())).toList(),
            old.colocations().stream()
                .filter(each -> exists.test(each.dependent()) && exists.test(each.primary()))
                .toList(),
            old.orders().stream()
                .filter(each -> exists.test(each.first()) && exists.test(each.then()))
                .toList(),
            old.tickets());
    return new ClusterState(old.withConstraints(constraints), state.status());
  }

  private static ClusterState settle(ClusterState initial) {
    Instant now = ScenarioReader.DEFAULT_START_TIME;
    ClusterState state = initial;
    for (int round = 0; round < MAX_ROUNDS; round++) {
      Decision decision = SCHEDULER.decide(state, now);
      if (decision.transition().executedActions().stream()
          .allMatch(action -> action.kind() == Action.ExecutorKind.PSEUDO)) {
        break;
      }
      state = TransitionPreview.create(state, decision, List.of(), now).stateAfter();
    }
    return state;
  }

  private static void save(ClusterState state, Instant time, boolean isCib, Path output)
      throws Exception {
    Path cib = Path.of(output + ".xml");
    try (Writer writer = Files.newBufferedWriter(cib)) {
      CibWriter.write(state, writer);
    }
    List<String> lines = new ArrayList<>(List.of(time.toString(), isCib ? "cib" : "cluster file"));
    try (var saved = Files.newInputStream(cib)) {
      Decision decision = SCHEDULER.decide(CibReader.read(saved, cib.toString(), any -> {}), time);
      for (Action action : decision.transition().executedActions()) {
        lines.add(action.key().replaceFirst(":\\d+_", "_") + " on " + action.node());
      }
    }
    Files.write(Path.of(output + ".plan"), lines);
  }
}
