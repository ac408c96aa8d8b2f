package dev.drover.virtual;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** The random numbers of one part of a simulation. They depend only on the seed and on a key. */
public final class RandomStream implements RandomGenerator {
  private final SplittableRandom random;

  RandomStream(long seed, List<String> key) {
    long mixed = seed;
    for (String part : key) {
      mixed = new SplittableRandom(mixed).nextLong() + part.hashCode();
    }
    random = new SplittableRandom(mixed);
  }

  @Override
  public long nextLong() {
    return random.nextLong();
  }

  /** Returns a random duration in a range of milliseconds. */
  public Duration between(long minMillis, long maxMillis) {
    return Duration.ofNanos(random.nextLong(minMillis * 1_000_000, maxMillis * 1_000_000 + 1));
  }

  public boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  /** Returns a generator whose use does not affect this stream. */
  public RandomGenerator split() {
    return random.split();
  }
}
