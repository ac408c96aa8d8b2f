package dev.drover.daemon.execution;

import dev.drover.fencing.FencingResult;
import dev.drover.protocol.FencingAssignment;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Carries out an operator's request to fence a node once. Fencing the leader, or a member of a
 * pair, ends the term before the result is recorded, so the successor repeats the request. Any
 * other request reaches the device.
 */
final class RequestedFencingAttempts {
  /** How long a success answers a repetition. An election takes far less time. */
  static final Duration VALIDITY = Duration.ofSeconds(30);

  private record Outcome(FencingResult result, Instant time) {}

  private record Attempt(String request, String action, CompletableFuture<Outcome> outcome) {}

  private final InstantSource monotonicClock;
  private final Map<String, Attempt> attemptsByNode = new HashMap<>();

  RequestedFencingAttempts(InstantSource monotonicClock) {
    this.monotonicClock = monotonicClock;
  }

  /** Joins the attempt that an assignment repeats, or else starts one. */
  synchronized CompletableFuture<FencingResult> joinOrStart(
      FencingAssignment assignment, Supplier<CompletableFuture<FencingResult>> start) {
    Attempt attempt = attemptsByNode.remove(assignment.target());
    String request = assignment.operatorRequest();
    if (request == null) {
      return start.get();
    }
    if (attempt == null || !answers(attempt, assignment)) {
      attempt =
          new Attempt(
              request,
              assignment.action(),
              start.get().thenApply(result -> new Outcome(result, monotonicClock.instant())));
    }
    attemptsByNode.put(assignment.target(), attempt);
    return attempt.outcome().thenApply(Outcome::result);
  }

  private boolean answers(Attempt attempt, FencingAssignment assignment) {
    if (!attempt.request().equals(assignment.operatorRequest())
        || !attempt.action().equals(assignment.action())) {
      return false;
    }
    if (!attempt.outcome().isDone()) {
      return true;
    }
    Outcome outcome = attempt.outcome().join();
    return outcome.result().hasSucceeded()
        && monotonicClock.instant().isBefore(outcome.time().plus(VALIDITY));
  }

  /** Forgets the attempt for a node, which may have started again since the device acted. */
  synchronized void nodeReachable(String node) {
    attemptsByNode.remove(node);
  }
}
