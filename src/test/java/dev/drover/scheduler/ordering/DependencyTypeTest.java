package dev.drover.scheduler.ordering;

import static dev.drover.scheduler.resources.PrimitiveStateBuilder.activeOn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.DependencyType;
import dev.drover.model.task.Task;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.TaskDependency;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the effect of each dependency type, and the cases without an effect. */
class DependencyTypeTest {
  private final OrderingFixture cluster = new OrderingFixture("n1", "n2");
  private final ScheduledResource db = cluster.addPrimitive("db");
  private final ScheduledResource web = cluster.addPrimitive("web");

  @Test
  void orderedDoesNotRequireThen() {
    ActionDraft first = cluster.start(db, "n1", true);
    ActionDraft then = cluster.start(web, "n1", false);
    cluster.addDependency(db, "start", web, "start", DependencyType.ORDERED);
    assertEquals(Set.of(), OrderingFixture.dependencies(cluster.transitionGraph()));
    assertTrue(first.required && !then.required);
  }

  @Test
  void orderedMakesExecutedThenWait() {
    cluster.start(db, "n1", true);
    cluster.start(web, "n2", true);
    cluster.addDependency(db, "start", web, "start", DependencyType.ORDERED);
    assertEquals(
        Set.of("db_start_0 n1 -> web_start_0 n2"),
        OrderingFixture.dependencies(cluster.transitionGraph()));
  }

  @Test
  void requiredFirstRequiresThen() {
    cluster.start(db, "n1", true);
    ActionDraft then = cluster.start(web, "n1", false);
    cluster.addDependency(db, "start", web, "start", DependencyType.FIRST_REQUIRES_THEN);
    cluster.transitionGraph();
    assertTrue(then.required);
    assertEquals("required db start", then.reason);
  }

  @Test
  void optionalOrMigratableFirstDoesNotRequireThen() {
    ActionDraft first = cluster.start(db, "n1", false);
    ActionDraft then = cluster.start(web, "n1", false);
    cluster.addDependency(db, "start", web, "start", DependencyType.FIRST_REQUIRES_THEN);
    cluster.transitionGraph();
    assertFalse(then.required);
    first.required = true;
    first.migratable = true;
    cluster.transitionGraph();
    assertFalse(then.required);
    assertNull(then.reason);
  }

  @Test
  void unrunnableFirstBlocksThen() {
    ActionDraft first = cluster.start(db, "n1", true);
    ActionDraft then = cluster.start(web, "n1", true);
    then.migratable = true;
    first.runnable = false;
    cluster.addDependency(db, "start", web, "start", DependencyType.FIRST_MUST_RUN);
    assertEquals(Set.of(), OrderingFixture.executedActions(cluster.transitionGraph()));
    assertEquals("unrunnable db start", then.reason);
    assertFalse(then.migratable);
  }

  @Test
  void runnableFirstDoesNotBlockThen() {
    cluster.start(db, "n1", false);
    ActionDraft then = cluster.start(web, "n1", true);
    cluster.addDependency(db, "start", web, "start", DependencyType.FIRST_MUST_RUN);
    assertEquals(
        Set.of("web_start_0 n1"), OrderingFixture.executedActions(cluster.transitionGraph()));
    assertNull(then.reason);
  }

  @Test
  void missingFirstStartBlocksThen() {
    ActionDraft then = cluster.start(web, "n1", true);
    cluster.addDependency(db, "start", web, "start", DependencyType.FIRST_MUST_RUN);
    cluster.transitionGraph();
    assertEquals("unrunnable db start", then.reason);
  }

  @Test
  void missingFirstStopDoesNotBlockThen() {
    ActionDraft then = cluster.start(web, "n1", true);
    cluster.addDependency(db, "stop", web, "start", DependencyType.FIRST_MUST_RUN);
    assertEquals(
        Set.of("web_start_0 n1"), OrderingFixture.executedActions(cluster.transitionGraph()));
    assertNull(then.reason);
  }

