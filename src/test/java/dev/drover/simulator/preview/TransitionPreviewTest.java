package dev.drover.simulator.preview;

import static dev.drover.model.plan.NodeAssessmentBuilder.node;
import static dev.drover.model.plan.ResourceAssessmentBuilder.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.controller.transition.Transition;
import dev.drover.model.plan.Action.ExecutedAction;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.DecisionBuilder;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.simulator.TestClusters;
import dev.drover.simulator.preview.StatusInjections.InjectedResult;
import dev.drover.simulator.preview.StatusInjections.UnknownNameException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TransitionPreviewTest {
  private static final Set<TaskName> FATAL_TASKS = Set.of(Task.START, Task.STOP);

  private static final Instant NOW = Instant.ofEpochSecond(1_000);

  private final ClusterState state =
      TestClusters.of(List.of("dock", "quay"), TestClusters.primitive("shop"));

  private static DecisionBuilder decision() {
    return new DecisionBuilder().nodes(node("dock"), node("quay")).resource(primitive("shop"));
  }

  private TransitionPreview.Result runPreview(DecisionBuilder builder, String... failures) {
    List<InjectedResult> results =
        List.of(failures).stream().map(text -> InjectedResult.parse(text).orElseThrow()).toList();
    return TransitionPreview.create(state, builder.build(), results, NOW);
  }

  private static NodeState stateOf(TransitionPreview.Result result, String node) {
    return result.stateAfter().status().nodes().stream()
        .filter(n -> n.name().equals(node))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void everyActionReturnsItsExpectedResult() {
    TransitionPreview.Result result =
        runPreview(
            decision()
                .neededAction("shop", "monitor", "quay", null)
                .neededAction("shop", "start", "quay", null)
                .dependency(1, 2, true));
    assertEquals(Transition.State.COMPLETE, result.transitionState());
    assertEquals(List.of(7, 0), result.executed().stream().map(ExecutedAction::exitCode).toList());
    assertEquals(
        Task.START, stateOf(result, "quay").history().get(0).operations().get(0).operation());
  }

  @Test
  void injectedFailureIsCountedAndStopsDependentActions() {
    TransitionPreview.Result result =
        runPreview(
            decision()
                .neededAction("shop", "start", "quay", null)
                .action(ExecutorKind.RESOURCE, "shop", "monitor", 10_000, "quay", true, true, null)
                .dependency(1, 2, true),
            "shop_start_0@quay=1");
    assertEquals(Transition.State.STOPPED, result.transitionState());
    assertEquals(1, result.executed().size());
    assertTrue(result.executed().get(0).failed());
    assertEquals("INFINITY", stateOf(result, "quay").attributes().get("fail-count-shop#start_0"));
  }

  @Test
  void fencedNodeIsDownWithoutHistory() {
    TransitionPreview.Result result =
        runPreview(
            decision()
                .neededAction("shop", "start", "dock", null)
                .fencing(ExecutorKind.FENCE, "dock", "reboot", null)
                .dependency(1, 2, true));
    NodeState dock = stateOf(result, "dock");
    assertEquals("false", dock.membershipStatus());
    assertEquals("down", dock.expected());
    assertEquals(List.of(), dock.history());
  }

  @Test
  void unfencingChangesNothing() {
    Decision decision = decision().fencing(ExecutorKind.FENCE, "dock", "on", null).build();
    assertEquals(state, TransitionPreview.create(state, decision, List.of(), NOW).stateAfter());
  }

  @Test
  void parsesInjectedResults() {
    assertEquals(
        new InjectedResult("my_vm", Task.MIGRATE_TO, 0, "quay", 1),
        InjectedResult.parse("my_vm_migrate_to_0@quay=1").orElseThrow());
    assertEquals(
        new InjectedResult("shop", Task.MONITOR, 10_000, "quay", 7),
        InjectedResult.parse("shop_monitor_10000@quay=7").orElseThrow());
    assertTrue(InjectedResult.parse("shop_monitor@quay=7").isEmpty());
  }

  @Test
  void injectionsChangeTheReportedStatus() throws UnknownNameException {
    StatusInjections injections =
        new StatusInjections(
            false,
            List.of(),
            List.of("dock"),
            List.of("quay"),
            List.of("site"),
            List.of(),
            List.of(),
            List.of(),
            List.of(new InjectedResult("shop", Task.MONITOR, 10_000, "quay", 7)));
    StatusInjections.InjectionResult applied =
        injections.applyTo(state, decision().assessment(), FATAL_TASKS, NOW);
    Map<String, NodeState> nodes = new HashMap<>();
    applied.state().status().nodes().forEach(each -> nodes.put(each.name(), each));
    assertEquals("offline", nodes.get("dock").daemonStatus());
    assertEquals("false", nodes.get("quay").membershipStatus());
    assertEquals("1", nodes.get("quay").attributes().get("fail-count-shop#monitor_10000"));
    assertTrue(applied.state().status().tickets().get(0).granted());
    assertEquals(false, applied.state().status().quorate());
    assertEquals("Failing node quay", applied.modifications().get(2));
  }

  private static StatusInjections nodeInjections(
      List<String> up, List<String> down, List<String> failing) {
    return new StatusInjections(
        null, up, down, failing, List.of(), List.of(), List.of(), List.of(), List.of());
  }

  @Test
  void rejectsAnUnknownNode() {
    for (StatusInjections injections :
        List.of(
            nodeInjections(List.of("dok"), List.of(), List.of()),
            nodeInjections(List.of(), List.of("dok"), List.of()),
            nodeInjections(List.of(), List.of(), List.of("dok")))) {
      UnknownNameException error =
          assertThrows(
              UnknownNameException.class,
              () -> injections.applyTo(state, decision().assessment(), FATAL_TASKS, NOW));
      assertEquals("found `dok`, expected a node of this cluster", error.getMessage());
      assertEquals(List.of("dock", "quay"), error.known());
    }
  }

  @Test
  void acceptsAGuestNode() throws UnknownNameException {
    DecisionBuilder withGuest = decision().nodes(node("vm"));
    StatusInjections.InjectionResult applied =
        nodeInjections(List.of("vm"), List.of(), List.of())
            .applyTo(state, withGuest.assessment(), FATAL_TASKS, NOW);
    assertEquals(List.of("Bringing node vm online"), applied.modifications());
  }
}
