package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskRange;
import org.jspecify.annotations.Nullable;

/**
 * Describes two actions that an order constraint puts in sequence. A constraint with resource sets
 * gives several pairs. If any one member of a set suffices, the name of the set takes the place of
 * a resource. If the constraint names a resource inside a clone, the fact names the clone. A pair
 * is omitted if an earlier optional or serializing order has the same resources and actions.
 *
 * @param id the id of the constraint or resource set
 * @param first the resource whose action comes first; null for a resource set
 * @param firstAction {@code start}, {@code stop}, {@code promote} or {@code demote}; null for a
 *     resource set
 * @param firstAnyOf the name of the resource set that comes first, such as {@code
 *     one-or-more:set1}; null for a resource
 * @param next the resource whose action follows; null for a resource set
 * @param nextAction {@code start}, {@code stop}, {@code promote} or {@code demote}; null for a
 *     resource set
 * @param nextAnyOf the name of the resource set that follows; null for a resource
 * @param kind how strongly the second action depends on the first
 * @param symmetry whether the pair is the order as written or its inverse
 * @param requireAll false if the first resource is a clone of which any one instance satisfies the
 *     order, as with {@code require-all: false}
 */
@InputFact(from = Stage.ASSESS)
public record OrderPair(
    String id,
    @Nullable String first,
    @NamesTask(TaskRange.ROLE_CHANGE) @Nullable String firstAction,
    @Nullable String firstAnyOf,
    @Nullable String next,
    @NamesTask(TaskRange.ROLE_CHANGE) @Nullable String nextAction,
    @Nullable String nextAnyOf,
    Kind kind,
    Symmetry symmetry,
    boolean requireAll) {
  /** Whether the first action is a start or a promotion. */
  public boolean isFirstStartOrPromote() {
    return Task.START.matches(firstAction) || Task.PROMOTE.matches(firstAction);
  }

  /** Whether the next action is a start or a promotion. */
  public boolean isNextStartOrPromote() {
    return Task.find(nextAction).isStartOrPromote();
  }

  /**
   * Whether the order is mandatory, both actions are starts or promotions, and the pair is not the
   * inverse of the order as written.
   */
  public boolean isDependency() {
    return kind == Kind.MANDATORY
        && symmetry != Symmetry.INVERSE
        && isFirstStartOrPromote()
        && isNextStartOrPromote();
  }

  /** The role that the first action takes or gives up. */
  public Role firstRole() {
    return roleOf(firstAction);
  }

  /** The role that the next action takes or gives up. */
  public Role nextRole() {
    return roleOf(nextAction);
  }

  static Role roleOf(@Nullable String action) {
    return Task.PROMOTE.matches(action) || Task.DEMOTE.matches(action)
        ? Role.PROMOTED
        : Role.STARTED;
  }

  /** Says how strongly the second action depends on the first. */
  public enum Kind {
    /** The second action is possible only after the first. */
    MANDATORY,
    /** The order only matters if both actions are done. */
    OPTIONAL,
    /**
     * If one transition has both actions, they run one after the other. Neither depends on the
     * other.
     */
    SERIALIZE
  }

  /** Says whether a pair is the order as written or its inverse. */
  public enum Symmetry {
    /** The pair is the order as written, and the constraint is not symmetrical. */
    ASYMMETRICAL,
    /** The pair is the order as written, and the constraint is symmetrical. */
    FORWARD,
    /**
     * The pair is the reverse that a symmetrical constraint implies: "start A, then B" implies
     * "stop B, then A".
     */
    INVERSE
  }
}
