package dev.drover.levels;

/**
 * The tags that move a test from {@code mvn verify} to the CI job of the same name. A test has at
 * most one of them, on its class or on its method.
 */
public final class TestLevel {
  /** Judges the style and structure of the code. Runs for each commit. */
  public static final String LINT = "lint";

  /** Uses real replication, real daemons or other programs. Runs for each commit. */
  public static final String REAL = "real";

  /** Simulates many clusters, or checks many generated or recorded inputs. Runs for each commit. */
  public static final String SWEEPS = "sweeps";

  /** Takes too long for each commit. Runs each night. */
  public static final String SLOW = "slow";

  /** Needs a real systemd. Runs each night. */
  public static final String SYSTEMD = "systemd";

  /** Needs a real container engine. Runs each night. */
  public static final String CONTAINERS = "containers";

  /** Runs whole clusters in the lab. Runs each night. */
  public static final String LAB = "lab";

  private TestLevel() {}
}
