package dev.drover.scheduler.ordering;

import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.ActionOrder;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.Step.Status;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds the steps of a transition and the edges between them. An edge only orders: it never decides
 * whether a step is carried out.
 */
public final class StepGraph {
  private final List<Step> steps = new ArrayList<>();
  private final Edges edges = new Edges();

  /** The steps whose incoming edges are weak, except those from a fencing. */
  private final BitSet urgent = new BitSet();

  /** Adds a step with the next id. */
  public Step add(
      ExecutorKind kind,
      String key,
      @Nullable ScheduledResource resource,
      TaskName task,
      long intervalMs,
      @Nullable String node,
      Status status,
      @Nullable TaskName phase,
      Map<String, String> parameters,
      @Nullable String reason) {
    int id = steps.size() + 1;
    Step step =
        new Step(
            id, kind, key, resource, task, intervalMs, node, status, phase, parameters, reason);
    steps.add(step);
    return step;
  }

  /** Returns the steps by their numbers. */
  public List<Step> steps() {
    return Collections.unmodifiableList(steps);
  }

  /**
   * Makes each of the next steps wait for each of the first.
   *
   * @param isMandatory false if the order may be left out to break a cycle
   */
  public void order(List<Step> firsts, List<Step> nexts, boolean isMandatory) {
    for (int i = 0; i < nexts.size(); i++) {
      for (int j = 0; j < firsts.size(); j++) {
        order(firsts.get(j), nexts.get(i), isMandatory);
      }
    }
  }

  /** Makes one step wait for another, as {@link #order(List, List, boolean)} does. */
  public void order(Step first, Step next, boolean isMandatory) {
    if (first.id() != next.id()) {
      edges.add(first.id(), next.id(), !isMandatory);
    }
  }

  /** Lets a step go ahead of those that would also wait for it, but never of a fencing. */
  public void markUrgent(Step step) {
    urgent.set(step.id());
  }

  /** Finds out which executed steps wait for which. A later step or edge invalidates the result. */
  public Resolved resolve() {
    return new Resolved();
  }

  private Step step(int id) {
    return steps.get(id - 1);
  }

  /** The edges between the executed steps. */
  public final class Resolved {
    private final Edges.Index incoming = edges.byNext(steps.size());
    private final Edges awaited = new Edges();
    private final CycleBreaker cycles;

    /** For each step, the last one that was found to wait for it. */
    private final int[] seenBy = new int[steps.size() + 1];

    private final Deque<Step> passed = new ArrayDeque<>();

    private Resolved() {
      for (Step step : steps) {
        if (step.isExecuted() && incoming.count(step.id()) > 0) {
          addAwaited(step.id());
        }
      }
      cycles = new CycleBreaker(awaited, steps.size());
    }

    /**
     * Finds what a step waits for. A step that is not executed passes on the order of its kind: the
     * third member of a group stops before the first, even if the second is stopped already.
     */
    private void addAwaited(int next) {
      seenBy[next] = next;
      incoming.forEach(
          next,
          edge -> {
            if (!edges.isWeak(edge)) {
              int first = edges.first(edge);
              visit(first, next, urgent.get(next) && step(first).task() != Task.FENCE);
            }
          });
      incoming.forEach(next, edge -> visit(edges.first(edge), next, true));
      while (!passed.isEmpty()) {
        Step through = passed.pop();
        incoming.forEach(
            through.id(),
            edge -> {
              Step first = step(edges.first(edge));
              if (first.isProbe() || (first.phase() != null && first.hasDirectionOf(through))) {
                visit(first.id(), next, true);
              }
            });
      }
    }

    private void visit(int first, int next, boolean isWeak) {
      if (seenBy[first] != next) {
        seenBy[first] = next;
        if (step(first).isExecuted()) {
          awaited.add(first, next, isWeak);
        } else if (step(first).hasDirectionOf(step(next)) || step(next).task() == Task.MIGRATE_TO) {
          passed.push(step(first));
        }
      }
    }

    /** Returns a test for the given steps, and for all that they wait for. */
    public Predicate<Step> withPredecessors(Collection<Step> lasts) {
      return findReachable(lasts, awaited.byNext(steps.size()), awaited::first);
    }

    /** Returns a test for the given steps, and for all that wait for them. */
    public Predicate<Step> withSuccessors(Collection<Step> firsts) {
      return findReachable(firsts, awaited.byFirst(steps.size()), awaited::next);
    }

    private Predicate<Step> findReachable(
        Collection<Step> origins, Edges.Index index, IntUnaryOperator otherEnd) {
      BitSet reached = new BitSet();
      Deque<Integer> open = new ArrayDeque<>();
      origins.forEach(origin -> open.push(origin.id()));
      while (!open.isEmpty()) {
        int id = open.pop();
        if (!reached.get(id)) {
          reached.set(id);
          index.forEach(id, edge -> open.push(otherEnd.applyAsInt(edge)));
        }
      }
      return step -> reached.get(step.id());
    }

    /** Returns enough of the given steps to break every cycle of mandatory edges through them. */
    public List<Step> findInCycles(List<Step> candidates) {
      return candidates.stream().filter(step -> cycles.removeIfInCycle(step.id())).toList();
    }

    /** Returns what the executed steps wait for, and the edges that show why others are blocked. */
    public List<ActionDependency> toDependencies() {
      BitSet dropped = cycles.findEdgesToDrop(id -> step(id).phase() != Task.STOP);
      List<ActionDependency> dependencies = new ArrayList<>(awaited.size());
      for (int edge = 0; edge < awaited.size(); edge++) {
        if (!dropped.get(edge)) {
          dependencies.add(new ActionDependency(awaited.first(edge), awaited.next(edge), true));
        }
      }
      Set<ActionDependency> shown = new LinkedHashSet<>();
      for (Step blocked : steps) {
        if (blocked.status() == Status.BLOCKED) {
          incoming.forEach(
              blocked.id(),
              edge -> {
                if (step(edges.first(edge)).status() != Status.IDLE) {
                  shown.add(new ActionDependency(edges.first(edge), blocked.id(), false));
                }
              });
        }
      }
      dependencies.addAll(shown);
      return Collections.unmodifiableList(dependencies);
    }

    /** Returns the order of all steps, after {@link #toDependencies} has broken the cycles. */
    public ActionOrder toOrder(List<ActionDependency> dependencies) {
      ActionOrder.Builder order = new ActionOrder.Builder();
      dependencies.forEach(dependency -> order.add(dependency.before(), dependency.after()));
      for (int edge = 0; edge < edges.size(); edge++) {
        if (!step(edges.first(edge)).isExecuted() || !step(edges.next(edge)).isExecuted()) {
          order.add(edges.first(edge), edges.next(edge));
        }
      }
      return order.build();
    }
  }
}
