package dev.drover.scheduler.ordering;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;

/** Finds the cycles among the edges of a transition, and the weak edges that close them. */
final class CycleBreaker {
  private final Edges edges;
  private final Edges.Index successors;
  private final int stepCount;

  /** The steps on cycles, and on paths between them. */
  private final BitSet suspects = new BitSet();

  private final BitSet dropped = new BitSet();

  CycleBreaker(Edges edges, int stepCount) {
    this.edges = edges;
    this.stepCount = stepCount;
    successors = edges.byFirst(stepCount);
    Edges.Index predecessors = edges.byNext(stepCount);
    BitSet ordered = sort(predecessors, successors, edges::next);
    if (ordered.cardinality() < stepCount) {
      ordered.or(sort(successors, predecessors, edges::first));
      suspects.set(1, stepCount + 1);
      suspects.andNot(ordered);
      for (int edge = 0; edge < edges.size(); edge++) {
        dropped.set(
            edge,
            edges.isWeak(edge)
                && suspects.get(edges.first(edge))
                && suspects.get(edges.next(edge)));
      }
    }
  }

  /** Returns the steps that a topological sort reaches. */
  private BitSet sort(Edges.Index incoming, Edges.Index outgoing, IntUnaryOperator target) {
    int[] waiting = new int[stepCount + 1];
    BitSet reached = new BitSet();
    Deque<Integer> ready = new ArrayDeque<>();
    for (int step = 1; step <= stepCount; step++) {
      waiting[step] = incoming.count(step);
    }
    for (int root = 1; root <= stepCount; root++) {
      if (incoming.count(root) == 0) {
        ready.push(root);
      }
      while (!ready.isEmpty()) {
        int step = ready.pop();
        reached.set(step);
        outgoing.forEach(
            step,
            edge -> {
              if (--waiting[target.applyAsInt(edge)] == 0) {
                ready.push(target.applyAsInt(edge));
              }
            });
      }
    }
    return reached;
  }

  /**
   * Returns whether a step is on a cycle without weak edges. If so, later calls disregard the step,
   * because the caller is going to replace it.
   */
  boolean removeIfInCycle(int step) {
    boolean isInCycle = suspects.get(step) && hasPath(step, step);
    if (isInCycle) {
      suspects.clear(step);
    }
    return isInCycle;
  }

  /**
   * Returns the weak edges to leave out.
   *
   * @param isSpared accepts the steps whose incoming edges are left out only as a last resort
   */
  BitSet findEdgesToDrop(IntPredicate isSpared) {
    dropped.stream()
        .boxed()
        .sorted(Comparator.comparing(edge -> !isSpared.test(edges.next(edge))))
        .toList()
        .forEach(edge -> dropped.set(edge, hasPath(edges.next(edge), edges.first(edge))));
    return dropped;
  }

  private boolean hasPath(int from, int to) {
    BitSet reached = new BitSet();
    Deque<Integer> open = new ArrayDeque<>(List.of(from));
    while (!open.isEmpty() && !reached.get(to)) {
      successors.forEach(
          open.pop(),
          edge -> {
            int next = edges.next(edge);
            if (!dropped.get(edge) && suspects.get(next) && !reached.get(next)) {
              reached.set(next);
              open.push(next);
            }
          });
    }
    return reached.get(to);
  }
}
