package dev.drover.scheduler.ordering;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.fact.DependencyType;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.task.Task;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.TaskDependency;
import dev.drover.scheduler.resources.ScheduledResource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

/** Tests properties of whole transition graphs. */
class ActionOrdererTest {
  private static final int RESOURCES = 12;

  /**
   * Orders resources that restart, start or stay active, with random dependencies that never form a
   * cycle.
   */
  private static TransitionGraph randomTransition(long seed, long shuffleSeed) {
    Random random = new Random(seed);
    List<Integer> order = new ArrayList<>();
    List<Integer> kinds = new ArrayList<>();
    List<int[]> pairs = new ArrayList<>();
    for (int i = 0; i < RESOURCES; i++) {
      order.add(i);
      kinds.add(random.nextInt(4));
      if (i > 0) {
        pairs.add(new int[] {random.nextInt(i), i});
      }
    }
    Collections.shuffle(order, new Random(shuffleSeed));
    Collections.shuffle(pairs, new Random(shuffleSeed));
    OrderingFixture cluster = new OrderingFixture("n1", "n2");
    ScheduledResource[] resources = new ScheduledResource[RESOURCES];
    for (int i : order) {
      resources[i] = cluster.addPrimitive("r" + i);
      int kind = kinds.get(i);
      if (kind > 0) {
        cluster.setActive(resources[i], "n1");
        cluster.stop(resources[i], "n1", kind == 2);
      }
      cluster.start(resources[i], "n1", kind == 0 || kind == 2).runnable = kind != 3;
      cluster.addDependency(
          resources[i], "stop", resources[i], "start", DependencyType.INTERMEDIATE_STOP);
    }
    for (int[] pair : pairs) {
      ScheduledResource first = resources[pair[0]];
      ScheduledResource then = resources[pair[1]];
      cluster.addDependency(
          first,
          "start",
          then,
          "start",
          DependencyType.ORDERED,
          DependencyType.FIRST_REQUIRES_THEN,
          DependencyType.FIRST_MUST_RUN);
      cluster.addDependency(
          then, "stop", first, "stop", DependencyType.ORDERED, DependencyType.THEN_REQUIRES_FIRST);
    }
    return cluster.transitionGraph();
  }

  @RepeatedTest(60)
  void resultDoesNotDependOnOrderOfDependencies(RepetitionInfo repetition) {
    long seed = repetition.getCurrentRepetition();
    TransitionGraph transitionGraph = randomTransition(seed, 1);
    for (int shuffle = 2; shuffle < 6; shuffle++) {
      TransitionGraph other = randomTransition(seed, shuffle);
      assertEquals(
          OrderingFixture.executedActions(transitionGraph), OrderingFixture.executedActions(other));
      assertEquals(
          OrderingFixture.dependencies(transitionGraph), OrderingFixture.dependencies(other));
    }
  }

  @RepeatedTest(60)
  void graphHasNoCycleAndNoWaitForSkippedAction(RepetitionInfo repetition) {
    TransitionGraph transitionGraph =
        randomTransition(1_000 + repetition.getCurrentRepetition(), 1);
    Set<Integer> executed = new HashSet<>();
    int before;
    do {
      before = executed.size();
      transitionGraph.executedActions().stream()
          .filter(
              action ->
                  transitionGraph.dependencies().stream()
                      .filter(
                          actionDependency ->
                              actionDependency.isInGraph()
                                  && actionDependency.after() == action.id())
                      .allMatch(actionDependency -> executed.contains(actionDependency.before())))
          .forEach(action -> executed.add(action.id()));
    } while (executed.size() > before);
    assertEquals(transitionGraph.executedActions().size(), executed.size());
  }

  @Test
  void orderingTwiceGivesSameGraph() {
    OrderingFixture cluster = new OrderingFixture("n1");
    ScheduledResource db = cluster.addPrimitive("db");
    ScheduledResource web = cluster.addPrimitive("web");
    cluster.start(db, "n1", true);
    cluster.start(web, "n1", false);
    cluster.addDependency(db, "start", web, "start", DependencyType.FIRST_REQUIRES_THEN);
    assertEquals(cluster.transitionGraph(), cluster.transitionGraph());
  }

  @Test
  void unrunnableStartBlocksLongChainOfDependents() {
    int length = 10_000;
    OrderingFixture cluster = new OrderingFixture("n1");
    ScheduledResource previous = null;
    List<ActionDraft> starts = new ArrayList<>();
    for (int i = 0; i < length; i++) {
      ScheduledResource scheduledResource = cluster.addPrimitive("r" + i);
      cluster.setActive(scheduledResource, "n1");
      cluster.stop(scheduledResource, "n1", false);
      starts.add(cluster.start(scheduledResource, "n1", false));
      cluster.addDependency(
          scheduledResource, "stop", scheduledResource, "start", DependencyType.INTERMEDIATE_STOP);
      if (previous != null) {
        cluster.addDependency(
            previous,
            "start",
            scheduledResource,
            "start",
            DependencyType.FIRST_REQUIRES_THEN,
            DependencyType.FIRST_MUST_RUN);
        cluster.addDependency(
            scheduledResource, "stop", previous, "stop", DependencyType.THEN_REQUIRES_FIRST);
        cluster.colocate(scheduledResource, previous);
      }
      previous = scheduledResource;
    }
    starts.get(0).runnable = false;
    TransitionGraph transitionGraph =
        assertTimeout(Duration.ofSeconds(20), cluster::transitionGraph);
    assertTrue(starts.stream().noneMatch(start -> start.runnable));
    assertEquals(
        length,
        transitionGraph.executedActions().size(),
        "every resource that cannot start again is stopped");
  }

  @Test
  void manyDependenciesOnOneActionAreOrderedQuickly() {
    int count = 10_000;
    OrderingFixture cluster = new OrderingFixture("n1", "n2");
    ActionDraft commonAction = cluster.actions.pseudoAction("all");
    for (int i = 0; i < count; i++) {
      ScheduledResource scheduledResource = cluster.addPrimitive("r" + i);
      cluster.setActive(scheduledResource, "n1");
      cluster.stop(scheduledResource, "n1", false);
      cluster.start(scheduledResource, "n2", true);
      cluster.actions.findOrCreate(scheduledResource, Task.MONITOR, 10_000, "n2", true);
      cluster.actions.findOrCreate(scheduledResource, Task.MONITOR, 0, "n1", true);
      cluster.addDependency(
          scheduledResource, "stop", scheduledResource, "start", DependencyType.INTERMEDIATE_STOP);
      cluster.addDependency(
          scheduledResource,
          "start",
          scheduledResource,
          scheduledResource.id() + "_monitor_10000",
          DependencyType.ORDERED,
          DependencyType.FIRST_MUST_RUN);
      cluster.addDependency(
          scheduledResource,
          "monitor",
          scheduledResource,
          "start",
          DependencyType.ORDERED,
          DependencyType.FIRST_MUST_RUN);
      cluster.taskDependencies.add(
          TaskDependency.of(
              scheduledResource,
              Task.STOP,
              commonAction,
              Set.of(DependencyType.ORDERED, DependencyType.FIRST_REQUIRES_THEN)));
      cluster.taskDependencies.add(
          TaskDependency.of(
              commonAction,
              scheduledResource,
              Task.START,
              Set.of(DependencyType.ORDERED, DependencyType.FIRST_MUST_RUN)));
    }
    TransitionGraph transitionGraph =
        assertTimeout(Duration.ofSeconds(20), cluster::transitionGraph);
    assertEquals(4 * count + 1, transitionGraph.executedActions().size());
  }
}
