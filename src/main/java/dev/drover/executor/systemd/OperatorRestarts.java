package dev.drover.executor.systemd;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tells a restart by an operator or a package from a failure. Only the former is a job of systemd.
 * A unit is followed from the first monitor that finds it running under the default guard.
 *
 * <p>Only the agent's thread uses this class.
 */
final class OperatorRestarts {
  /** How long a monitor waits for the start that may follow a stop, as in a package's upgrade. */
  static final Duration MAX_PAUSE = Duration.ofSeconds(30);

  private final Map<String, String> invocations = new HashMap<>();
  private final Set<String> unitsWithJobs = new HashSet<>();

  /** Handles the signal that a job of a unit was queued or has ended. */
  void jobChanged(String unit) {
    if (invocations.containsKey(unit)) {
      unitsWithJobs.add(unit);
    }
  }

  /** Whether a unit has had a job since it was last seen running. */
  boolean hasHadJob(String unit) {
    return unitsWithJobs.contains(unit);
  }

  /** Records a running unit, and returns whether it was started again since the last call. */
  boolean observeRunning(String unit, ServiceState service) {
    String invocation = service.invocation().orElse("");
    String previous = invocations.put(unit, invocation);
    unitsWithJobs.remove(unit);
    return previous != null && !previous.equals(invocation);
  }

  void forget(String unit) {
    invocations.remove(unit);
    unitsWithJobs.remove(unit);
  }
}
