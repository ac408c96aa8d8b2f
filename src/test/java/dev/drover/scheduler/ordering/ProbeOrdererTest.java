package dev.drover.scheduler.ordering;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.fact.DependencyType;
import dev.drover.model.task.Task;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.DependencyTypeBits;
import dev.drover.scheduler.resources.ScheduledResource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which actions wait for a probe. */
class ProbeOrdererTest {
  private OrderingFixture cluster;
  private ScheduledResource web;
  private ScheduledResource db;
  private ActionDraft probe;

  @BeforeEach
  void createProbedResource() {
    cluster = new OrderingFixture("n1", "n2");
    web = cluster.addPrimitive("web");
    db = cluster.addPrimitive("db");
    cluster.setActive(db, "n2");
    probe = cluster.actions.findOrCreate(web, Task.MONITOR, 0, "n1", true);
  }

  private boolean waitsForProbe(ActionDraft actionDraft) {
    cluster.transitionGraph();
    return actionDraft.dependencies().stream()
        .anyMatch(dependencyDraft -> dependencyDraft.first == probe);
  }

  @Test
  void stopDependentWaitsForProbe() {
    ActionDraft stop = cluster.stop(db, "n2", true);
    cluster.addDependency(web, "stop", db, "stop", DependencyType.ORDERED);
    assertTrue(waitsForProbe(stop));
  }

  @Test
  void optionalActionDoesNotWaitForProbe() {
    ActionDraft stop = cluster.stop(db, "n2", false);
    cluster.addDependency(web, "stop", db, "stop", DependencyType.ORDERED);
    assertFalse(waitsForProbe(stop));
  }

  @Test
  void actionRequiredByPropagationWaitsForProbe() {
    ActionDraft stop = cluster.stop(db, "n2", false);
    cluster.addDependency(web, "stop", db, "stop", DependencyType.ORDERED);
    ScheduledResource disk = cluster.addPrimitive("disk");
    cluster.setActive(disk, "n2");
    cluster.stop(disk, "n2", true);
    cluster.addDependency(
        disk, "stop", db, "stop", DependencyType.ORDERED, DependencyType.FIRST_REQUIRES_THEN);
    assertTrue(waitsForProbe(stop));
  }

  @Test
  void dependencyNotForProbesIsIgnored() {
    ActionDraft stop = cluster.stop(db, "n2", true);
    cluster.addDependency(
        web, "stop", db, "stop", DependencyType.ORDERED, DependencyType.NOT_FOR_PROBES);
    assertFalse(waitsForProbe(stop));
  }

  @Test
  void sameNodeDependencyWaitsForProbeOnThatNodeOnly() {
    ActionDraft stop = cluster.stop(db, "n2", true);
    ActionDraft probeOnSameNode = cluster.actions.findOrCreate(web, Task.MONITOR, 0, "n2", true);
    cluster.addDependency(
        web, "stop", db, "stop", DependencyType.ORDERED, DependencyType.SAME_NODE);
    assertTrue(waitsForProbe(stop));
    int types =
        stop.dependencies().stream()
            .filter(dependencyDraft -> dependencyDraft.first == probe)
            .findFirst()
            .orElseThrow()
            .types;
    assertEquals(DependencyTypeBits.NONE, types);
    assertTrue(
        stop.dependencies().stream()
            .anyMatch(
                dependencyDraft ->
                    dependencyDraft.first == probeOnSameNode
                        && dependencyDraft.types != DependencyTypeBits.NONE));
  }
}
