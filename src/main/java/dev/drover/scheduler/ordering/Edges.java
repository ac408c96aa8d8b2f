package dev.drover.scheduler.ordering;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntConsumer;

/**
 * A list of edges between numbered steps. There may be millions, so they are not objects.
 *
 * <p>An edge is weak if it may be left out to break a cycle.
 */
final class Edges {
  private int[] firsts = new int[64];
  private int[] nexts = new int[64];
  private final BitSet weak = new BitSet();
  private int size;

  void add(int first, int next, boolean isWeak) {
    if (size == firsts.length) {
      firsts = Arrays.copyOf(firsts, 2 * size);
      nexts = Arrays.copyOf(nexts, 2 * size);
    }
    firsts[size] = first;
    nexts[size] = next;
    weak.set(size++, isWeak);
  }

  int size() {
    return size;
  }

  int first(int edge) {
    return firsts[edge];
  }

  int next(int edge) {
    return nexts[edge];
  }

  boolean isWeak(int edge) {
    return weak.get(edge);
  }

  /** Indexes the edges by the step that waits. */
  Index byNext(int stepCount) {
    return new Index(nexts, size, stepCount);
  }

  /** Indexes the edges by the step that comes first. */
  Index byFirst(int stepCount) {
    return new Index(firsts, size, stepCount);
  }

  /** Finds the edges of a step, in the order in which they were added. */
  static final class Index {
    private final int[] starts;
    private final int[] edges;

    private Index(int[] steps, int size, int stepCount) {
      starts = new int[stepCount + 2];
      edges = new int[size];
      for (int edge = 0; edge < size; edge++) {
        starts[steps[edge]]++;
      }
      for (int step = 1; step < starts.length; step++) {
        starts[step] += starts[step - 1];
      }
      for (int edge = size - 1; edge >= 0; edge--) {
        edges[--starts[steps[edge]]] = edge;
      }
    }

    int count(int step) {
      return starts[step + 1] - starts[step];
    }

    void forEach(int step, IntConsumer edgeConsumer) {
      for (int position = starts[step]; position < starts[step + 1]; position++) {
        edgeConsumer.accept(edges[position]);
      }
    }
  }
}
