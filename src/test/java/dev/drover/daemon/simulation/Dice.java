package dev.drover.daemon.simulation;

import java.util.List;
import java.util.random.RandomGenerator;

/** Makes the random choices of one part of a generated story. */
record Dice(RandomGenerator random) {
  boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Returns a number from the first to the last one. */
  int between(int first, int last) {
    return random.nextInt(first, last + 1);
  }

  /** Returns a multiple of 100 ms between two numbers of seconds. */
  long millis(double fromSeconds, double toSeconds) {
    return 100 * random.nextLong(Math.round(10 * fromSeconds), Math.round(10 * toSeconds) + 1);
  }
}
