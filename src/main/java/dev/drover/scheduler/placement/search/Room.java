package dev.drover.scheduler.placement.search;

import java.util.Arrays;

/** Keeps count of what is free of each capacity on each node. */
final class Room {
  private final long[][] free;

  /** Creates the room from the amounts by node and capacity. */
  Room(long[][] amounts) {
    this.free = Arrays.stream(amounts).map(long[]::clone).toArray(long[][]::new);
  }

  Room copy() {
    return new Room(free);
  }

  void take(Place place, long[] demand) {
    add(place, demand, -1);
  }

  void release(Place place, long[] demand) {
    add(place, demand, 1);
  }

  private void add(Place place, long[] demand, int sign) {
    if (place.isActive()) {
      for (int capacity = 0; capacity < demand.length; capacity++) {
        free[place.node()][capacity] += sign * demand[capacity];
      }
    }
  }

  boolean fits(Place place, long[] demand) {
    return findShortage(place, demand) == 0;
  }

  /** Returns the sum of what a node lacks for a demand. */
  long findShortage(Place place, long[] demand) {
    long shortage = 0;
    for (int capacity = 0; place.isActive() && capacity < demand.length; capacity++) {
      if (demand[capacity] > 0) {
        shortage += Math.max(0, demand[capacity] - free[place.node()][capacity]);
      }
    }
    return shortage;
  }

  /** Returns whether more is taken than there is of a capacity that a demand includes. */
  boolean isExceeded(Place place, long[] demand) {
    for (int capacity = 0; place.isActive() && capacity < demand.length; capacity++) {
      if (demand[capacity] > 0 && free[place.node()][capacity] < 0) {
        return true;
      }
    }
    return false;
  }

  int countExceededNodes() {
    int count = 0;
    for (long[] amounts : free) {
      for (long amount : amounts) {
        if (amount < 0) {
          count++;
          break;
        }
      }
    }
    return count;
  }

  /** Adds up a capacity over the nodes on which at least some amount of it is free. */
  long sumFrom(int capacity, long smallest) {
    long sum = 0;
    for (long[] amounts : free) {
      if (amounts[capacity] >= smallest) {
        sum += amounts[capacity];
      }
    }
    return sum;
  }
}
