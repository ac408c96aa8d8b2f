package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.Role;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskRange;
import org.jspecify.annotations.Nullable;

/**
 * Orders an action before another one, as an order constraint or a resource set says.
 *
 * <p>If any one action of a resource set suffices, the set replaces the resource.
 *
 * @param id the constraint or resource set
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
 * @param requireAll whether all instances of a first clone are needed, or any one
 */
@InputFact(from = Stage.ASSESS)
public record OrderPair(
    String id,
    @Nullable String first,
    @NamesTask(TaskRange.ROLE_CHANGE) @Nullable String firstAction,
    @FormerName("firstGate") @Nullable String firstAnyOf,
    @Nullable String next,
    @NamesTask(TaskRange.ROLE_CHANGE) @Nullable String nextAction,
    @FormerName("nextGate") @Nullable String nextAnyOf,
    Kind kind,
    Symmetry symmetry,
    boolean requireAll) {
  /** Whether the first action is a start or a promotion. */
  @FormerName("isFirstUp")
  public boolean isFirstStartOrPromote() {
    return Task.START.matches(firstAction) || Task.PROMOTE.matches(firstAction);
  }

  /** Whether the next action is a start or a promotion. */
  public boolean isNextStartOrPromote() {
    return Task.find(nextAction).isStartOrPromote();
  }

  /** Whether the order, as it is written, makes a start or promotion depend on another one. */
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
    /** The actions never run at the same time. */
    SERIALIZE
  }

  /** Says whether a pair is the order as written or its inverse. */
  public enum Symmetry {
    /** The order as written, if its inverse does not apply. */
    @FormerName("ALONE")
    ASYMMETRICAL,
    /** The order as written, if its inverse applies too. */
    FORWARD,
    /** The inverse of the order as written. */
    INVERSE
  }
}
