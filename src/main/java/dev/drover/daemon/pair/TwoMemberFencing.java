package dev.drover.daemon.pair;

import static dev.drover.model.status.Claim.Evidence.RUNNING;

import dev.drover.controller.ClaimEnforcer;
import dev.drover.controller.DecisionFailedException;
import dev.drover.controller.TransitionPlanner;
import dev.drover.controller.transition.FencingActionDetails;
import dev.drover.controller.transition.RequestedFencing;
import dev.drover.controller.transition.WatchdogFencingTimeout;
import dev.drover.daemon.core.LostNodeMarker;
import dev.drover.daemon.core.NodeContext;
import dev.drover.explanation.reason.Sentences;
import dev.drover.fencing.FencingResult.Certainty;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fences the lost member of a two-member cluster, and retries until that member is known to be off.
 * Only then may this member continue alone. On the event loop only.
 */
final class TwoMemberFencing {
  private static final Duration FIRST_RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration MAX_RETRY_INTERVAL = Duration.ofSeconds(16);

  private final NodeContext context;
  private final String peer;
  private final TransitionPlanner planner;
  private final Supplier<ClusterState> knownState;
  private final FencingTiming timing;
  private final Supplier<CompletableFuture<Void>> confirmDisk;
  private final Consumer<Runnable> retryWhenReachable;
  private final BiConsumer<String, String> onPoweredOff;
  private final Consumer<FencingRecord> onFailure;
  private @Nullable ClusterState basis;
  private @Nullable ClusterState lostState;
  private Duration retryInterval = FIRST_RETRY_INTERVAL;

  /** Why the rules have the member fenced; empty if they do not. */
  private String fencingReason = "";

  private @Nullable String lastError;
  private int failedAttempts;
  private boolean isAttemptRunning;
  private @Nullable Runnable onCancelled;
  private boolean isEnded;

  /**
   * Creates a fencing that has not started.
   *
   * @param knownState the last known state, in which the member is not lost yet. A member that
   *     keeps restarting still commits changes
   * @param confirmDisk completes when this member knows that its disk has not hung unnoticed
   * @param retryWhenReachable runs the next attempt once this node reaches its network
   * @param onPoweredOff receives what the device has done, and how it is known that the member is
   *     off
   * @param onFailure receives each failed attempt, which no leader records
   */
  TwoMemberFencing(
      NodeContext context,
      String peer,
      TransitionPlanner planner,
      Supplier<ClusterState> knownState,
      FencingTiming timing,
      Supplier<CompletableFuture<Void>> confirmDisk,
      Consumer<Runnable> retryWhenReachable,
      BiConsumer<String, String> onPoweredOff,
      Consumer<FencingRecord> onFailure) {
    this.context = context;
    this.peer = peer;
    this.planner = planner;
    this.knownState = knownState;
    this.timing = timing;
    this.confirmDisk = confirmDisk;
    this.retryWhenReachable = retryWhenReachable;
    this.onPoweredOff = onPoweredOff;
    this.onFailure = onFailure;
  }

  /** The delay of the fencing depends on where services run. */
  private static ClusterState withPeerLost(ClusterState state, String peer, Instant now) {
    return LostNodeMarker.withMemberLost(
        ClaimEnforcer.withHistories(state, (node, claim) -> claim.evidence() == RUNNING, now),
        peer);
  }

  /** Returns the same object while nothing has changed, so that no retry is recorded as new. */
  private ClusterState stateWithPeerLost() {
    ClusterState known = knownState.get();
    if (known != basis || lostState == null) {
      basis = known;
      lostState = withPeerLost(known, peer, context.clock().instant());
    }
    return lostState;
  }

  private static Optional<Action> findFencing(Decision decision, String peer) {
    return decision.transition().executedActions().stream()
        .filter(each -> each.kind() == ExecutorKind.FENCE && peer.equals(each.node()))
        .findFirst();
  }

  /** Returns the fencing of a member if the rules would delay it, so that it wins a race. */
  static Optional<FencingActionDetails> findDelayedFencing(
      String peer, TransitionPlanner planner, ClusterState state, Instant now) {
    try {
      return findFencing(planner.plan(withPeerLost(state, peer, now), now).decision(), peer)
          .map(FencingActionDetails::of)
          .filter(details -> !details.delay().isZero());
    } catch (DecisionFailedException reported) {
      return Optional.empty();
    }
  }

  /** Returns whether the member is being fenced, or will be again. */
  boolean isFencing() {
    return !isEnded && !fencingReason.isEmpty();
  }

