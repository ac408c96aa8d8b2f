package dev.drover.model.status;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * States for each service whether it could fail over now.
 *
 * @param computedAt the time of the state that was simulated; null if none was
 * @param limitation why the answer is not current or not complete; null if it is both
 * @param examinations what the nodes have examined, and what is only assumed
 * @param missingVotes a clause for each member or witness whose vote does not work
 */
public record ClusterReadiness(
    List<ServiceReadiness> services,
    @Nullable Instant computedAt,
    @Nullable Limitation limitation,
    List<ExaminationState> examinations,
    List<String> missingVotes) {
  /** Creates the result of a simulation, which lists no examinations. */
  public ClusterReadiness(
      List<ServiceReadiness> services,
      @Nullable Instant computedAt,
      @Nullable Limitation limitation) {
    this(services, computedAt, limitation, List.of(), List.of());
  }

  /** Adds the examinations. The answer is outdated while one of them has no result yet. */
  public ClusterReadiness withExaminations(List<ExaminationState> states) {
    boolean isPending =
        states.stream().anyMatch(each -> each.verdict() == ExaminationState.Verdict.PENDING);
    return new ClusterReadiness(
        services,
        computedAt,
        limitation == null && isPending ? Limitation.OUTDATED : limitation,
        states,
        missingVotes);
  }

  /** Replaces the missing votes. */
  public ClusterReadiness withMissingVotes(List<String> clauses) {
    return new ClusterReadiness(services, computedAt, limitation, examinations, clauses);
  }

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

  /** Returns an outdated answer that has a service at risk. What is known of its risk stays. */
  public ClusterReadiness withRisk(ServiceReadiness risk, Instant time) {
    Map<String, ServiceReadiness> byName = new LinkedHashMap<>();
    services.forEach(service -> byName.put(service.service(), service));
    byName.merge(risk.service(), risk, (known, found) -> known.isAtRisk() ? known : found);
    return new ClusterReadiness(
        List.copyOf(byName.values()), computedAt == null ? time : computedAt, Limitation.OUTDATED);
  }

  /**
   * A known obstacle counts until a later simulation has found it gone. Every vote is needed, even
   * if the services would survive the loss of their own nodes, because any member may be next.
   */
  public Verdict verdict() {
    if (!missingVotes.isEmpty() || services.stream().anyMatch(ServiceReadiness::isAtRisk)) {
      return Verdict.NOT_READY;
    }
    return limitation == null ? Verdict.READY : Verdict.UNKNOWN;
  }
}
