package dev.drover.scheduler.ordering.draft;

import static dev.drover.scheduler.resources.PrimitiveStateBuilder.activeOn;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.task.Task;
import dev.drover.scheduler.ordering.OrderingFixture;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.List;
import org.junit.jupiter.api.Test;

class ActionRegistryTest {
  private final OrderingFixture cluster = new OrderingFixture("n1", "n2");
  private final ScheduledResource web = cluster.addPrimitive("web");

  @Test
  void findOrCreateReturnsSameActionForSameKeyAndNode() {
    ActionDraft actionDraft = cluster.stop(web, "n1", false);
    assertSame(actionDraft, cluster.stop(web, "n1", true));
    assertTrue(actionDraft.required, "a later request can require it");
    assertSame(actionDraft, cluster.stop(web, "n1", false));
    assertTrue(actionDraft.required, "a later request never makes it optional");
    assertNotSame(actionDraft, cluster.stop(web, "n2", false));
    assertEquals(List.of(1, 2), cluster.actions.all().stream().map(s -> s.id).toList());
  }

  @Test
  void sortByNodeRenumbersNewActions() {
    ScheduledResource db = cluster.addPrimitive("db");
    ActionDraft existing = cluster.stop(db, "n2", false);
    ActionDraft webOn1 = cluster.stop(web, "n1", false);
    ActionDraft webOn2 = cluster.stop(web, "n2", false);
    ActionDraft dbOn1 = cluster.stop(db, "n1", false);

    cluster.actions.sortByNode(1, List.of("n1", "n2"));

    assertEquals(List.of(existing, webOn1, dbOn1, webOn2), cluster.actions.all());
    assertEquals(List.of(1, 2, 3, 4), cluster.actions.all().stream().map(s -> s.id).toList());
  }

  @Test
  void actionWithoutNodeIsAssignedToFirstRequestedNode() {
    ActionDraft actionDraft = cluster.actions.findOrCreate(web, Task.START, 0, null, true);
    assertFalse(actionDraft.runnable);
    assertSame(actionDraft, cluster.start(web, "n2", true));
    assertTrue(actionDraft.runnable);
    assertEquals("n2", actionDraft.node);
  }

  @Test
  void actionOnOfflineNodeIsUnrunnable() {
    cluster.addOfflineNode("n3");
    assertFalse(cluster.start(web, "n3", true).runnable);
  }

  @Test
  void unmanagedResourceIsOnlyMonitored() {
    cluster.setState(web, activeOn("n1").unmanaged());
    assertFalse(cluster.stop(web, "n1", true).required);
    assertTrue(cluster.actions.findOrCreate(web, Task.MONITOR, 10_000, "n1", true).required);
  }

  @Test
  void startBlockReasonDoesNotAffectStop() {
    cluster.startBlockReasons.put("web", "no quorum");
    ActionDraft start = cluster.start(web, "n1", true);
    assertFalse(start.runnable);
    assertEquals("no quorum", start.reason);
    ActionDraft stop = cluster.stop(web, "n1", true);
    assertTrue(stop.runnable);
    assertNull(stop.reason);
    cluster.requiringNothing.add("web");
    assertTrue(cluster.start(web, "n1", true).runnable);
  }

  @Test
  void fencingActionIsUniquePerNodeAndOperation() {
    ActionDraft fence = cluster.actions.fencingAction("n1", "reboot", false, null);
    assertEquals("stonith-n1-reboot", fence.key);
    assertFalse(fence.required);
    assertSame(fence, cluster.actions.fencingAction("n1", "reboot", true, "peer is lost"));
    assertTrue(fence.required);
    cluster.actions.fencingAction("n1", "reboot", true, "something else");
    assertEquals("peer is lost", fence.reason, "the first reason stays");
    assertNotSame(fence, cluster.actions.fencingAction("n1", "on", true, null));
  }

  @Test
  void addDependentIgnoresExistingTypes() {
    ActionDraft stop = cluster.stop(web, "n1", true);
    for (int i = 0; i < 40; i++) {
      ScheduledResource other = cluster.addPrimitive("r" + i);
      ActionDraft start = cluster.start(other, "n1", true);
      assertTrue(
          stop.addDependent(start, DependencyTypeBits.ORDERED | DependencyTypeBits.FIRST_MUST_RUN));
      assertFalse(stop.addDependent(start, DependencyTypeBits.ORDERED));
      assertTrue(
          stop.addDependent(start, DependencyTypeBits.FIRST_REQUIRES_THEN),
          "a new type is a new dependency");
    }
    assertEquals(80, stop.dependents().size());
  }
}
