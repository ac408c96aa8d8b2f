package dev.drover.scheduler.ordering;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import dev.drover.model.task.Task;
import dev.drover.scheduler.ordering.Step.Status;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StepGraphTest {
  private final StepGraph graph = new StepGraph();

  private Step add(Task task, Status status) {
    return graph.add(
        ExecutorKind.RESOURCE, "key", null, task, 0, "a", status, task, Map.of(), null);
  }

  private static ActionDependency awaits(Step next, Step first) {
    return new ActionDependency(first.id(), next.id(), true);
  }

  @Test
  void idleStepPassesOnOnlyTheOrderOfItsPhase() {
    Step first = add(Task.STOP, Status.EXECUTED);
    Step idle = add(Task.STOP, Status.IDLE);
    Step stop = add(Task.STOP, Status.EXECUTED);
    Step start = add(Task.START, Status.EXECUTED);
    graph.order(first, idle, true);
    graph.order(List.of(idle), List.of(stop, start), true);

    assertThat(graph.resolve().toDependencies()).containsExactly(awaits(stop, first));
  }

  @Test
  void cycleLosesOneOptionalOrderOfAStop() {
    Step start = add(Task.START, Status.EXECUTED);
    Step stop = add(Task.STOP, Status.EXECUTED);
    Step later = add(Task.START, Status.EXECUTED);
    graph.order(start, stop, false);
    graph.order(stop, later, false);
    graph.order(later, start, true);

    assertThat(graph.resolve().toDependencies())
        .containsExactlyInAnyOrder(awaits(later, stop), awaits(start, later));
  }

  @Test
  void oneStepOfEachMandatoryCycleIsReported() {
    Step one = add(Task.MIGRATE_TO, Status.EXECUTED);
    Step other = add(Task.MIGRATE_TO, Status.EXECUTED);
    Step later = add(Task.MIGRATE_TO, Status.EXECUTED);
    graph.order(one, other, true);
    graph.order(List.of(other), List.of(one, later), true);

    assertThat(graph.resolve().findInCycles(List.of(later, other, one))).containsExactly(other);
  }

  @Test
  void urgentStepGoesAheadOfItsCycle() {
    Step host = add(Task.STOP, Status.EXECUTED);
    Step inside = add(Task.STOP, Status.EXECUTED);
    graph.order(inside, host, true);
    graph.order(host, inside, true);
    graph.markUrgent(host);

    assertThat(graph.resolve().toDependencies()).containsExactly(awaits(inside, host));
  }
}
