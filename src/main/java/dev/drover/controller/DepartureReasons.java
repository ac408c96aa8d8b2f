package dev.drover.controller;

import dev.drover.explanation.reason.Sentences;
import dev.drover.model.Role;
import dev.drover.model.fact.MoveCause;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClusterMemory.Location;
import dev.drover.model.status.ClusterMemory.Move;
import dev.drover.model.task.Task;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Asks a decision why it moves or restarts healthy resources, so that {@code drover why} can still
 * tell when the rule or score that decided is gone.
 *
 * <p>The answer takes a second decision. It is asked for once for each move, for a restart until
 * that has begun, never while a failover waits, and not in very large clusters. A restart during a
 * recovery is explained when the recovery is over.
 */
final class DepartureReasons {
  private static final int MAX_PRIMITIVES = 500;

  private final Decision decision;
  private final Map<String, Location> unexplained = new TreeMap<>();
  private final Set<String> stopped = new HashSet<>();
  private final Set<String> demoted = new HashSet<>();
  private final Map<String, PostponedRestart> postponed;
  private boolean isFailover;
  private boolean hasFailedToExplain;

  /** A decision that restarts a resource during a recovery, and the location before that. */
  record PostponedRestart(Decision decision, Location before) {
    /** Returns a later location with the reason of this restart; empty if that did not happen. */
    Optional<Location> explain(String name, Location now) {
      Move restart = now.restart();
      return restart == null
              || restart.equals(before.restart())
              || !Sentences.DURING_RECOVERY.equals(restart.reason())
          ? Optional.empty()
          : new DepartureReasons(decision, Map.of()).ask(name, now).map(now::withRestartReason);
    }
  }

  /**
   * Creates the reasons of one decision.
   *
   * @param postponed the restarts that are not explained yet, by name; this class adds to them
   */
  DepartureReasons(Decision decision, Map<String, PostponedRestart> postponed) {
    this.postponed = postponed;
    this.decision = decision;
    for (Action action : decision.transition().executedActions()) {
      isFailover |= action.kind() == Action.ExecutorKind.FENCE;
      if (action.task() == Task.STOP || action.task() == Task.DEMOTE) {
        (action.task() == Task.STOP ? stopped : demoted).add(String.valueOf(action.resource()));
      }
    }
  }

  /**
   * Notes whether a location needs a reason, and returns it without one that no longer applies.
   *
   * @param stays whether the resource has its role there, and is to have it there next
   * @param hasNextNode whether it is to have its role on any node
   * @param hasOwnFailure whether the history says why a failed primitive is recovered
   */
  Location note(
      String name,
      Location location,
      List<ResourceAssessment> instances,
      boolean stays,
      boolean hasNextNode,
      Predicate<ResourceAssessment> hasOwnFailure) {
    Set<String> leaving = location.role() == Role.PROMOTED ? demoted : stopped;
    boolean restarts = false;
    boolean isRecovered = false;
    boolean hasFailed = false;
    boolean isBusy = false;
    for (ResourceAssessment instance : instances) {
      restarts |= stays && leaving.contains(instance.id());
      if (instance.failed()
          && (stopped.contains(instance.id()) || demoted.contains(instance.id()))) {
        isRecovered = true;
        hasFailed |= hasOwnFailure.test(instance);
      }
      isBusy |= instance.pending() != null && instance.pending().task() != Task.MONITOR;
    }
    MoveCause departure = location.departure();
    isFailover |=
        isRecovered
            || (hasNextNode
                && (departure == MoveCause.NODE_LOST || departure == MoveCause.FAILURE));
    // Until a restart has begun, a new decision may need it for another reason.
    boolean mayHaveNewReason = !hasReason(location) || (restarts && !isBusy);
    boolean isPostponed = location.reason() != null && postponed.containsKey(name);
    boolean needsReason = restarts ? !hasFailed && !isPostponed : departure == MoveCause.PLACEMENT;
    if (mayHaveNewReason && needsReason) {
      unexplained.put(name, location);
    }
    boolean isSettled = !restarts && !isBusy;
    boolean hasOutdatedReason = location.reason() != null && stays && (hasFailed || isSettled);
    return hasOutdatedReason ? location.withReason(null) : location;
  }

  private static boolean hasReason(Location location) {
    return location.reason() != null && !Sentences.DURING_RECOVERY.equals(location.reason());
  }

  /** Returns the noted locations with their reasons, by name. */
  Map<String, Location> explain() {
    Map<String, Location> explained = new TreeMap<>();
    unexplained.forEach((name, location) ->
        findReason(name, location)
            .filter(reason -> !reason.equals(location.reason()))
            .ifPresent(reason -> explained.put(name, location.withReason(reason))));
    return explained;
  }

  private Optional<String> findReason(String name, Location location) {
    if (!isFailover) {
      return ask(name, location);
    }
    if (hasReason(location)) {
      return Optional.empty();
    }
    if (location.departure() == null) {
      postponed.put(name, new PostponedRestart(decision, location));
    }
    return Optional.of(Sentences.DURING_RECOVERY);
  }

  private Optional<String> ask(String name, Location location) {
    if (hasFailedToExplain || decision.placements().size() > MAX_PRIMITIVES) {
      return Optional.empty();
    }
    try {
      return decision.explanation().explainDeparture(name, location.role(), location.node());
    } catch (RuntimeException | StackOverflowError unexplainable) {
      // The decision must be carried out all the same.
      hasFailedToExplain = true;
      return Optional.empty();
    }
  }
}
