package dev.drover.daemon.leader;

import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.OperationAssignment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Gives each assigned operation a deadline, and asks its node about it meanwhile.
 *
 * <p>An operation is overdue if its result is missing after its timeout. It may wait behind others
 * on its node, so it expires only if the node does not report either. The time never jumps.
 */
public final class OperationDeadlines {
  static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /** The first pause between two questions about an operation. Each next one is twice as long. */
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(3);

  private static final Duration MAX_PAUSE = Duration.ofSeconds(20);

  /** The time to kill an agent after its timeout, and to send the result. */
  private static final Duration RESULT_TIME = Duration.ofSeconds(10);

  /** Longer than systemd needs to replace a daemon that hangs. */
  static final Duration MAX_SILENCE = Duration.ofMinutes(1);

  /** A probe normally takes less than a second. */
  private static final Duration SLOW_TIME = Duration.ofSeconds(10);

  /** What the leader must do after a check. */
  record Outcome(Set<String> nodesToAsk, List<OperationAssignment> expired) {}

  private static final class Wait {
    private final OperationAssignment assignment;
    private final Instant since;
    private Instant deadline;
    private Instant lastReport;
    private Instant nextQuestion;
    private Duration pause = FIRST_PAUSE;

    private Wait(OperationAssignment assignment, Instant now) {
      this.assignment = assignment;
      this.since = now;
      this.deadline = deadlineOf(assignment);
      this.lastReport = now;
      this.nextQuestion = now.plus(pause);
    }

    private Instant deadlineOf(OperationAssignment running) {
      return since
          .plusMillis(running.call().delayMs())
          .plusMillis(running.call().timeoutMs())
          .plus(RESULT_TIME);
    }

    /** Adopts the timeout with which the node runs the operation, if that is longer. */
    private void extendTo(OperationAssignment running) {
      deadline = Collections.max(List.of(deadline, deadlineOf(running)));
    }
  }

  private record Key(LeaderToken token, long number) {}

  /** The operations of each node. */
  private Map<String, Map<Key, Wait>> waits = Map.of();

  /**
   * Compares the deadlines with the operations that have no result now.
   *
   * @param maxSilence how long a node need not report
   */
  Outcome check(List<OperationAssignment> pending, Duration maxSilence, Instant now) {
    Map<String, Map<Key, Wait>> next = new TreeMap<>();
    Outcome outcome = new Outcome(new TreeSet<>(), new ArrayList<>());
    for (OperationAssignment assignment : pending) {
      String node = assignment.operation().node();
      Key key = new Key(assignment.token(), assignment.number());
      Wait wait =
          Objects.requireNonNullElseGet(
              waits.getOrDefault(node, Map.of()).get(key), () -> new Wait(assignment, now));
      wait.extendTo(assignment);
      next.computeIfAbsent(node, first -> new LinkedHashMap<>()).put(key, wait);
      if (now.isAfter(wait.deadline) && now.isAfter(wait.lastReport.plus(maxSilence))) {
        outcome.expired().add(assignment);
      } else if (!now.isBefore(wait.nextQuestion)) {
        outcome.nodesToAsk().add(node);
        wait.pause = Collections.min(List.of(wait.pause.multipliedBy(2), MAX_PAUSE));
        wait.nextQuestion = now.plus(wait.pause);
      }
    }
    waits = next;
    return outcome;
  }

  /** Follows the operations that a node runs itself, and returns whether one is overdue. */
  public boolean isAnyOverdue(List<OperationAssignment> running, Instant now) {
    check(running, MAX_SILENCE, now);
    return !overdue(now).isEmpty();
  }

  /**
   * Handles the report of a node, which shows that its operations are not forgotten.
   *
   * @param running its operations, with the timeouts that they have there
   */
  void reported(String node, List<OperationAssignment> running, Instant now) {
    for (Wait wait : waits.getOrDefault(node, Map.of()).values()) {
      wait.lastReport = now;
      running.stream().filter(wait.assignment::isSameOperation).forEach(wait::extendTo);
    }
  }

  /** Returns the operations that were overdue at the last check. */
  List<OperationAssignment> overdue(Instant now) {
    return select(wait -> now.isAfter(wait.deadline));
  }

  /** Returns the operations that have had no result for a while, but are not overdue yet. */
  List<OperationAssignment> slow(Instant now) {
    return select(wait -> now.isAfter(wait.since.plus(SLOW_TIME)) && !now.isAfter(wait.deadline));
  }

  private List<OperationAssignment> select(Predicate<Wait> condition) {
    return waits.values().stream()
        .flatMap(ofNode -> ofNode.values().stream())
        .filter(condition)
        .map(wait -> wait.assignment)
        .toList();
  }
}
