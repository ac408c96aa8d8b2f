package dev.drover.scheduler.explanation;

import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import dev.drover.model.task.Task;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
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

  /** Returns what comes before a start that the transition contains. */
  Reason explainWaiting(Action start) {
    List<Action> before = findActionsBefore(start);
    Optional<Action> fencing = before.stream().filter(StartExplainer::isFencing).findFirst();
    if (fencing.isPresent()) {
      String node = String.valueOf(fencing.get().node());
      return new Reason(
          describeFencing(node),
          List.of(),
          List.of(new StateReference(Kind.NODE, node, "")),
          List.of());
    }
    return Reason.of(
        before.stream()
            .filter(action -> action.resource() != null)
            .filter(action -> !String.valueOf(action.resource()).equals(start.resource()))
            .findFirst()
            .map(this::describeFirst)
            .orElseGet(() -> "it starts on %s now".formatted(start.node())));
  }

  private String describeFirst(Action first) {
    boolean isPending =
        context
            .resource(String.valueOf(first.resource()))
            .map(resource -> resource.pendingOperation() != null)
            .orElse(false);
    return describe(first) + (isPending ? " has not completed yet" : " comes first");
  }

  private static String describe(Action action) {
    return "the %s of %s on %s"
        .formatted(action.isProbe() ? Task.PROBE : action.task(), action.resource(), action.node());
  }

  /** Returns the actions that an action waits for, through actions without effect. */
  private List<Action> findActionsBefore(Action start) {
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

  /** Returns why a resource that no rule and no constraint keeps stopped cannot start. */
  Reason explainBlocked(ResourceAssessment primitive) {
    return decision.assessment().nodes().stream()
        .filter(node -> node.uncleanReason() != null && !isFenced(node))
        .findFirst()
        .flatMap(new NodeObstacleFinder(context)::findForAll)
        .or(() -> findImpossibleAction(primitive).map(Reason::of))
        .orElseGet(() -> Reason.of("an action that must come first cannot run"));
  }

  private Optional<String> findImpossibleAction(ResourceAssessment primitive) {
    List<Action> actions = decision.transition().actions();
    Set<Integer> starts = new HashSet<>();
    for (Action action : actions) {
      if (primitive.id().equals(action.resource()) && action.task() == Task.START) {
        starts.add(action.id());
      }
    }
    return decision.transition().dependencies().stream()
        .filter(dependency -> starts.contains(dependency.after()))
        .map(ActionDependency::before)
        .map(before -> actions.get(before - 1))
        .filter(action -> !action.runnable() && action.resource() != null)
        .findFirst()
        .map(action -> describe(action) + " must come first, but cannot run");
  }

  /** Returns whether the transition fences a node. */
  boolean isFenced(NodeAssessment node) {
    return decision.transition().executedActions().stream()
        .anyMatch(action -> isFencing(action) && node.name().equals(action.node()));
  }

  private static boolean isFencing(Action action) {
    return action.kind() == Action.ExecutorKind.FENCE;
  }

  String describeFencing(String node) {
    String failures = context.describeFencingFailures(node);
    return "%s has to be fenced first%s"
        .formatted(node, failures.isEmpty() ? "" : ", which " + failures);
  }
}
