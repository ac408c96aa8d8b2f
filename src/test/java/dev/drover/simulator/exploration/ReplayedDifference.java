package dev.drover.simulator.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.InputException;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.simulator.Availability;
import dev.drover.simulator.OutagePeriod;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.Violation;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.reader.ScenarioReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs the scenario files of a difference without any reused decision, and looks for each of its
 * changes in what the simulator reports.
 */
final class ReplayedDifference {
  private final Difference difference;
  private final List<StepReport> before;
  private final List<StepReport> after;

  ReplayedDifference(
      Difference difference, ComparedSide baseline, ComparedSide changed, Path clusterFile)
      throws InputException {
    this.difference = difference;
    before = run(difference.before(), baseline, clusterFile);
    after = run(difference.after(), changed, clusterFile);
  }

  private static List<StepReport> run(Difference.Replay replay, ComparedSide side, Path clusterFile)
      throws InputException {
    String text =
        ScenarioWriter.forCluster(side.start().scenario(), true)
            .withClusterFile(clusterFile.toString())
            .write("replay", "a difference", replay.sequence());
    return ScenarioSimulator.run(
        DefaultScheduler.withRules(side.rules().engine())::decideWithAgentCalls,
        ScenarioReader.read(text, "replay", clusterFile.resolveSibling("")));
  }

  void assertShown() {
    for (Change change : difference.changes()) {
      assertThat(observe(change, change.after(), after))
          .as("%s: %s", difference.faults().get(0), change)
          .isNotEqualTo(observe(change, change.before(), before));
    }
  }

  /** Checks what a side is said to do, and returns what must differ from the other side. */
  private Object observe(Change change, Change.State state, List<StepReport> all) {
    List<StepReport> steps = difference.needsNoFault() ? all : all.subList(1, all.size());
    return switch (change.kind()) {
      case SAFETY ->
          steps.stream()
              .flatMap(step -> Violation.findAll(step, List.of()).stream())
              .map(Violation::key)
              .collect(Collectors.toSet());
      case SERVICE -> follow(change.subject(), state, all);
      case FENCING -> {
        boolean isFenced = performs("`fence " + change.subject() + "`", steps);
        assertThat(isFenced).isEqualTo(state.harm().level() == Harm.Level.FENCING);
        yield isFenced;
      }
      case ACTION -> {
        assertThat(performs(change.subject(), steps)).isEqualTo(state.text().equals("takes place"));
        yield performs(change.subject(), steps);
      }
      case ORDER -> {
        String first = state.text().substring(state.text().indexOf('`'));
        boolean waits = waits(first, change.subject(), steps);
        assertThat(waits).isEqualTo(state.text().startsWith("waits"));
        yield waits;
      }
    };
  }

  /** Returns where the primitives of a service have run, and how long they were down. */
  private static List<Object> follow(String service, Change.State state, List<StepReport> steps) {
    List<Object> course = new ArrayList<>();
    List<OutagePeriod> outages = new ArrayList<>();
    StepReport last = steps.get(steps.size() - 1);
    for (String primitive : ServiceNames.primitivesOf(last.configuration(), service).toList()) {
      Availability availability = new Availability(primitive, steps);
      outages.addAll(availability.endedOutages());
      course.add(availability.state());
      course.add(SimulatedMachines.rolesByMachine(steps.get(0).servicesAfter(), primitive));
      course.add(SimulatedMachines.rolesByMachine(last.servicesAfter(), primitive));
      steps.stream()
          .flatMap(step -> step.stateChanges().stream())
          .map(change -> SimulatedMachines.rolesByMachine(change.runningServices(), primitive))
          .distinct()
          .forEach(course::add);
    }
    long downtime = OutagePeriod.total(OutagePeriod.union(outages)).toMillis();
    if (state.harm().level() == Harm.Level.DOWNTIME) {
      assertThat(downtime).as(service + " " + state.text()).isEqualTo(state.harm().amount());
    }
    course.add(downtime);
    course.add(state.harm().level() == Harm.Level.UNSAFE && !last.holds());
    return course;
  }

  private static boolean performs(String name, List<StepReport> steps) {
    return steps.stream()
        .flatMap(step -> step.performedActions().stream())
        .filter(each -> each.succeeded() || each.action().kind() != Action.ExecutorKind.FENCE)
        .map(PerformedAction::action)
        .anyMatch(action -> nameOf(action).equals(name));
  }

  private static boolean waits(String first, String next, List<StepReport> steps) {
    return steps.stream()
        .flatMap(step -> step.rounds().stream())
        .filter(round -> !round.performedActions().isEmpty())
        .anyMatch(round -> hasPath(first, next, round.decision().transition()));
  }

  private static boolean hasPath(String first, String next, TransitionGraph graph) {
    Set<Integer> reached = idsOf(first, graph);
    for (int known = 0; known < reached.size(); ) {
      known = reached.size();
      for (TransitionGraph.ActionDependency edge : graph.dependencies()) {
        if (edge.isInGraph() && reached.contains(edge.before())) {
          reached.add(edge.after());
        }
      }
    }
    return idsOf(next, graph).stream().anyMatch(reached::contains);
  }

  private static Set<Integer> idsOf(String name, TransitionGraph graph) {
    return graph.executedActions().stream()
        .filter(action -> nameOf(action).equals(name))
        .map(Action::id)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static String nameOf(Action action) {
    String resource = String.valueOf(action.resource()).replaceFirst(":\\d+$", "");
    return switch (action.kind()) {
      case FENCE -> "`fence %s`".formatted(action.node());
      case RESOURCE -> "`%s %s on %s`".formatted(action.task().text(), resource, action.node());
      default -> "";
    };
  }
}
