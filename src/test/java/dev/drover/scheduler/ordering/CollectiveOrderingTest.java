package dev.drover.scheduler.ordering;

import static dev.drover.model.fact.CloneOptionsBuilder.instances;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.fact.BundleReplica;
import dev.drover.model.fact.CloneOptionsBuilder;
import dev.drover.model.fact.DependencyType;
import dev.drover.model.task.Task;
import dev.drover.scheduler.ordering.ActionOrderer.OrderedActions;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.TaskDependency;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the pseudo actions of groups, clones and bundles, and how flags reach their members. */
class CollectiveOrderingTest {
  private final OrderingFixture cluster = new OrderingFixture("n1", "n2");

  private ScheduledResource[] cloneWithTwoInstances(String id, CloneOptionsBuilder options) {
    ScheduledResource instances = cluster.addClone(id, options, null);
    return new ScheduledResource[] {
      instances,
      cluster.addPrimitive(id + "0:0", instances),
      cluster.addPrimitive(id + "0:1", instances)
    };
  }

  private void addCollective(ScheduledResource root) {
    new CollectiveActions(cluster.actions, cluster.orderingInput).create(root);
    if (root.isGroup()) {
      cluster.taskDependencies.addAll(GroupDependencies.of(cluster.orderingInput, root, true));
    } else {
      cluster.taskDependencies.addAll(CloneDependencies.of(root));
    }
  }

  @Test
  void groupMembersStartInOrder() {
    ScheduledResource group = cluster.addGroup("g", null);
    ScheduledResource fs = cluster.addPrimitive("fs", group);
    ScheduledResource ip = cluster.addPrimitive("ip", group);
    cluster.start(fs, "n1", true);
    cluster.start(ip, "n1", true);
    addCollective(group);
    assertEquals(
        Set.of(
            "g_start_0 -> fs_start_0 n1",
            "g_start_0 -> ip_start_0 n1",
            "g_start_0 -> g_running_0",
            "fs_start_0 n1 -> ip_start_0 n1",
            "fs_start_0 n1 -> g_running_0",
            "ip_start_0 n1 -> g_running_0"),
        OrderingFixture.dependencies(cluster.transitionGraph()));
  }

  @Test
  void restartOfMemberRestartsLaterMembers() {
    ScheduledResource group = cluster.addGroup("g", null);
    ScheduledResource fs = cluster.addPrimitive("fs", group);
    ScheduledResource ip = cluster.addPrimitive("ip", group);
    for (ScheduledResource scheduledResource : group.members()) {
      cluster.setActive(scheduledResource, "n1");
      cluster.stop(scheduledResource, "n1", false);
      cluster.start(scheduledResource, "n1", false);
      cluster.addDependency(
          scheduledResource, "stop", scheduledResource, "start", DependencyType.INTERMEDIATE_STOP);
    }
    cluster.actions.findOrCreate(fs, Task.START, 0, "n1", true);
    addCollective(group);
    assertEquals(
        Set.of(
            "fs_start_0 n1",
            "fs_stop_0 n1",
            "g_running_0",
            "g_start_0",
            "g_stop_0",
            "g_stopped_0",
            "ip_start_0 n1",
            "ip_stop_0 n1"),
        OrderingFixture.executedActions(cluster.transitionGraph()));
    assertEquals("required fs start", cluster.actions.find(ip, Task.START, null).reason);
  }

  @Test
  void dependentOfGroupWaitsForAllMembers() {
    ScheduledResource group = cluster.addGroup("g", null);
    cluster.start(cluster.addPrimitive("fs", group), "n1", true);
    ScheduledResource web = cluster.addPrimitive("web");
    cluster.start(web, "n1", true);
    addCollective(group);
    cluster.addDependency(
        group,
        "start",
        web,
        "start",
        DependencyType.FIRST_REQUIRES_THEN,
        DependencyType.FIRST_MUST_RUN);
    Set<String> edges = OrderingFixture.dependencies(cluster.transitionGraph());
    assertThat(edges).contains("g_running_0 -> web_start_0 n1");
    assertThat(edges).doesNotContain("g_start_0 -> web_start_0 n1");
  }

