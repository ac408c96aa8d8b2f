package dev.drover.explanation;

import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.SubjectExplanation.Cause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds settings and failures that leave a resource no place, and of which none is superfluous.
 *
 * <p>A set <i>suffices</i> if the goal is still missed when all other {@link Restrictions} are
 * removed. The search begins with all of them, and drops ever smaller runs for as long as the rest
 * suffices. In the end, no single one can be dropped.
 */
final class ProofFinder {
  /** With fewer trials, hardly any search would end. */
  private static final int MIN_TRIALS = 8;

  private static final int MAX_TRIALS = 150;

  /** Each trial is a decision, whose time grows with the number of resources. */
  private static final int RESOURCES_IN_ALL_TRIALS = 5_000;

  private final ExplanationContext present;
  private final String primitive;
  private final Goal goal;
  private final Restrictions restrictions;
  private final Map<Set<StateReference>, Boolean> suffices = new HashMap<>();
  private int remainingTrials;

  /**
   * Creates a finder.
   *
   * @param present the decision that misses the goal
   * @param primitive the id of the primitive that does not run, or is not promoted
   */
  ProofFinder(ExplanationContext present, String primitive, Goal goal) {
    this.present = present;
    this.primitive = primitive;
    this.goal = goal;
    this.restrictions = new Restrictions(present);
    long resources = present.decision.assessment().allResources().count();
    int affordable = (int) (RESOURCES_IN_ALL_TRIALS / Math.max(1, resources));
    this.remainingTrials = Math.min(MAX_TRIALS, affordable);
  }

  /**
   * Returns the set. It is empty if the cause is neither a setting nor a failure, or if the trials
   * or the tries of a search for places do not suffice.
   */
  List<Cause> find() {
    if (remainingTrials < MIN_TRIALS || isUndecided(present)) {
      return List.of();
    }
    restrictions.addAll(goal.findObstacles(present));
    List<StateReference> cited = restrictions.list();
    restrictions.addAllThatMayAffect(primitive);
    if (!addHiddenObstacles() || !suffices(restrictions.list())) {
      return List.of();
    }
    List<StateReference> proof = shrink(suffices(cited) ? cited : restrictions.list());
    if (remainingTrials < 0 || isUndecided(present.decideWithout(restrictions.except(proof)))) {
      return List.of();
    }
    return proof.stream().map(restrictions::describe).toList();
  }

  private boolean isUndecided(ExplanationContext context) {
    return context.trace.scores().isUndecided(primitive);
  }

  /**
   * Adds the obstacles that appear only when others are gone. Returns whether the goal is reached
   * without all of them.
   */
  private boolean addHiddenObstacles() {
    while (remainingTrials-- > 0) {
      if (goal.isReachedWithout(present, restrictions.list())) {
        suffices.put(Set.of(), false);
        return true;
      }
      ExplanationContext unrestricted = present.decideWithout(restrictions.list());
      if (!restrictions.addAll(goal.findObstacles(unrestricted))) {
        return false;
      }
    }
    return false;
  }

  private List<StateReference> shrink(List<StateReference> sufficient) {
    List<StateReference> kept = sufficient;
    for (int length = kept.size() / 2; length > 1; length /= 2) {
      kept = dropRuns(kept, length);
    }
    // To drop one restriction can make another superfluous that was needed before.
    int sizeBefore;
    do {
      sizeBefore = kept.size();
      kept = dropRuns(kept, 1);
    } while (kept.size() < sizeBefore);
    return kept;
  }

  /** Begins at the end, so that what the first sentence cites is dropped last. */
  private List<StateReference> dropRuns(List<StateReference> sufficient, int length) {
    List<StateReference> kept = sufficient;
    for (int end = kept.size(); end > 0 && remainingTrials >= 0; end -= length) {
      List<StateReference> fewer = new ArrayList<>(kept);
      fewer.subList(Math.max(0, end - length), end).clear();
      if (suffices(fewer)) {
        kept = fewer;
      }
    }
    return kept;
  }

  private boolean suffices(List<StateReference> kept) {
    return suffices.computeIfAbsent(
        new HashSet<>(kept),
        untried ->
            remainingTrials-- > 0 && !goal.isReachedWithout(present, restrictions.except(kept)));
  }
}
