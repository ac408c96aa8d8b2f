package dev.drover.controller.transition;

import dev.drover.model.fact.ExecutionLimitKind;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.state.StatusDraft;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Computes when to retry fencing that has failed.
 *
 * @param action what failed: {@code off}, {@code reboot} or {@code on}
 * @param failures the number of failures in a row
 * @param maxAttempts the number of failures after which fencing is retried once a minute only
 */
public record FencingRetry(String node, String action, int failures, int maxAttempts) {
  private static final Duration FIRST_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_DELAY = Duration.ofSeconds(10);
  private static final Duration GIVEN_UP_DELAY = Duration.ofMinutes(1);
  private static final Set<NodeFlag<Integer>> FLAGS =
      Set.of(NodeFlag.FENCING_FAILURES, NodeFlag.UNFENCING_FAILURES);

  /** Creates the retry after that many failures in a row. */
  public static FencingRetry afterFailures(
      int failures, String node, String verb, ExecutionPolicy executionPolicy) {
    return new FencingRetry(
        node, verb, failures, executionPolicy.limit(ExecutionLimitKind.FENCING_ATTEMPTS));
  }

  /** Returns the recorded number of failures in a row. */
  public static int failures(ClusterState state, String node, String verb) {
    return state.status().findNode(node).map(recorded -> recorded.get(flag(verb), 0)).orElse(0);
  }

  /** Removes the recorded failures of all nodes that do not need fencing any more. */
  public static ClusterState forgetFailures(ClusterState state, Predicate<String> isWanted) {
    List<NodeState> recovered =
        state.status().nodes().stream()
            .filter(recorded -> FLAGS.stream().anyMatch(recorded::has))
            .filter(recorded -> !isWanted.test(recorded.name()))
            .toList();
    if (recovered.isEmpty()) {
      return state;
    }
    StatusDraft draft = new StatusDraft(state);
    recovered.forEach(
        recorded -> FLAGS.forEach(draft.node(recorded.name(), recorded.remote())::remove));
    return draft.toState();
  }

  private static NodeFlag<Integer> flag(String verb) {
    return verb.equals("on") ? NodeFlag.UNFENCING_FAILURES : NodeFlag.FENCING_FAILURES;
  }

  /**
   * Returns the time to wait before the next attempt. It doubles with each failure, up to a
   * maximum.
   */
  public Duration delay() {
    if (failures == 0) {
      return Duration.ZERO;
    }
    if (failures >= maxAttempts) {
      return GIVEN_UP_DELAY;
    }
    Duration delay = FIRST_DELAY.multipliedBy(1L << Math.min(failures - 1, 10));
    return delay.compareTo(MAX_DELAY) < 0 ? delay : MAX_DELAY;
  }

  /**
   * Records the failures in the state of the node. A node that has never reported gets no record,
   * because it would then no longer count as never seen.
   */
  public ClusterState recordFailures(ClusterState state) {
    if (state.status().findNode(node).isEmpty()) {
      return state;
    }
    StatusDraft status = new StatusDraft(state);
    status.node(node).set(flag(action), failures);
    return status.toState();
  }

  /** Describes the failure once, when the maximum number of attempts is reached. */
  public Optional<String> givenUpEvent() {
    return failures == maxAttempts
        ? Optional.of(
            "%s: %s failed %d times in a row (retried every %d s from now on)"
                .formatted(
                    node,
                    FencingActionDetails.nameOf(action),
                    maxAttempts,
                    GIVEN_UP_DELAY.toSeconds()))
        : Optional.empty();
  }
}
