package dev.drover.explanation;

import dev.drover.model.plan.StateReference;
import java.util.List;
import java.util.Set;

/** States what a decision misses, such as that a resource runs. */
interface Goal {
  /** Returns whether a decision reaches the goal. */
  boolean isReached(ExplanationContext context);

  /** Returns whether the goal is reached without some parts of the present cluster state. */
  default boolean isReachedWithout(ExplanationContext present, List<StateReference> references) {
    return isReached(present.decideWithout(references));
  }

  /** Returns the parts of the cluster state because of which a decision misses the goal. */
  Set<StateReference> findObstacles(ExplanationContext context);
}
