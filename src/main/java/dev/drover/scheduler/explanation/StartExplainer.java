package dev.drover.scheduler.explanation;

import dev.drover.model.ResourceKind;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.task.Task;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds out which other actions the start of a resource waits for, or why it is not possible. */
final class StartExplainer {
  private final ExplanationContext context;
  private final Decision decision;

  StartExplainer(ExplanationContext context) {
    this.context = context;
    this.decision = context.decision;
  }

  /** Returns what comes before a start, probe or promotion that the transition contains. */
  Reason explainWaiting(Action start) {
    List<Action> before = findActionsBefore(start);
    Reason direct =
        Reason.of(
            before.stream()
                .filter(action -> action.resource() != null)
                .filter(action -> !String.valueOf(action.resource()).equals(start.resource()))
                .findFirst()
                .map(this::describeFirst)
                .orElseGet(
                    () ->
                        "it starts on %s now"
                            .formatted(
                                context
                                    .placedNode(String.valueOf(start.resource()))
                                    .orElse(start.node()))));
    boolean followsFencing =
        before.stream().anyMatch(action -> action.kind() == Action.ExecutorKind.FENCE);
    return explainFencingBefore(start)
        .map(fencing -> followsFencing ? fencing : fencing.withFormerText(direct.text()))
        .or(
            () ->
                before.stream()
                    .filter(action -> action.kind() == Action.ExecutorKind.FENCE)
                    .findFirst()
                    .map(unfencing -> Reason.of(unfencing.node() + " has to be unfenced first")))
        .or(
            () ->
                context
                    .findRefusal(start)
                    .map(
                        refusal ->
                            Reason.of(
                                "the safety gate refuses to start it, because it may be active on "
                                    + String.join(", ", refusal.holders()))))
        .orElse(direct);
  }

  /** Returns the fencing that an action waits for; empty if it waits for none. */
  Optional<Reason> explainFencingBefore(Action action) {
    return context.findAwaitedFencing(action).map(new FencingExplainer(context)::explainAwaited);
  }

  private String describeFirst(Action first) {
    boolean isPending =
        context
            .resource(String.valueOf(first.resource()))
            .map(resource -> resource.pendingOperation() != null)
            .orElse(false);
    return describe(first) + (isPending ? " has not completed yet" : " comes first");
  }

  static String describe(Action action) {
    return "the %s of %s%s"
        .formatted(
            action.isProbe() ? Task.PROBE : action.task(),
            action.resource(),
            action.node() == null ? "" : " on " + action.node());
  }

  /** Returns the actions that an action waits for, through actions without effect. */
  List<Action> findActionsBefore(Action start) {
    List<Action> found = new ArrayList<>();
    Set<Action> visited = new HashSet<>(Set.of(start));
    Deque<Action> toVisit = new ArrayDeque<>(visited);
    while (!toVisit.isEmpty()) {
      for (Action before : context.actionsBefore(toVisit.remove())) {
        if (visited.add(before)) {
          (before.isWithoutEffect() ? toVisit : found).add(before);
        }
      }
    }
    return found;
  }

  /** Returns why an action that no rule and no constraint prevents cannot run. */
  Reason explainBlocked(ResourceAssessment primitive, Task task) {
    return findUnfencedNode()
        .or(
            () ->
                findImpossibleAction(primitive, task)
                    .map(
                        action -> Reason.of(describe(action) + " must come first, but cannot run")))
        .orElseGet(() -> Reason.of("an action that must come first cannot run"));
  }

  /** Returns a node that has to be fenced and is not, which holds up most actions. */
  Optional<Reason> findUnfencedNode() {
    return decision.assessment().nodes().stream()
        .filter(node -> node.uncleanReason() != null && !context.isFenced(node))
        .findFirst()
        .flatMap(new NodeObstacleFinder(context)::findForAll);
  }

  /**
   * Returns the nearest action of a primitive that must come before an action and cannot run, or
   * else that of a group or clone.
   */
  Optional<Action> findImpossibleAction(ResourceAssessment primitive, Task task) {
    List<Action> found = new ArrayList<>();
    Set<Action> visited = new LinkedHashSet<>();
    decision.transition().actions().stream()
        .filter(action -> primitive.id().equals(action.resource()) && action.task() == task)
        .forEach(visited::add);
    Deque<Action> toVisit = new ArrayDeque<>(visited);
    while (!toVisit.isEmpty()) {
      for (Action before : context.impossibleActionsBefore(toVisit.remove())) {
        if (visited.add(before)) {
          toVisit.add(before);
          found.add(before);
        }
      }
    }
    return found.stream()
        .filter(
            action ->
                action.resource() != null
                    && (action.isProbe() || !primitive.id().equals(action.resource())))
        .min(
            Comparator.comparing((Action action) -> !isOfPrimitive(action))
                .thenComparing(action -> !action.required()));
  }

  private boolean isOfPrimitive(Action action) {
    return context
        .resource(String.valueOf(action.resource()))
        .filter(each -> each.kind() == ResourceKind.PRIMITIVE)
        .isPresent();
  }
}
