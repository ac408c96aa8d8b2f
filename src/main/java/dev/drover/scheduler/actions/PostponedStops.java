package dev.drover.scheduler.actions;

import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.RunsUntilFencing;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.task.Task;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.ordering.Step;
import dev.drover.scheduler.ordering.StepGraph;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Orders stops and demotions after fencing, for the resources that the rules keep running until
 * then. No fencing, and no other change that could take place at once, is delayed by that.
 */
final class PostponedStops {
  private final PlanningInput input;
  private final Steps steps;
  private final Set<RunsUntilFencing> facts;

  PostponedStops(PlanningInput input, Steps steps, RuleSession session) {
    this.input = input;
    this.steps = steps;
    this.facts = new HashSet<>(session.facts(RunsUntilFencing.class));
  }

  /** Adds the edges, once all others exist. */
  void orderAfter(List<Step> fencings) {
    List<Step> changes = facts.isEmpty() ? List.of() : findChanges();
    List<Step> stops = changes.stream().filter(step -> mayWait(step, false)).toList();
    if (stops.isEmpty()) {
      return;
    }
    StepGraph.Resolved graph = steps.graph.resolve();
    Map<Integer, List<Step>> stopsByFencing = new LinkedHashMap<>();
    Set<Integer> postponed = new HashSet<>();
    for (Step fencing : fencings) {
      List<Step> waitingStarts =
          changes.stream()
              .filter(step -> !step.task().isStopOrDemote())
              .filter(graph.withSuccessors(List.of(fencing)))
              .toList();
      List<Step> serving = findServing(stops, waitingStarts, graph);
      stopsByFencing.put(fencing.id(), serving);
      serving.forEach(stop -> postponed.add(stop.id()));
    }
    List<Step> urgent = new ArrayList<>(changes);
    urgent.removeIf(graph.withSuccessors(fencings).or(step -> postponed.contains(step.id())));
    steps.graph.steps().stream().filter(step -> step.task() == Task.FENCE).forEach(urgent::add);
    Predicate<Step> isNeededAtOnce = graph.withPredecessors(urgent);
    for (Step fencing : fencings) {
      List<Step> serving = new ArrayList<>(stopsByFencing.getOrDefault(fencing.id(), List.of()));
      serving.removeIf(isNeededAtOnce);
      List<Step> later = withPreparations(serving);
      later.removeIf(isNeededAtOnce);
      steps.graph.order(List.of(fencing), later, true);
    }
  }

  /** Returns the steps in which an agent changes the role or the node of a primitive. */
  private List<Step> findChanges() {
    return steps.graph.steps().stream()
        .filter(step -> step.isExecuted() && step.kind() == ExecutorKind.RESOURCE)
        .filter(step ->
            step.task().isStopOrDemote()
                || step.task().isStartOrPromote()
                || step.task().isMigration())
        .toList();
  }

  private boolean mayWait(Step step, boolean inAnyCase) {
    String node = step.node();
    return step.task().isStopOrDemote()
        && node != null
        && facts.contains(new RunsUntilFencing(resourceOf(step).id(), node, inAnyCase));
  }

  /** Returns the stops that precede the starts, or follow a primary that waits. */
  private List<Step> findServing(List<Step> stops, List<Step> starts, StepGraph.Resolved graph) {
    Predicate<Step> isServing = graph.withPredecessors(starts).or(step -> mayWait(step, true));
    Set<String> waiting = new HashSet<>();
    addNames(starts, waiting);
    List<Step> serving = List.of();
    // A dependent without an order has no edge to its primary.
    for (int known = -1; known < serving.size(); ) {
      known = serving.size();
      Set<String> followers = findFollowers(waiting);
      serving =
          stops.stream()
              .filter(isServing.or(stop -> wholesOf(stop).stream().anyMatch(in(followers))))
              .toList();
      addNames(serving, waiting);
    }
    return serving;
  }

  private static Predicate<ScheduledResource> in(Set<String> ids) {
    return resource -> ids.contains(resource.id());
  }

  private Set<String> findFollowers(Set<String> primaries) {
    Set<String> followers = new HashSet<>();
    for (Colocation colocation : input.colocations()) {
      if (colocation.dependentNeedsPrimary() && primaries.contains(colocation.primary())) {
        followers.add(colocation.dependent());
      }
    }
    return followers;
  }

  private static void addNames(Collection<Step> changes, Set<String> ids) {
    changes.forEach(step -> wholesOf(step).forEach(whole -> ids.add(whole.id())));
  }

  /** Adds what must not precede the stops by hours: notifications, and the end of monitors. */
  private List<Step> withPreparations(List<Step> stops) {
    Map<Integer, Step> all = new LinkedHashMap<>();
    Set<String> primitives = new HashSet<>();
    for (Step stop : stops) {
      all.put(stop.id(), stop);
      primitives.add(resourceOf(stop).id());
      wholesOf(stop).stream()
          .filter(whole -> !whole.isPrimitive())
          .flatMap(whole -> steps.of(whole, stop.task()).stream())
          .forEach(begin -> all.put(begin.id(), begin));
    }
    steps.graph.steps().stream()
        .filter(step -> step.task() == Task.CANCEL && primitives.contains(resourceOf(step).id()))
        .forEach(cancel -> all.put(cancel.id(), cancel));
    return new ArrayList<>(all.values());
  }

  /** Returns the primitive of a step, and the resources around it. */
  private static List<ScheduledResource> wholesOf(Step step) {
    List<ScheduledResource> wholes = new ArrayList<>();
    for (ScheduledResource each = resourceOf(step); each != null; each = each.parent()) {
      wholes.add(each);
    }
    return wholes;
  }

  private static ScheduledResource resourceOf(Step step) {
    return Objects.requireNonNull(step.resource());
  }
}
