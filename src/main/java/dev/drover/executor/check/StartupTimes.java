package dev.drover.executor.check;

import dev.drover.model.config.CheckConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Learns how long the services of one node need to become ready, for checks without {@code
 * startup}. A fixed time would restart a slow service for ever. On the thread of the checks only.
 */
public final class StartupTimes {
  private static final int MAX_FACTOR = 32;

  private record Key(String resource, String check) {}

  /** The multiples of the default time; a check that is missing has the default. */
  private final Map<Key, Integer> factors = new HashMap<>();

  /** Returns the time that a service has to pass a check for the first time. */
  Duration of(String resource, CheckConfig check) {
    int factor = check.statesStartup() ? 1 : factorOf(resource, check);
    return check.startup().multipliedBy(factor);
  }

  /** Returns that time after a number of runs in which the check never passed. */
  public static Duration after(CheckConfig check, int failedRuns) {
    long factor = check.statesStartup() ? 1 : (long) Math.min(MAX_FACTOR, Math.pow(2, failedRuns));
    return check.startup().multipliedBy(factor);
  }

  /** Doubles the time, because a check has failed without having passed. */
  void ranOut(String resource, CheckConfig check) {
    factors.put(
        new Key(resource, check.name()), Math.min(MAX_FACTOR, 2 * factorOf(resource, check)));
  }

  /** Halves the time for as long as a service has needed less than half of it. */
  void passedAfter(String resource, CheckConfig check, Duration needed) {
    int factor = factorOf(resource, check);
    while (factor > 1 && check.startup().multipliedBy(factor / 2).compareTo(needed) > 0) {
      factor /= 2;
    }
    if (factor == 1) {
      factors.remove(new Key(resource, check.name()));
    } else {
      factors.put(new Key(resource, check.name()), factor);
    }
  }

  private int factorOf(String resource, CheckConfig check) {
    return factors.getOrDefault(new Key(resource, check.name()), 1);
  }
}