  @Test
  void dependentOfCloneRestartsWhenInstanceStarts() {
    assertEquals("required lock running", startOfCloneDependent(true).reason);
  }

  @Test
  void dependentOfCloneKeepsRunningIfInstanceCannotStart() {
    ActionDraft dependentStart = startOfCloneDependent(false);
    assertFalse(dependentStart.required);
    assertTrue(dependentStart.runnable);
  }

  /**
   * Returns the start of a resource that depends on a clone with one active and one starting
   * instance.
   */
  private ActionDraft startOfCloneDependent(boolean instanceCanStart) {
    ScheduledResource[] lock = cloneWithTwoInstances("lock", instances(9));
    cluster.setActive(lock[1], "n1");
    cluster.start(lock[1], "n1", false);
    ScheduledResource disk = cluster.addPrimitive("disk");
    cluster.start(disk, "n2", true).runnable = instanceCanStart;
    cluster.start(lock[2], "n2", true);
    ScheduledResource web = cluster.addPrimitive("web");
    cluster.setActive(web, "n2");
    ActionDraft dependentStart = cluster.start(web, "n2", false);
    addCollective(lock[0]);
    cluster.addDependency(disk, "start", lock[2], "start", DependencyType.FIRST_MUST_RUN);
    cluster.addDependency(
        lock[0],
        "start",
        web,
        "start",
        DependencyType.FIRST_REQUIRES_THEN,
        DependencyType.FIRST_MUST_RUN);
    cluster.orderActions();
    return dependentStart;
  }

  @Test
  void interleavedInstanceWaitsForInstanceOnSameNode() {
    ScheduledResource[] lock = cloneWithTwoInstances("lock", instances(9).interleaved());
    ScheduledResource[] disk = cloneWithTwoInstances("disk", instances(9).interleaved());
    cluster.start(lock[1], "n1", true);
    cluster.start(lock[2], "n2", true);
    cluster.start(disk[1], "n2", true);
    cluster.start(disk[2], "n1", true);
    addCollective(lock[0]);
    addCollective(disk[0]);
    cluster.addDependency(
        lock[0],
        "start",
        disk[0],
        "start",
        DependencyType.FIRST_REQUIRES_THEN,
        DependencyType.FIRST_MUST_RUN);
    Set<String> edges = OrderingFixture.dependencies(cluster.transitionGraph());
    assertTrue(edges.contains("lock0:0_start_0 n1 -> disk0:1_start_0 n1"), edges::toString);
    assertTrue(edges.contains("lock0:1_start_0 n2 -> disk0:0_start_0 n2"), edges::toString);
    assertFalse(edges.contains("lock0:0_start_0 n1 -> disk0:0_start_0 n2"), edges::toString);
  }

  @Test
  void interleavedInstanceWithoutPartnerLosesPlacement() {
    ScheduledResource[] lock = cloneWithTwoInstances("lock", instances(9).interleaved());
    ScheduledResource[] disk = cloneWithTwoInstances("disk", instances(9).interleaved());
    cluster.start(lock[1], "n1", true);
    cluster.start(disk[1], "n1", true);
    ActionDraft startWithoutPartner = cluster.start(disk[2], "n2", true);
    addCollective(lock[0]);
    addCollective(disk[0]);
    cluster.addDependency(
        lock[0],
        "start",
        disk[0],
        "start",
        DependencyType.FIRST_REQUIRES_THEN,
        DependencyType.FIRST_MUST_RUN);
    OrderedActions ordered = cluster.orderActions();
    assertFalse(startWithoutPartner.runnable);
    assertNull(ordered.placements().get("disk0:1").node());
    assertThat(OrderingFixture.executedActions(ordered.transitionGraph()))
        .contains("disk0:0_start_0 n1");
  }

