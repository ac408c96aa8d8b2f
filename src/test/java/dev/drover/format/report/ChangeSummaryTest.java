package dev.drover.format.report;

import static dev.drover.model.plan.NodeAssessmentBuilder.node;
import static dev.drover.model.plan.ResourceAssessmentBuilder.bundle;
import static dev.drover.model.plan.ResourceAssessmentBuilder.cloneOf;
import static dev.drover.model.plan.ResourceAssessmentBuilder.group;
import static dev.drover.model.plan.ResourceAssessmentBuilder.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.model.Role;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.DecisionBuilder;
import dev.drover.model.plan.PlannedChange.NodeChange;
import dev.drover.model.plan.PlannedChange.NodeChangeKind;
import dev.drover.model.plan.PlannedChange.ResourceChange;
import dev.drover.model.plan.PlannedChange.ResourceChangeKind;
import dev.drover.model.plan.ResourceAssessment.BundleAssessment;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeSummaryTest {
  private final DecisionBuilder decision = new DecisionBuilder().nodes(node("a"), node("b"));

  @Test
  void listsNodesFirstInReverseOrder() {
    decision.nodes(node("box").guestOf("vm"));
    decision.fencing(ExecutorKind.FENCE, "a", "reboot", "p failed there");
    decision.fencing(ExecutorKind.PSEUDO, "box", "off", "guest is unclean");
    decision.action(
        ExecutorKind.CLUSTER, "do_shutdown-b", null, "do_shutdown", 0, "b", true, true, null);
    decision.action(
        ExecutorKind.PSEUDO, "all_stopped", null, "all_stopped", 0, null, true, true, null);
    assertEquals(
        List.of(
            new NodeChange(NodeChangeKind.SHUT_DOWN, "b", null, null, null),
            new NodeChange(NodeChangeKind.FENCE, "box", "off", "vm", "guest is unclean"),
            new NodeChange(NodeChangeKind.FENCE, "a", "reboot", null, "p failed there")),
        ChangeSummary.of(decision.build()));
  }

  @Test
  void omitsUnneededFencing() {
    decision.action(
        ExecutorKind.FENCE, "stonith-a-on", null, "stonith", 0, "a", false, true, "left over");
    assertEquals(List.of(), ChangeSummary.of(decision.build()));
  }

  @Test
  void startsStoppedResource() {
    decision
        .resource(primitive("p"))
        .placement("p", Role.STARTED, "a")
        .neededAction("p", "start", "a", null);
    assertOnlyChange(ResourceChangeKind.START, Role.STOPPED, Role.STARTED, null, "a", false, null);
  }

  @Test
  void marksBlockedStart() {
    decision
        .resource(primitive("p"))
        .placement("p", Role.STARTED, "a")
        .blockedAction("p", "start", "a", "unrunnable q start");
    assertOnlyChange(
        ResourceChangeKind.START,
        Role.STOPPED,
        Role.STARTED,
        null,
        "a",
        true,
        "unrunnable q start");
  }

  @Test
  void stopUsesReasonOfStopAction() {
    decision
        .resource(primitive("p").activeOn("a"))
        .placement("p", Role.STOPPED, null)
        .neededAction("p", "stop", "a", "node availability");
    assertOnlyChange(
        ResourceChangeKind.STOP, Role.STARTED, Role.STOPPED, "a", null, false, "node availability");
  }

  @Test
  void stopUsesReasonOfStartActionOtherwise() {
    decision.resource(primitive("p").activeOn("a")).placement("p", Role.STOPPED, null);
    decision.blockedAction("p", "start", null, "lost ticket").neededAction("p", "stop", "a", null);
    assertOnlyChange(
        ResourceChangeKind.STOP, Role.STARTED, Role.STOPPED, "a", null, false, "lost ticket");
  }

  @Test
  void stopsResourceOnEveryActiveNode() {
    decision
        .resource(primitive("p").activeOn("a").activeOn("b"))
        .placement("p", Role.STOPPED, null);
    decision.neededAction("p", "stop", "a", "one").neededAction("p", "stop", "b", "two");
    assertEquals(
        List.of(
            new ResourceChange(
                ResourceChangeKind.STOP, "p", Role.STARTED, Role.STOPPED, "a", null, false, "one"),
            new ResourceChange(
                ResourceChangeKind.STOP, "p", Role.STARTED, Role.STOPPED, "b", null, false, "two")),
        ChangeSummary.of(decision.build()));
  }

  @Test
  void stopsResourceThatCannotStartAgain() {
    decision.resource(primitive("p").activeOn("a")).placement("p", Role.STARTED, "b");
    decision
        .neededAction("p", "stop", "a", null)
        .blockedAction("p", "start", "b", "colocation with q");
    assertOnlyChange(
        ResourceChangeKind.STOP, Role.STARTED, Role.STARTED, "a", null, false, "colocation with q");
  }

  @Test
  void movesResource() {
    decision.resource(primitive("p").activeOn("a")).placement("p", Role.STARTED, "b");
    decision
        .neededAction("p", "stop", "a", "node availability")
        .neededAction("p", "start", "b", null);
    assertOnlyChange(
        ResourceChangeKind.MOVE, Role.STARTED, Role.STARTED, "a", "b", false, "node availability");
  }

  @Test
  void migratesResource() {
    decision.resource(primitive("p").activeOn("a")).placement("p", Role.STARTED, "b");
    decision
        .neededAction("p", "stop", "a", null)
        .neededAction("p", "start", "b", null)
        .neededAction("p", "migrate_from", "b", null);
    assertOnlyChange(ResourceChangeKind.MIGRATE, Role.STARTED, Role.STARTED, "a", "b", false, null);
  }

  @Test
  void migrationNeedsNoStartAction() {
    decision.resource(primitive("p").activeOn("a")).placement("p", Role.STARTED, "b");
    decision.neededAction("p", "stop", "a", null).neededAction("p", "migrate_from", "b", null);
    assertOnlyChange(ResourceChangeKind.MIGRATE, Role.STARTED, Role.STARTED, "a", "b", false, null);
  }

  @Test
  void recoversFailedResourceOnSameOrOtherNode() {
    decision.resource(primitive("p").activeOn("a").failed()).placement("p", Role.STARTED, "a");
    decision.neededAction("p", "stop", "a", null).neededAction("p", "start", "a", null);
    assertOnlyChange(ResourceChangeKind.RECOVER, Role.STARTED, Role.STARTED, "a", "a", false, null);
    decision.placement("p", Role.STARTED, "b").neededAction("p", "start", "b", null);
    assertOnlyChange(ResourceChangeKind.RECOVER, Role.STARTED, Role.STARTED, "a", "b", false, null);
  }

  @Test
  void recoversFailedInstanceInOtherRole() {
    decision
        .resource(primitive("p").activeOn("a", Role.PROMOTED).failed())
        .placement("p", Role.UNPROMOTED, "a");
    decision.neededAction("p", "stop", "a", "failure").neededAction("p", "start", "a", "again");
    assertOnlyChange(
        ResourceChangeKind.RECOVER, Role.PROMOTED, Role.UNPROMOTED, "a", "a", false, "again");
  }

  @Test
  void restartUsesReasonOfStartAction() {
    decision.resource(primitive("p").activeOn("a")).placement("p", Role.STARTED, "a");
    decision
        .neededAction("p", "stop", "a", "x")
        .neededAction("p", "start", "a", "required q start");
    assertOnlyChange(
        ResourceChangeKind.RESTART,
        Role.STARTED,
        Role.STARTED,
        "a",
        "a",
        false,
        "required q start");
  }

  @Test
  void reloadsRunningResource() {
    decision.resource(primitive("p").activeOn("a")).placement("p", Role.STARTED, "a");
    decision
        .unneededAction("p", "start", "a")
        .neededAction("p", "reload-agent", "a", "resource definition change");
    assertOnlyChange(ResourceChangeKind.RELOAD, Role.STARTED, Role.STARTED, "a", "a", false, null);
  }

  @Test
  void omitsUnneededReload() {
    decision.resource(primitive("p").activeOn("a")).placement("p", Role.STARTED, "a");
    decision.unneededAction("p", "start", "a").unneededAction("p", "reload-agent", "a");
    assertEquals(List.of(), ChangeSummary.of(decision.build()));
  }

  @Test
  void promotesRunningInstance() {
    decision
        .resource(primitive("p").activeOn("a", Role.UNPROMOTED))
        .placement("p", Role.PROMOTED, "a");
    decision.neededAction("p", "promote", "a", null);
    assertOnlyChange(
        ResourceChangeKind.PROMOTE, Role.UNPROMOTED, Role.PROMOTED, "a", "a", false, null);
  }

  @Test
  void startedInstanceOfPromotableCloneCountsAsUnpromoted() {
    decision.resource(
        cloneOf("p-clone", primitive("p").activeOn("a", Role.STARTED).promotable()).promotable());
    decision.placement("p", Role.PROMOTED, "a").neededAction("p", "promote", "a", null);
    assertOnlyChange(
        ResourceChangeKind.PROMOTE, Role.UNPROMOTED, Role.PROMOTED, "a", "a", false, null);
  }

  @Test
  void marksBlockedDemotion() {
    decision
        .resource(primitive("p").activeOn("a", Role.PROMOTED))
        .placement("p", Role.UNPROMOTED, "a");
    decision.blockedAction("p", "demote", "a", null);
    assertOnlyChange(
        ResourceChangeKind.DEMOTE, Role.PROMOTED, Role.UNPROMOTED, "a", "a", true, null);
  }

  @Test
  void promotesPromotedInstanceAgain() {
    decision
        .resource(primitive("p").activeOn("a", Role.PROMOTED).failed())
        .placement("p", Role.PROMOTED, "a");
    decision
        .neededAction("p", "demote", "a", "failure")
        .neededAction("p", "promote", "a", "x")
        .unneededAction("p", "start", "a");
    assertOnlyChange(
        ResourceChangeKind.REPROMOTE, Role.PROMOTED, Role.PROMOTED, "a", "a", false, "failure");
  }

  @Test
  void omitsUnchangedAndUnmanagedResources() {
    decision
        .resource(primitive("p").activeOn("a"))
        .placement("p", Role.STARTED, "a")
        .unneededAction("p", "stop", "a");
    decision
        .resource(primitive("q").activeOn("a").unmanaged())
        .placement("q", Role.STOPPED, null)
        .neededAction("q", "stop", "a", null);
    decision
        .resource(primitive("r"))
        .placement("r", Role.STOPPED, null)
        .unneededAction("r", "stop", "a");
    assertEquals(List.of(), ChangeSummary.of(decision.build()));
  }

  @Test
  void ignoresRecurringActions() {
    decision.resource(primitive("p")).placement("p", Role.STARTED, "a");
    decision
        .action(ExecutorKind.RESOURCE, "p", "start", 10, "a", true, false, "wrong")
        .neededAction("p", "start", "a", "right");
    assertOnlyChange(
        ResourceChangeKind.START, Role.STOPPED, Role.STARTED, null, "a", false, "right");
  }

  @Test
  void listsMembersInOrderAndBundlesByReplica() {
    BundleAssessment parts =
        new BundleAssessment(
            "img", List.of(new BundleAssessment.Replica(0, "x", "z-ip", "y-box", "x-link", "w")));
    decision.resource(group("g", primitive("m2"), primitive("m1")));
    decision.resource(
        bundle(
            "v",
            parts,
            primitive("w"),
            primitive("x-link"),
            primitive("y-box"),
            primitive("z-ip")));
    List<String> order = List.of("m2", "m1", "z-ip", "y-box", "x-link", "w");
    order.forEach(
        id -> decision.placement(id, Role.STARTED, "a").neededAction(id, "start", "a", null));
    assertEquals(
        order,
        ChangeSummary.of(decision.build()).stream()
            .map(change -> ((ResourceChange) change).resource())
            .toList());
  }

  private void assertOnlyChange(
      ResourceChangeKind kind,
      Role role,
      Role nextRole,
      String from,
      String to,
      boolean blocked,
      String reason) {
    assertEquals(
        List.of(new ResourceChange(kind, "p", role, nextRole, from, to, blocked, reason)),
        ChangeSummary.of(decision.build()));
  }
}