  /** Asks the rules whether the member is to be fenced, and does so. */
  void start() {
    if (isEnded) {
      return;
    }
    // With a hung disk, this member would turn off the only one that can continue.
    CompletableFuture<Void> disk = confirmDisk.get();
    if (!disk.isDone()) {
      var unused = disk.thenRun(() -> context.loop().execute(this::start));
      return;
    }
    ClusterState state = stateWithPeerLost();
    Decision decision;
    try {
      decision = planner.plan(state, context.clock().instant()).decision();
    } catch (DecisionFailedException reported) {
      context.loop().schedule(FIRST_RETRY_INTERVAL, () -> retryWhenReachable.accept(this::start));
      return;
    }
    Optional<Action> fencingAction = findFencing(decision, peer);
    if (fencingAction.isEmpty()) {
      context
          .logger()
          .warn(
              "`%s` is lost and the rules do not fence it: nothing is started here%nhint: nodes are fenced only with a device, and while a resource is managed; if it is off, run `drover stonith confirm --it-is-off %1$s`"
                  .formatted(peer));
      context.loop().schedule(MAX_RETRY_INTERVAL, () -> retryWhenReachable.accept(this::start));
      return;
    }
    planner.adoptLastDecision(null);
    Action action = fencingAction.get();
    FencingActionDetails details = FencingActionDetails.of(action);
    fencingReason =
        RequestedFencing.id(knownState.get(), peer).isPresent()
            ? "fencing was requested by an operator"
            : Objects.requireNonNullElse(action.reason(), "it is lost");
    context.logger().warn("fence %s: %s".formatted(peer, Sentences.ofReported(fencingReason)));
    // Only devices can fence here: a watchdog counts only if a majority stops renewing its lease.
    String watchdogProblem =
        decision.executionPolicy().watchdogTimeout().isZero()
            ? ""
            : "; " + WatchdogFencingTimeout.quorumProblem(2);
    isAttemptRunning = true;
    Duration wait =
        timing.start(
            new FencingAssignment(
                    LeaderToken.NONE,
                    0,
                    peer,
                    details.action(),
                    details.delay().toMillis(),
                    0,
                    decision.executionPolicy().fencingTimeout().toMillis(),
                    decision.executionPolicy().fencingLevels().get(peer))
                .withSkippableDelay(details.skippableDelay())
                .forOperatorRequest(RequestedFencing.id(knownState.get(), peer).orElse(null))
                .forMember(context.node(), decision.executionPolicy().deviceAccess()),
            state,
            (certainty, reason) ->
                context
                    .loop()
                    .execute(() ->
                        fencingEnded(
                            details.action(),
                            certainty,
                            certainty == Certainty.FAILED ? reason + watchdogProblem : reason)));
    notePeerThatCannotFence(wait, decision);
  }

  /**
   * The wait lets a working peer fence first. If it is known to be unable to, outlasting the wait
   * does not show that the peer has stopped working. A peer that is seen off ends it earlier.
   */
  private void notePeerThatCannotFence(Duration wait, Decision decision) {
    ClusterState known = knownState.get();
    Instant now = context.clock().instant();
    boolean cannotFence =
        known
            .status()
            .findNode(peer)
            .filter(node ->
                KnownFencingFaults.prevent(
                    node, context.node(), known, decision.executionPolicy(), now))
            .isPresent();
    if (cannotFence && !wait.isZero()) {
      context
          .loop()
          .schedule(
              wait,
              () -> {
                if (!isEnded) {
                  context.statistics().fencingWasImpossible();
                }
              });
    }
  }

  private void fencingEnded(String action, Certainty certainty, String reason) {
    isAttemptRunning = false;
    boolean hasFailed = certainty == Certainty.FAILED;
    context
        .logger()
        .warn("fencing %s %s: %s".formatted(peer, hasFailed ? "failed" : "done", reason));
    if (isEnded) {
      return;
    }
    if (onCancelled != null && certainty != Certainty.SUCCEEDED) {
      cancel(onCancelled);
    } else if (certainty == Certainty.ISOLATED) {
      timing.end();
      // A member that still has power may continue alone as well, and then the logs diverge.
      context
          .logger()
          .warn(
              "this member does not continue alone: `%s` still has power, because its fencing only isolates it (%s)%nhint: power it off, and run `drover stonith confirm --it-is-off %s`"
                  .formatted(peer, reason, peer));
    } else if (!hasFailed) {
      end();
      onPoweredOff.accept(
          action,
          "fencing %s done: %s; because %s"
              .formatted(peer, reason, Sentences.ofPastFencing(peer, fencingReason)));
    } else {
      lastError = reason;
      failedAttempts++;
      onFailure.accept(
          new FencingRecord(
              peer, action, false, context.node(), reason, context.currentTimeMillis()));
      context.loop().schedule(retryInterval, () -> retryWhenReachable.accept(this::start));
      Duration doubled = retryInterval.multipliedBy(2);
      retryInterval = doubled.compareTo(MAX_RETRY_INTERVAL) > 0 ? MAX_RETRY_INTERVAL : doubled;
    }
  }

  /**
   * Starts no further attempt, because the member is back. A device that was called may still cut
   * its power, so the present attempt must end first.
   *
   * @param whenCancelled runs after that attempt, unless it proves that the member is off
   */
  void cancel(Runnable whenCancelled) {
    onCancelled = whenCancelled;
    if (!isAttemptRunning) {
      end();
      whenCancelled.run();
    }
  }

  /** Returns why the latest attempt has failed, by the member's name; empty before a failure. */
  Map<String, String> errors() {
    return lastError == null ? Map.of() : Map.of(peer, lastError);
  }

  int failedAttempts() {
    return failedAttempts;
  }

  boolean isCancelled() {
    return onCancelled != null;
  }

  boolean isAttemptRunning() {
    return isAttemptRunning;
  }

  /** Starts no further attempt, and ignores the result of the present one. */
  void end() {
    isEnded = true;
    timing.end();
  }
}
