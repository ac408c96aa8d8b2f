package dev.drover.scheduler.placement.search;

import dev.drover.scheduler.placement.search.Relation.Roles;
import java.util.Comparator;

/**
 * That a primitive runs, or that a number of the instances of a clone run or are promoted.
 *
 * @param count how many members of the set have the role; each number is a goal of its own
 * @param isHealthy whether that many have the role now, and may keep it
 * @param isPlanned whether that many were to have the role after the interrupted transition
 * @param isProposed whether that many have the role in the proposed placement
 */
record Goal(InstanceSet set, int count, boolean isHealthy, boolean isPlanned, boolean isProposed) {
  /** The order in which goals get scarce places. Equal ones keep the order of the proposal. */
  static final Comparator<Goal> BY_RANK =
      Comparator.comparing(Goal::priority, Comparator.reverseOrder())
          .thenComparing(Goal::isHealthy, Comparator.reverseOrder())
          .thenComparing(Goal::isFurtherInstance)
          .thenComparing(Goal::isPlanned, Comparator.reverseOrder())
          .thenComparing(Goal::isProposed, Comparator.reverseOrder());

  int priority() {
    return set.first().priority();
  }

  boolean isKept() {
    return set.required >= count;
  }

  /** Returns whether this is the first goal of its set that is not kept. */
  boolean isNext() {
    return set.required == count - 1;
  }

  /** The replicas of a promotable clone all count as first instances. */
  boolean isFurtherInstance() {
    return count > 1 && set.first().sets.stream().noneMatch(other -> other.roles == Roles.PROMOTED);
  }

  /** Returns whether this goal may be reached at the cost of one to which it is not related. */
  boolean outranks(Goal other) {
    if (priority() != other.priority()) {
      return priority() > other.priority();
    }
    return !other.isHealthy && (isHealthy || (other.isFurtherInstance() && !isFurtherInstance()));
  }
}
