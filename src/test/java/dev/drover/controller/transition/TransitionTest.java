package dev.drover.controller.transition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.controller.transition.Transition.State;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.DecisionBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class TransitionTest {
  private static Transition transition(Decision decision) {
    return new Transition(
        decision.transition(),
        decision.transition().executedActions(),
        decision.executionPolicy().lastTasks());
  }

  private static Transition transition(DecisionBuilder decision) {
    return transition(decision.build());
  }

  private static List<String> startAll(Transition transition) {
    return startAll(transition, action -> true);
  }

  private static List<String> startAll(Transition transition, Predicate<Action> hasCapacity) {
    List<String> started = new ArrayList<>();
    for (Optional<Action> next = transition.startNext(hasCapacity);
        next.isPresent();
        next = transition.startNext(hasCapacity)) {
      started.add(next.get().key());
    }
    return started;
  }

  private static void finish(Transition transition, String key, boolean asExpected) {
    transition.finish(
        transition.running().stream().filter(a -> a.key().equals(key)).findFirst().orElseThrow(),
        asExpected);
  }

  @Test
  void actionStartsAfterItsDependenciesFinished() {
    Transition transition =
        transition(
            new DecisionBuilder()
                .neededAction("till", "start", "quay", null)
                .neededAction("shop", "start", "quay", null)
                .neededAction("shop", "stop", "dock", null)
                .dependency(1, 2, true)
                .dependency(3, 2, true));
    assertEquals(List.of("till_start_0", "shop_stop_0"), startAll(transition));
    finish(transition, "shop_stop_0", true);
    assertEquals(List.of(), startAll(transition));
    finish(transition, "till_start_0", true);
    assertEquals(List.of("shop_start_0"), startAll(transition));
    assertEquals(State.ACTIVE, transition.state());
    finish(transition, "shop_start_0", true);
    assertEquals(State.COMPLETE, transition.state());
  }

  @Test
  void failureStartsNoFurtherActions() {
    Transition transition =
        transition(
            new DecisionBuilder()
                .neededAction("till", "stop", "dock", null)
                .neededAction("till", "start", "quay", null)
                .neededAction("shop", "stop", "dock", null)
                .neededAction("shop", "start", "quay", null)
                .dependency(1, 2, true)
                .dependency(3, 4, true));
    startAll(transition);
    finish(transition, "till_stop_0", false);
    finish(transition, "shop_stop_0", true);
    assertEquals(List.of(), startAll(transition));
    assertEquals(State.STOPPED, transition.state());
  }

  @Test
  void runningActionsMayFinishAfterFailure() {
    Transition transition =
        transition(
            new DecisionBuilder()
                .neededAction("till", "stop", "dock", null)
                .neededAction("shop", "stop", "dock", null));
    startAll(transition);
    finish(transition, "till_stop_0", false);
    assertEquals(State.ACTIVE, transition.state());
    finish(transition, "shop_stop_0", true);
    assertEquals(State.STOPPED, transition.state());
  }

  @Test
  void postNotificationStartsAfterFailure() {
    Transition transition =
        transition(
            new DecisionBuilder()
                .neededAction("shop", "start", "quay", null)
                .action(
                    ExecutorKind.RESOURCE,
                    "shop_post_notify_start_0",
                    "shop",
                    "notify",
                    0,
                    "quay",
                    true,
                    true,
                    null)
                .parameters(Map.of("notify_type", "post"))
                .dependency(1, 2, true));
    startAll(transition);
    finish(transition, "shop_start_0", false);
    assertEquals(List.of("shop_post_notify_start_0"), startAll(transition));
  }

  @Test
  void onlyNotifyTypeMarksPostNotification() {
    Transition transition =
        transition(
            new DecisionBuilder()
                .neededAction("shop", "start", "quay", null)
                .neededAction("post_notify", "start", "quay", null)
                .dependency(1, 2, true));
    startAll(transition);
    finish(transition, "shop_start_0", false);
    assertEquals(List.of(), startAll(transition));
  }

  @Test
  void ignoresDependencyOutsideGraph() {
    Transition transition =
        transition(
            new DecisionBuilder()
                .neededAction("till", "start", "quay", null)
                .neededAction("shop", "start", "quay", null)
                .dependency(1, 2, false));
    assertEquals(List.of("till_start_0", "shop_start_0"), startAll(transition));
  }

  @Test
  void circularDependenciesAreDeadlock() {
    Transition transition =
        transition(
            new DecisionBuilder()
                .neededAction("till", "start", "quay", null)
                .neededAction("shop", "start", "quay", null)
                .dependency(1, 2, true)
                .dependency(2, 1, true));
    assertEquals(List.of(), startAll(transition));
    assertEquals(State.DEADLOCKED, transition.state());
  }

  @Test
  void pseudoActionsNeedNoCapacity() {
    Transition transition =
        transition(
            new DecisionBuilder()
                .neededAction("till", "start", "quay", null)
                .neededAction("shop", "start", "quay", null)
                .action(ExecutorKind.PSEUDO, "load", "stopped", 0, null, true, true, null));
    assertEquals(
        List.of("till_start_0", "load_stopped_0"),
        startAll(transition, action -> transition.running().isEmpty()));
    finish(transition, "load_stopped_0", true);
    assertEquals(State.ACTIVE, transition.state());
    finish(transition, "till_start_0", true);
    assertEquals(List.of("shop_start_0"), startAll(transition));
  }

  @Test
  void heldActionDoesNotStartAndIsNoDeadlock() {
    Transition transition =
        transition(
            new DecisionBuilder()
                .neededAction("till", "start", "quay", null)
                .neededAction("shop", "start", "quay", null)
                .dependency(1, 2, true));
    transition.hold(Set.of(2));
    startAll(transition);
    finish(transition, "till_start_0", true);
    assertEquals(List.of(), startAll(transition));
    assertEquals(State.ACTIVE, transition.state());
  }

  @Test
  void finishingActionThatDoesNotRunFails() {
    Decision decision = new DecisionBuilder().neededAction("till", "start", "quay", null).build();
    Transition transition = transition(decision);
    Action action = decision.transition().actions().get(0);
    assertThrows(IllegalStateException.class, () -> transition.finish(action, true));
  }
}
