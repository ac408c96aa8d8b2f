package dev.drover.daemon.execution;

import dev.drover.fencing.FencingResult;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Keeps a node from being fenced twice for one cause. Fencing the leader, or a member of a pair,
 * ends the term before the result is recorded. The next leader then repeats an operator's request,
 * and the survivor of a pair fences before it takes over. Any other request reaches the device.
 */
final class RecentFencingAttempts {
  /** How long a success answers a repeated request. An election takes far less time. */
  static final Duration VALIDITY = Duration.ofSeconds(30);

  /** How long it counts for a takeover, which begins only after the node timeout. */
  static final Duration VALIDITY_FOR_TAKEOVER = Duration.ofMinutes(2);

  private record Outcome(FencingResult result, Instant time) {}

  private record Attempt(FencingAssignment assignment, CompletableFuture<Outcome> outcome) {}

  private final InstantSource monotonicClock;
  private final Map<String, Attempt> attemptsByNode = new HashMap<>();

  /** When each node that is silent now was last heard, at the latest. */
  private final Map<String, Instant> silentSince = new HashMap<>();

  RecentFencingAttempts(InstantSource monotonicClock) {
    this.monotonicClock = monotonicClock;
  }

  /** Joins the attempt that an assignment repeats, or else starts one. */
  synchronized CompletableFuture<FencingResult> joinOrStart(
      FencingAssignment assignment, Supplier<CompletableFuture<FencingResult>> start) {
    Attempt attempt = attemptsByNode.get(assignment.target());
    if (attempt == null || !answers(attempt, assignment)) {
      attempt =
          new Attempt(
              assignment,
              start.get().thenApply(result -> new Outcome(result, monotonicClock.instant())));
      attemptsByNode.put(assignment.target(), attempt);
    }
    return attempt.outcome().thenApply(Outcome::result);
  }

  private boolean answers(Attempt attempt, FencingAssignment assignment) {
    FencingAssignment earlier = attempt.assignment();
    boolean repeatsRequest =
        assignment.operatorRequest() != null
            && assignment.operatorRequest().equals(earlier.operatorRequest());
    boolean takesOverFromLeader = isTakeover(assignment) && !isTakeover(earlier);
    if (!earlier.action().equals(assignment.action()) || !(repeatsRequest || takesOverFromLeader)) {
      return false;
    }
    if (!attempt.outcome().isDone()) {
      return true;
    }
    Outcome outcome = attempt.outcome().join();
    Duration age = Duration.between(outcome.time(), monotonicClock.instant());
    if (repeatsRequest && outcome.result().hasSucceeded() && age.compareTo(VALIDITY) < 0) {
      return true;
    }
    return takesOverFromLeader
        && outcome.result().certainty() == FencingResult.Certainty.SUCCEEDED
        && age.compareTo(VALIDITY_FOR_TAKEOVER) < 0
        && silentSince.getOrDefault(assignment.target(), Instant.MAX).isBefore(outcome.time());
  }

  private static boolean isTakeover(FencingAssignment assignment) {
    return assignment.token().equals(LeaderToken.NONE);
  }

  /** Forgets the attempt for a node, which may have started again since the device acted. */
  synchronized void nodeReachable(String node) {
    attemptsByNode.remove(node);
    silentSince.remove(node);
  }

  /** Notes that no heartbeat of a node has arrived for at least some time. */
  synchronized void nodeSilent(String node, Duration silence) {
    silentSince.put(node, monotonicClock.instant().minus(silence));
  }
}