  @Test
  void nonInterleavedInstanceWaitsForWholeClone() {
    ScheduledResource[] lock = cloneWithTwoInstances("lock", instances(9));
    ScheduledResource[] disk = cloneWithTwoInstances("disk", instances(9));
    cluster.start(lock[1], "n1", true);
    cluster.start(lock[2], "n2", true);
    cluster.start(disk[1], "n1", true);
    addCollective(lock[0]);
    addCollective(disk[0]);
    cluster.addDependency(
        lock[0],
        "start",
        disk[0],
        "start",
        DependencyType.FIRST_REQUIRES_THEN,
        DependencyType.FIRST_MUST_RUN);
    Set<String> edges = OrderingFixture.dependencies(cluster.transitionGraph());
    assertTrue(edges.contains("lock_running_0 -> disk_start_0"), edges::toString);
    assertFalse(edges.contains("lock0:0_start_0 n1 -> disk0:0_start_0 n1"), edges::toString);
  }

  @Test
  void instancesAreNotifiedBeforeAndAfterStart() {
    ScheduledResource[] store = cloneWithTwoInstances("store", instances(9).notifying());
    cluster.setActive(store[1], "n1");
    cluster.place(store[1], "n1");
    cluster.start(store[2], "n2", true);
    addCollective(store[0]);
    OrderedActions ordered = cluster.orderActions();
    assertEquals(
        Set.of(
            "store0:0_post_notify_start_0 n1",
            "store0:0_pre_notify_start_0 n1",
            "store0:1_post_notify_start_0 n2",
            "store0:1_start_0 n2",
            "store_confirmed-post_notify_running_0",
            "store_confirmed-pre_notify_start_0",
            "store_post_notify_running_0",
            "store_pre_notify_start_0",
            "store_running_0",
            "store_start_0"),
        OrderingFixture.executedActions(ordered.transitionGraph()));
    ActionDraft notification = cluster.actions.find(store[1], Task.NOTIFY, "n1");
    assertEquals("store0:1", notification.parameters().get("notify_start_resource"));
    assertEquals("n1", notification.parameters().get("notify_active_uname"));
    assertEquals(" ", notification.parameters().get("notify_stop_resource"));
  }

  /**
   * Creates a clone whose first instance restarts on n1 and whose second instance only stops on n2.
   */
  private ScheduledResource[] stoppingClone(String id) {
    ScheduledResource[] instances =
        cloneWithTwoInstances(id, instances(9).interleaved().notifying());
    cluster.setActive(instances[1], "n1");
    cluster.setActive(instances[2], "n2");
    cluster.stop(instances[1], "n1", false);
    cluster.stop(instances[2], "n2", true);
    cluster.start(instances[1], "n1", false);
    return instances;
  }

  @Test
  void interleavedStopWaitsForInstanceOnCurrentNode() {
    ScheduledResource[] web = stoppingClone("web");
    ScheduledResource[] disk = stoppingClone("disk");
    addCollective(web[0]);
    addCollective(disk[0]);
    cluster.addDependency(
        web[0],
        "stop",
        disk[0],
        "stop",
        DependencyType.ORDERED,
        DependencyType.THEN_REQUIRES_FIRST);
    Set<String> edges = OrderingFixture.dependencies(cluster.transitionGraph());
    assertTrue(edges.contains("web0:1_stop_0 n2 -> disk0:1_stop_0 n2"), edges::toString);
    assertFalse(edges.contains("web0:0_stop_0 n1 -> disk0:1_stop_0 n2"), edges::toString);
  }

  @Test
  void instanceStoppedByDependencyIsNotifiedOfFencing() {
    ScheduledResource[] web = stoppingClone("web");
    ScheduledResource log = cluster.addPrimitive("log");
    cluster.setActive(log, "n1");
    cluster.stop(log, "n1", true);
    cluster.addDependency(log, "stop", web[1], "stop", DependencyType.FIRST_REQUIRES_THEN);
    addCollective(web[0]);
    ActionDraft fencing = cluster.actions.pseudoAction("fencing");
    fencing.required = true;
    new CollectiveActions(cluster.actions, cluster.orderingInput).notifyOfFencing(web[2], fencing);
    Set<String> executed = OrderingFixture.executedActions(cluster.transitionGraph());
    assertTrue(executed.contains("web0:0_stop_0 n1"), executed::toString);
    assertTrue(executed.contains("web0:0_post_notify_stop_0 n1"), executed::toString);
  }

