package dev.drover.model.status;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * States for each service whether it could fail over now.
 *
 * @param computedAt the time of the state that was simulated; null if none was
 * @param limitation why the answer is not current or not complete; null if it is both
 */
public record ClusterReadiness(
    List<ServiceReadiness> services,
    @Nullable Instant computedAt,
    @Nullable Limitation limitation) {
  /** Lists the answers for a whole cluster. */
  public enum Verdict {
    READY,
    NOT_READY,
    UNKNOWN
  }

  /** Lists why an answer cannot be relied on. */
  public enum Limitation {
    NO_LEADER,
    /** The cluster has changed since the last simulation, or none has ended yet. */
    OUTDATED,
    /** Some faults were not simulated. */
    INCOMPLETE,
    /** The rules have failed in a simulation. */
    FAILED
  }

  /** Returns an answer without any service. */
  public static ClusterReadiness unknown(Limitation limitation) {
    return new ClusterReadiness(List.of(), null, limitation);
  }

  public ClusterReadiness outdated() {
    return new ClusterReadiness(services, computedAt, Limitation.OUTDATED);
  }

  /** A known obstacle counts until a later simulation has found it gone. */
  public Verdict verdict() {
    if (services.stream().anyMatch(ServiceReadiness::isAtRisk)) {
      return Verdict.NOT_READY;
    }
    return limitation == null ? Verdict.READY : Verdict.UNKNOWN;
  }
}