  @Test
  void requiredStartRequiresIntermediateStop() {
    cluster.setActive(web, "n1");
    ActionDraft stop = cluster.stop(web, "n1", false);
    ActionDraft start = cluster.start(web, "n1", false);
    cluster.start(db, "n1", true);
    cluster.addDependency(web, "stop", web, "start", DependencyType.INTERMEDIATE_STOP);
    cluster.addDependency(db, "start", web, "start", DependencyType.FIRST_REQUIRES_THEN);
    assertEquals(
        Set.of("db_start_0 n1 -> web_start_0 n1", "web_stop_0 n1 -> web_start_0 n1"),
        OrderingFixture.dependencies(cluster.transitionGraph()));
    assertTrue(stop.required);
    assertEquals("required db start", start.reason);
    assertNull(stop.reason, "a restart needs no reason of its own");
  }

  @Test
  void unrunnableStartRequiresIntermediateStop() {
    cluster.setActive(web, "n1");
    ActionDraft stop = cluster.stop(web, "n1", false);
    cluster.start(web, "n1", false).runnable = false;
    cluster.addDependency(web, "stop", web, "start", DependencyType.INTERMEDIATE_STOP);
    assertEquals(
        Set.of("web_stop_0 n1"), OrderingFixture.executedActions(cluster.transitionGraph()));
    assertTrue(stop.required);
  }

  @Test
  void unmanagedResourceIsNotStoppedForUnrunnableStart() {
    cluster.setState(web, activeOn("n1").unmanaged());
    ActionDraft stop = cluster.stop(web, "n1", false);
    cluster.start(web, "n1", false).runnable = false;
    cluster.addDependency(web, "stop", web, "start", DependencyType.INTERMEDIATE_STOP);
    cluster.transitionGraph();
    assertFalse(stop.required);
  }

  @Test
  void blockedStopBlocksThen() {
    cluster.setState(db, activeOn("n1").unmanaged().failed().blocked());
    cluster.stop(db, "n1", false).runnable = false;
    ActionDraft then = cluster.stop(web, "n1", true);
    cluster.addDependency(db, "stop", web, "stop", DependencyType.THEN_REQUIRES_FIRST);
    cluster.transitionGraph();
    assertFalse(then.runnable);
  }

  @Test
  void stopOfPromotedResourceRequiresDemotion() {
    ActionDraft demote = cluster.actions.findOrCreate(web, Task.DEMOTE, 0, "n1", false);
    cluster.stop(web, "n1", true);
    cluster.setState(web, activeOn("n1").role(Role.PROMOTED));
    cluster.addDependency(web, "demote", web, "stop", DependencyType.PROMOTED_THEN_REQUIRES_FIRST);
    cluster.transitionGraph();
    assertTrue(demote.required);
  }

  @Test
  void stopOfUnpromotedResourceDoesNotRequireDemotion() {
    ActionDraft demote = cluster.actions.findOrCreate(web, Task.DEMOTE, 0, "n1", false);
    cluster.stop(web, "n1", true);
    cluster.setState(web, activeOn("n1").role(Role.UNPROMOTED));
    cluster.addDependency(web, "demote", web, "stop", DependencyType.PROMOTED_THEN_REQUIRES_FIRST);
    cluster.transitionGraph();
    assertFalse(demote.required);
  }

  @Test
  void mustRunUnlessDoneBlocksStartOfInactiveResource() {
    cluster.start(db, "n1", true).runnable = false;
    ActionDraft then = cluster.start(web, "n1", false);
    cluster.addDependency(db, "start", web, "start", DependencyType.FIRST_MUST_RUN_UNLESS_DONE);
    cluster.transitionGraph();
    assertFalse(then.runnable);
  }

  @Test
  void mustRunUnlessDoneIgnoresActiveResource() {
    cluster.setActive(web, "n1");
    cluster.start(db, "n1", true).runnable = false;
    ActionDraft then = cluster.start(web, "n1", false);
    cluster.addDependency(db, "start", web, "start", DependencyType.FIRST_MUST_RUN_UNLESS_DONE);
    cluster.transitionGraph();
    assertTrue(then.runnable);
    assertFalse(then.required);
  }