  @Test
  void probeRunsBeforeStartAndDependentRestart() {
    ScheduledResource web = cluster.addPrimitive("web");
    ScheduledResource log = cluster.addPrimitive("log");
    ActionDraft probe = cluster.actions.findOrCreate(web, Task.MONITOR, 0, "n2", true);
    cluster.start(log, "n1", true);
    cluster.taskDependencies.add(
        TaskDependency.of(
            probe, web, Task.START, Set.of(DependencyType.ORDERED, DependencyType.FIRST_MUST_RUN)));
    cluster.start(web, "n1", true);
    cluster.setActive(log, "n1");
    cluster.stop(log, "n1", true);
    cluster.addDependency(log, "stop", log, "start", DependencyType.INTERMEDIATE_STOP);
    cluster.addDependency(
        web,
        "start",
        log,
        "start",
        DependencyType.FIRST_REQUIRES_THEN,
        DependencyType.FIRST_MUST_RUN);
    Set<String> edges = OrderingFixture.dependencies(cluster.transitionGraph());
    assertTrue(edges.contains("web_monitor_0 n2 -> web_start_0 n1"), edges::toString);
    assertTrue(edges.contains("web_monitor_0 n2 -> log_stop_0 n1"), edges::toString);
  }

  @Test
  void dependentOfBundleWaitsForServiceInContainer() {
    cluster.addNode("box-0");
    ScheduledResource bundle = cluster.addBundle("box");
    ScheduledResource container = cluster.addPrimitive("box-docker-0", bundle);
    ScheduledResource innerClone = cluster.addClone("box-clone", instances(9), bundle);
    ScheduledResource service = cluster.addPrimitive("web:0", innerClone);
    cluster.bundles.put(
        "box", List.of(new BundleReplica("box", "box-docker-0", "", "box-0", "web:0")));
    ScheduledResource[] disk = cloneWithTwoInstances("disk", instances(9).interleaved());
    cluster.start(container, "n1", true);
    cluster.start(service, "box-0", true);
    cluster.start(disk[1], "n1", true);
    CollectiveActions collectiveActions =
        new CollectiveActions(cluster.actions, cluster.orderingInput);
    collectiveActions.createContainerActions(bundle);
    collectiveActions.create(innerClone);
    collectiveActions.createServiceActions(bundle);
    addCollective(disk[0]);
    cluster.addDependency(
        bundle,
        "start",
        disk[0],
        "start",
        DependencyType.FIRST_REQUIRES_THEN,
        DependencyType.FIRST_MUST_RUN);
    Set<String> edges = OrderingFixture.dependencies(cluster.transitionGraph());
    assertTrue(edges.contains("web:0_start_0 box-0 -> disk0:0_start_0 n1"), edges::toString);
    assertTrue(cluster.actions.find(bundle, Task.START, null).required);
    assertTrue(cluster.actions.find(innerClone, Task.START, null).required);
  }

  @Test
  void demotionOfServiceDoesNotRequireDemotionOfBundle() {
    cluster.addNode("box-0");
    ScheduledResource bundle = cluster.addBundle("box");
    ScheduledResource innerClone = cluster.addClone("box-clone", instances(9), bundle);
    ScheduledResource service = cluster.addPrimitive("db:0", innerClone);
    cluster.bundles.put(
        "box", List.of(new BundleReplica("box", "box-docker-0", "", "box-0", "db:0")));
    cluster.actions.findOrCreate(service, Task.DEMOTE, 0, "box-0", true);
    ActionDraft demotionOfClone =
        cluster.actions.pseudoAction(innerClone, Task.DEMOTE, false, true);
    ActionDraft demotionOfBundle = cluster.actions.pseudoAction(bundle, Task.DEMOTE, false, true);
    cluster.orderActions();
    assertTrue(demotionOfClone.required);
    assertFalse(demotionOfBundle.required);
  }
}
