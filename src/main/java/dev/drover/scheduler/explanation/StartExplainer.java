package dev.drover.scheduler.explanation;

import dev.drover.model.Role;
import dev.drover.model.fact.Cause;
import dev.drover.model.fact.Pinned;
import dev.drover.model.fact.RoleBlocked;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.task.Task;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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
        .or(() -> findCause(primitive, task).map(cause -> Reason.of(describe(cause))))
        .orElseGet(() -> Reason.of("an action that must come first cannot run"));
  }

  /** Returns a node that has to be fenced and is not, which holds up most actions. */
  Optional<Reason> findUnfencedNode() {
    return decision.assessment().nodes().stream()
        .filter(node -> node.uncleanReason() != null && !context.isFenced(node))
        .findFirst()
        .flatMap(new NodeObstacleFinder(context)::findForAll);
  }

  /** Returns the other resource or task because of which the rules block a task of a primitive. */
  Optional<Cause> findCause(ResourceAssessment primitive, Task task) {
    Role role = task == Task.PROMOTE ? Role.PROMOTED : Role.STARTED;
    Stream<Cause> causes =
        task == Task.STOP
            ? context
                .conclusions
                .factsAbout(primitive.id(), Pinned.class, Pinned::resource)
                .stream()
                .map(Pinned::cause)
            : context
                .conclusions
                .factsAbout(primitive.id(), RoleBlocked.class, RoleBlocked::resource)
                .stream()
                .filter(blocked -> blocked.role() == role)
                .map(RoleBlocked::cause);
    return causes
        .filter(cause -> cause.kind() != Cause.Kind.NOT_ALLOWED && !cause.subject().isEmpty())
        .min(Comparator.comparing(Cause::kind).thenComparing(Cause::subject));
  }

  private String describe(Cause cause) {
    return switch (cause.kind()) {
      case NO_PEER -> cause.subject() + ", which must start first, has no instance on its node";
      case PRIMARY_BLOCKED ->
          "it must run with %s, which cannot take its role".formatted(cause.subject());
      default ->
          decision.transition().actions().stream()
                  .filter(action -> !action.runnable() && action.task().text().equals(cause.task()))
                  .filter(
                      action ->
                          context.resource(cause.subject()).stream()
                              .flatMap(ResourceAssessment::primitives)
                              .anyMatch(part -> part.id().equals(action.resource())))
                  .findFirst()
                  .map(StartExplainer::describe)
                  .orElse("the %s of %s".formatted(cause.task(), cause.subject()))
              + " must come first, but cannot run";
    };
  }
}
