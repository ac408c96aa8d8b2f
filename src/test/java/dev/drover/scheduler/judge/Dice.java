package dev.drover.scheduler.judge;

import java.util.List;
import java.util.SplittableRandom;

/** Seeded random choices. */
final class Dice {
  private final SplittableRandom random;

  Dice(long seed) {
    random = new SplittableRandom(seed);
  }

  /** Returns a number in a range that includes both ends. */
  int between(int lowest, int highest) {
    return random.nextInt(lowest, highest + 1);
  }

  boolean percent(int chance) {
    return random.nextInt(100) < chance;
  }

  int oneOf(int... values) {
    return values[random.nextInt(values.length)];
  }

  <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  /** Returns dice whose use does not change the later choices of these. */
  Dice split() {
    return new Dice(random.nextLong());
  }
}