  @Test
  void unlessFirstBlockedOverridesOtherTypes() {
    ScheduledResource disk = cluster.addPrimitive("disk");
    cluster.start(disk, "n1", true).runnable = false;
    cluster.start(db, "n1", true);
    ActionDraft then = cluster.start(web, "n1", false);
    cluster.addDependency(
        db,
        "start",
        web,
        "start",
        DependencyType.FIRST_REQUIRES_THEN,
        DependencyType.FIRST_MUST_RUN,
        DependencyType.UNLESS_FIRST_BLOCKED);
    cluster.addDependency(disk, "start", db, "start", DependencyType.FIRST_MUST_RUN);
    cluster.transitionGraph();
    assertTrue(then.runnable && !then.required, "the order does not hold");
    then.required = true;
    assertEquals(
        Set.of("not disk_start_0 n1 -> db_start_0 n1", "not db_start_0 n1 -> web_start_0 n1"),
        OrderingFixture.dependencies(cluster.transitionGraph()));
  }

  @Test
  void unrunnableMigrateFromBlocksMigrateTo() {
    ActionDraft migrateTo = cluster.actions.findOrCreate(web, Task.MIGRATE_TO, 0, "n1", true);
    ActionDraft migrateFrom = cluster.actions.findOrCreate(web, Task.MIGRATE_FROM, 0, "n2", true);
    migrateFrom.migratable = true;
    migrateFrom.runnable = false;
    cluster.addDependency(
        web, "migrate_to", web, "migrate_from", DependencyType.UNMIGRATABLE_THEN_BLOCKS_FIRST);
    cluster.transitionGraph();
    assertFalse(migrateTo.runnable);
  }

  @Test
  void blockedMigrationTurnsPseudoStartIntoRealStart() {
    ActionDraft migrateTo = cluster.actions.findOrCreate(web, Task.MIGRATE_TO, 0, "n1", true);
    ActionDraft start = cluster.start(web, "n2", true);
    start.pseudo = true;
    start.migratable = true;
    cluster.addDependency(
        web, "migrate_to", web, "start", DependencyType.BLOCKED_FIRST_STARTS_THEN);
    cluster.transitionGraph();
    assertTrue(start.pseudo && start.migratable);
    migrateTo.runnable = false;
    cluster.transitionGraph();
    assertFalse(start.pseudo || start.migratable);
  }

  @Test
  void requiredStopCancelsReload() {
    ActionDraft reload = cluster.actions.findOrCreate(web, Task.RELOAD_AGENT, 0, "n1", true);
    cluster.stop(web, "n1", true);
    cluster.addDependency(
        web, "reload-agent", web, "stop", DependencyType.REQUIRED_THEN_CANCELS_FIRST);
    cluster.transitionGraph();
    assertFalse(reload.required);
  }

  @Test
  void anyNOfNeedsEnoughRunnableActions() {
    ActionDraft firstStart = cluster.start(db, "n1", true);
    ActionDraft secondStart = cluster.start(web, "n2", true);
    ActionDraft anyOf = cluster.actions.pseudoAction("enough");
    anyOf.runnableNeeded = 1;
    firstStart.runnable = false;
    for (ScheduledResource scheduledResource : List.of(db, web)) {
      cluster.taskDependencies.add(
          TaskDependency.of(
              scheduledResource,
              Task.START,
              anyOf,
              Set.of(DependencyType.ANY_N_OF, DependencyType.FIRST_INCLUDES_THEN)));
    }
    assertThat(OrderingFixture.dependencies(cluster.transitionGraph()))
        .contains("web_start_0 n2 -> enough");
    assertTrue(anyOf.runnable && anyOf.alwaysInGraph);
    secondStart.runnable = false;
    cluster.transitionGraph();
    assertFalse(anyOf.runnable);
  }

  @Test
  void sameNodeIgnoresActionsOnDifferentNodes() {
    cluster.start(db, "n1", true);
    cluster.start(web, "n2", true);
    cluster.addDependency(
        db, "start", web, "start", DependencyType.ORDERED, DependencyType.SAME_NODE);
    assertEquals(Set.of(), OrderingFixture.dependencies(cluster.transitionGraph()));
  }

