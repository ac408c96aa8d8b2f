package dev.drover.explanation;

import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Deadlock;
import dev.drover.model.fact.Precedes;
import dev.drover.model.plan.Action;
import dev.drover.model.problem.RemedyKind;
import dev.drover.rules.Conclusion;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the actions that never begin, because they wait for a cycle of actions. */
final class DeadlockFinder {
  private final ExplanationContext context;

  /** For each action that never begins, the number of such actions directly before it. */
  private final Map<Integer, Integer> waiting = new HashMap<>();

  /** Creates a finder from the numbers of the actions that wait for each action. */
  DeadlockFinder(ExplanationContext context, Map<Integer, List<Integer>> actionsAfter) {
    this.context = context;
    actionsAfter.values().forEach(all -> all.forEach(id -> waiting.merge(id, 1, Integer::sum)));
    Deque<Integer> ready = new ArrayDeque<>(actionsAfter.keySet());
    ready.removeIf(waiting::containsKey);
    while (!ready.isEmpty()) {
      for (int next : actionsAfter.getOrDefault(ready.remove(), List.of())) {
        if (waiting.merge(next, -1, Integer::sum) == 0) {
          waiting.remove(next);
          ready.add(next);
        }
      }
    }
  }

  /** Returns the cycle that an action is on or waits for; empty if there is none. */
  Optional<Reason> find(Action action) {
    if (!waiting.containsKey(action.id())) {
      return Optional.empty();
    }
    Set<Action> path = new LinkedHashSet<>();
    Action last = action;
    while (path.add(last)) {
      Stream<Action> before = context.actionsBefore(last).stream();
      last = before.filter(each -> waiting.containsKey(each.id())).findFirst().orElseThrow();
    }
    List<Action> cycle =
        path.stream()
            .dropWhile(Predicate.not(last::equals))
            .filter(each -> each.resource() != null && !each.isWithoutEffect())
            .sorted(Comparator.comparingInt(Action::id))
            .toList();
    Optional<Conclusion> order =
        context.conclusions.facts(Precedes.class).stream()
            .filter(fact -> fact.mandatory() && contains(cycle, fact.first(), fact.firstTask()))
            .filter(fact -> contains(cycle, fact.next(), fact.nextTask()))
            .flatMap(fact -> context.conclusions.conclusionsOf(fact).stream())
            .filter(context::isFromPolicy)
            .findFirst();
    return Optional.of(
        new Deadlock(cycle, order.map(Conclusion::rule).orElse(""))
            .citing(order.map(Conclusion::fact).stream().toList())
            .advising(RemedyKind.BREAK_CYCLE.of()));
  }

  private boolean contains(List<Action> cycle, String resource, String task) {
    return cycle.stream()
        .filter(each -> each.task().text().equals(task))
        .map(each -> String.valueOf(each.resource()))
        .anyMatch(id -> context.namesInConstraints(id).contains(resource));
  }
}
