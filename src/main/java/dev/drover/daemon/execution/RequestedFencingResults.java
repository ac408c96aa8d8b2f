package dev.drover.daemon.execution;

import dev.drover.controller.PreviousLeaderFencing;
import dev.drover.controller.transition.RequestedFencing;
import dev.drover.fencing.FencingResult;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.FencingAssignment;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Keeps the result of a fencing that an operator has requested. The loss of the node can end the
 * leader's term before the result is recorded, and whoever decides next would fence it again.
 * Thread-safe.
 */
final class RequestedFencingResults {
  /** Long enough to notice the loss of the node, and to elect a leader. */
  private static final Duration MAX_AGE = Duration.ofSeconds(20);

  /** The attempt to end one run of a node's daemon. */
  private record Attempt(
      String startId,
      String action,
      boolean wasRequested,
      CompletableFuture<FencingResult> result,
      CompletableFuture<Instant> end) {}

  private final InstantSource monotonicClock;
  private final Map<String, Attempt> attempts = new ConcurrentHashMap<>();

  RequestedFencingResults(InstantSource monotonicClock) {
    this.monotonicClock = monotonicClock;
  }

  /** Returns the running or just successful attempt for the same request, or else starts one. */
  CompletableFuture<FencingResult> joinOrStart(
      FencingAssignment assignment,
      ClusterState state,
      Supplier<CompletableFuture<FencingResult>> start) {
    String node = assignment.target();
    String startId = PreviousLeaderFencing.latestStartId(state, node);
    if (startId == null) {
      forget(node);
      return start.get();
    }
    boolean isRequested = RequestedFencing.operator(state, node).isPresent();
    // Every attempt is kept, because an assignment can arrive before the state with its request.
    Attempt earlier = attempts.get(node);
    if (earlier != null
        && (isRequested || earlier.wasRequested)
        && earlier.startId.equals(startId)
        && earlier.action.equals(assignment.action())
        && isCurrent(earlier)) {
      return earlier.result;
    }
    CompletableFuture<FencingResult> result = start.get();
    attempts.put(
        node,
        new Attempt(
            startId,
            assignment.action(),
            isRequested,
            result,
            result.thenApply(ended -> monotonicClock.instant())));
    return result;
  }

  private boolean isCurrent(Attempt attempt) {
    Instant now = monotonicClock.instant();
    return !attempt.result.isDone()
        || (attempt.result.join().certainty() == FencingResult.Certainty.SUCCEEDED
            && attempt.end.getNow(now).plus(MAX_AGE).isAfter(now));
  }

  /** Drops the attempt for a node, which may have started again since the device acted. */
  void forget(String node) {
    attempts.remove(node);
  }
}