  @Test
  void requiresOnSameNodeIgnoresActionWithoutNode() {
    cluster.start(db, "n1", true);
    ActionDraft withoutNode = cluster.actions.findOrCreate(web, Task.START, 0, null, false);
    cluster.addDependency(
        db,
        "start",
        web,
        "start",
        DependencyType.FIRST_REQUIRES_THEN_ON_SAME_NODE,
        DependencyType.SAME_NODE);
    cluster.transitionGraph();
    assertFalse(withoutNode.required);
  }

  @Test
  void unlessFirstMigratesIgnoresStopOfMigration() {
    ActionDraft stop = cluster.stop(db, "n1", true);
    stop.migratable = true;
    cluster.stop(web, "n1", true);
    cluster.addDependency(
        db, "stop", web, "stop", DependencyType.ORDERED, DependencyType.UNLESS_FIRST_MIGRATES);
    assertEquals(
        Set.of("not db_stop_0 n1 -> web_stop_0 n1"),
        OrderingFixture.dependencies(cluster.transitionGraph()));
    stop.migratable = false;
    assertEquals(
        Set.of("db_stop_0 n1 -> web_stop_0 n1"),
        OrderingFixture.dependencies(cluster.transitionGraph()));
  }

  @Test
  void startDependencyAppliesToMigration() {
    cluster.migratable.add("web");
    cluster.start(db, "n1", true);
    cluster.place(web, "n2");
    cluster.actions.findOrCreate(web, Task.MIGRATE_TO, 0, "n1", true);
    cluster.addDependency(db, "start", web, "start", DependencyType.FIRST_REQUIRES_THEN);
    assertEquals(
        Set.of("db_start_0 n1 -> web_migrate_to_0 n1"),
        OrderingFixture.dependencies(cluster.transitionGraph()));
  }

  @Test
  void requiredOnSameNodeIgnoresOptionalFirst() {
    ActionDraft stop = cluster.stop(db, "n1", true);
    cluster.start(web, "n1", true);
    cluster.addDependency(db, "stop", web, "start", DependencyType.REQUIRED_ON_SAME_NODE);
    assertEquals(
        Set.of("db_stop_0 n1 -> web_start_0 n1"),
        OrderingFixture.dependencies(cluster.transitionGraph()));
    stop.required = false;
    assertEquals(Set.of(), OrderingFixture.dependencies(cluster.transitionGraph()));
  }

  @Test
  void requiredUnrunnableFirstBlocksThen() {
    ActionDraft stop = cluster.stop(db, "n1", true);
    ActionDraft start = cluster.start(web, "n2", true);
    cluster.addDependency(db, "stop", web, "start", DependencyType.REQUIRED_FIRST_MUST_RUN);
    assertEquals(
        Set.of("db_stop_0 n1 -> web_start_0 n2"),
        OrderingFixture.dependencies(cluster.transitionGraph()));
    stop.required = false;
    stop.runnable = false;
    cluster.transitionGraph();
    assertTrue(start.runnable, "an optional stop blocks nothing");
    stop.required = true;
    cluster.transitionGraph();
    assertFalse(start.runnable);
    assertEquals("unrunnable db stop", start.reason);
  }

  @Test
  void unrunnableStartBlocksColocatedStart() {
    cluster.start(db, "n1", true).runnable = false;
    ActionDraft then = cluster.start(web, "n1", true);
    cluster.colocate(web, db);
    cluster.transitionGraph();
    assertFalse(then.runnable);
    assertEquals("colocation with db", then.reason);
  }

  @Test
  void unrunnableStartBlocksOnlyResourcesThatNeedIt() {
    cluster.start(db, "n1", true).runnable = false;
    ActionDraft then = cluster.start(web, "n1", true);
    cluster.colocate(web, db, Score.INFINITY, false);
    cluster.colocate(web, db, Score.MINUS_INFINITY, true);
    cluster.transitionGraph();
    assertTrue(then.runnable);
  }

  @Test
  void requiredUnrunnableActionIsShownInGraph() {
    cluster.start(db, "n1", true).runnable = false;
    cluster.start(web, "n1", true);
    cluster.addDependency(db, "start", web, "start", DependencyType.FIRST_MUST_RUN);
    assertEquals(
        Set.of("not db_start_0 n1 -> web_start_0 n1"),
        OrderingFixture.dependencies(cluster.transitionGraph()));
  }
}
