package dev.drover.policy;

import java.nio.file.Path;

/**
 * Limits the tests that repeat all scenarios with a variation, or try many seeds. They run a fixed
 * part by default, and everything with {@code -Ddrover.exhaustive}.
 */
public final class Sweeps {
  public static final boolean IS_EXHAUSTIVE = Boolean.getBoolean("drover.exhaustive");

  private static final int ONE_IN = 8;

  private Sweeps() {}

  /**
   * Returns whether to vary a scenario. The choice depends only on the path, so a new scenario
   * displaces no other.
   */
  public static boolean includes(Path scenario) {
    return IS_EXHAUSTIVE
        || scenario.startsWith("scenarios/validator-pair")
        || scenario.toString().hashCode() % ONE_IN == 0;
  }

  /** Returns how many of some seeds to try. */
  public static int seedCount(int all) {
    return IS_EXHAUSTIVE ? all : all / 3;
  }
}
