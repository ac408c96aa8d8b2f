package dev.drover.explanation;

import dev.drover.model.plan.StateReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Finds out what would have to change, for example to let a resource run. Each answer is tried: the
 * decision is made again without the parts of the cluster state that are obstacles.
 */
final class RequiredChangeFinder {
  private static final int MAX_ALTERNATIVES = 3;

  private final ExplanationContext present;
  private final Goal goal;
  private int trials;

  /**
   * Creates a finder.
   *
   * @param present the decision that misses the goal
   */
  RequiredChangeFinder(ExplanationContext present, Goal goal) {
    this.present = present;
    this.goal = goal;
  }

  /**
   * Returns changes of which each is enough, or else the changes that are enough together. Returns
   * an empty list if no change of the known obstacles is enough.
   */
  List<List<StateReference>> find() {
    Set<StateReference> known = goal.findObstacles(present);
    List<List<StateReference>> alternatives = new ArrayList<>();
    for (StateReference reference : sort(known)) {
      List<StateReference> single = List.of(reference);
      if (alternatives.size() < MAX_ALTERNATIVES && isReachedWithout(single)) {
        alternatives.add(single);
      }
    }
    if (!alternatives.isEmpty()) {
      return alternatives;
    }
    List<StateReference> together = findTogether(known);
    return together.isEmpty() ? List.of() : List.of(withoutSuperfluous(together));
  }

  /** Puts first what is most likely to be the way to go. */
  private static List<StateReference> sort(Set<StateReference> references) {
    return references.stream().sorted(Comparator.comparing(StateReference::kind)).toList();
  }

  /**
   * Removes one obstacle after the other, until the goal is reached. Each removal may bring up
   * further obstacles.
   */
  private List<StateReference> findTogether(Set<StateReference> known) {
    List<StateReference> removed = new ArrayList<>();
    List<StateReference> candidates = List.copyOf(known);
    while (trials < present.maxTrials()) {
      List<StateReference> next =
          candidates.stream().filter(reference -> !removed.contains(reference)).toList();
      if (next.isEmpty()) {
        return List.of();
      }
      removed.addAll(next);
      trials++;
      ExplanationContext context = present.decideWithout(removed);
      if (goal.isReached(context)) {
        return removed;
      }
      candidates = List.copyOf(goal.findObstacles(context));
    }
    return List.of();
  }

  private List<StateReference> withoutSuperfluous(List<StateReference> changes) {
    List<StateReference> necessary = new ArrayList<>(changes);
    for (StateReference change : changes) {
      List<StateReference> fewer = new ArrayList<>(necessary);
      fewer.remove(change);
      if (isReachedWithout(fewer)) {
        necessary = fewer;
      }
    }
    return necessary;
  }

  private boolean isReachedWithout(List<StateReference> references) {
    if (trials >= present.maxTrials() || references.isEmpty()) {
      return false;
    }
    trials++;
    return goal.isReachedWithout(present, references);
  }
}
