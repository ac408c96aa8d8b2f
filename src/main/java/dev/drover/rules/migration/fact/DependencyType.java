package dev.drover.rules.migration.fact;

import java.util.Set;

/** The names by which rules of releases up to 0.3.0 say what an order means. Each is an alias. */
public enum DependencyType {
  /** Stands for {@code Precedes.ifPossible}. */
  ANY_N_OF,
  /**
   * Stands for {@code Precedes.ifPossible}. If the first resource cannot perform its task, the next
   * resource does not migrate live. If the first task is a stop or demotion that cannot run, it can
   * still prevent the next task.
   */
  BLOCKED_FIRST_STARTS_THEN(Effect.HELD_STOP_PREVENTS, Effect.NEXT_NOT_LIVE),
  /**
   * Stands for {@code Precedes.ifPossible}. If the next task is a stop that would not happen
   * otherwise, the first task makes the next resource restart.
   */
  FIRST_INCLUDES_THEN(Effect.ADDS_NEXT_STOP),
  /** Stands for {@code Precedes.always} and {@code DependsOn.toKeep}. */
  FIRST_MUST_RUN(Effect.MANDATORY, Effect.NEED_TO_KEEP),
  /** Stands for {@code Precedes.always} and {@code DependsOn.toTake}. */
  FIRST_MUST_RUN_UNLESS_DONE(Effect.MANDATORY, Effect.NEED_TO_TAKE),
  /** Stands for {@code Precedes.always} and {@code RestartsWith}. */
  FIRST_REQUIRES_THEN(Effect.MANDATORY, Effect.RESTARTS_NEXT),
  /** Stands for {@code Precedes.always} and {@code RestartsWith}. */
  FIRST_REQUIRES_THEN_ON_SAME_NODE(Effect.MANDATORY, Effect.RESTARTS_NEXT),
  /**
   * Stands for {@code Precedes.ifPossible}. If the first task is a stop or demotion that cannot
   * run, it can still prevent the next task.
   */
  GUEST_ALLOWED(Effect.HELD_STOP_PREVENTS),
  /**
   * Stands for {@code Precedes.always} and {@code DependsOn.toTake}. In addition, the next task
   * makes the first resource restart.
   */
  INTERMEDIATE_STOP(
      Effect.MANDATORY, Effect.NEED_TO_TAKE, Effect.RESTARTS_FIRST, Effect.FIRST_NOT_LIVE),
  /** Stands for {@code Precedes.ifPossible} and {@code DependsOn.toKeep}. */
  NESTED_REMOTE_PROBE(Effect.NEED_TO_KEEP),
  /** Stands for {@code Precedes.ifPossible}. */
  NOT_FOR_PROBES,
  /** Stands for {@code Precedes.ifPossible}. */
  NO_MIGRATION_IN_CYCLE,
  /** Stands for {@code Precedes.ifPossible}. */
  ORDERED,
  /**
   * Stands for {@code Precedes.ifPossible}. If the first task is a stop or demotion that cannot
   * run, it can still prevent the next task.
   */
  PROMOTED_THEN_REQUIRES_FIRST(Effect.HELD_STOP_PREVENTS),
  /**
   * Stands for {@code Precedes.always}. If the first task is a start or promotion that is needed
   * but cannot run, the next task does not run either.
   */
  REQUIRED_FIRST_MUST_RUN(Effect.MANDATORY, Effect.BLOCKED_START_PREVENTS),
  /**
   * Stands for {@code Precedes.ifPossible}, applied only to tasks on the same node. If the first
   * task is a stop or demotion that cannot run, it can still prevent the next task.
   */
  REQUIRED_ON_SAME_NODE(Effect.HELD_STOP_PREVENTS, Effect.ON_SAME_NODE),
  /**
   * If the next task is performed, a start or promotion of the first resource is left to a later
   * transition.
   */
  REQUIRED_THEN_CANCELS_FIRST(Effect.DEFERS_FIRST),
  /**
   * Stands for {@code Precedes.ifPossible}, applied only to tasks on the same node. If the first
   * task is a stop or demotion that cannot run, it can still prevent the next task.
   */
  SAME_NODE(Effect.HELD_STOP_PREVENTS, Effect.ON_SAME_NODE),
  /**
   * Stands for {@code Precedes.ifPossible}, applied only to tasks on the same node. If the first
   * task is a stop or demotion that cannot run, it can still prevent the next task.
   */
  SAME_NODE_OR_TARGET(Effect.HELD_STOP_PREVENTS, Effect.ON_SAME_NODE),
  /**
   * Stands for {@code Precedes.ifPossible}. If the first task is a stop or demotion that cannot
   * run, it can still prevent the next task.
   */
  SERIALIZE(Effect.HELD_STOP_PREVENTS),
  /**
   * Stands for {@code Precedes.ifPossible}. If the first task is a stop that would not happen
   * otherwise, the next task makes the first resource restart.
   */
  THEN_INCLUDES_FIRST(Effect.ADDS_FIRST_STOP),
  /**
   * Stands for {@code Precedes.always}. If the next resource performs its task without a live
   * migration, the first resource does not migrate live either.
   */
  THEN_REQUIRES_FIRST(Effect.MANDATORY, Effect.FIRST_NOT_LIVE),
  /** Stands for {@code Precedes.ifPossible}. */
  UNLESS_CYCLE,
  /** Stands for {@code Precedes.ifPossible} and {@code RunsWithout}. */
  UNLESS_FIRST_BLOCKED(Effect.NO_NEED),
  /**
   * Stands for {@code Precedes.ifPossible}. If the first task is a stop or demotion that cannot
   * run, it can still prevent the next task.
   */
  UNLESS_FIRST_MIGRATES(Effect.HELD_STOP_PREVENTS),
  /** Stands for {@code Precedes.ifPossible}. Despite its name, it never prevents the first task. */
  UNMIGRATABLE_THEN_BLOCKS_FIRST;

  @SuppressWarnings("ImmutableEnumChecker") // the set is unmodifiable
  private final Set<Effect> effects;

  DependencyType(Effect... effects) {
    this.effects = Set.of(effects);
  }

  /** Returns what the name means besides the order of the two tasks. */
  public Set<Effect> effects() {
    return effects;
  }

  /** Lists what a name can mean besides the order of the two tasks. */
  public enum Effect {
    /** Only tasks on the same node are ordered. */
    ON_SAME_NODE,
    /**
     * The order is always kept, and an impossible first stop or demotion prevents the next task.
     */
    MANDATORY,
    /** A first stop or demotion that waits for an impossible task prevents the next task. */
    HELD_STOP_PREVENTS,
    /** A first start or promotion that is due but blocked prevents the next task. */
    BLOCKED_START_PREVENTS,
    /** The next task is prevented if the first resource cannot perform its own. */
    NEED_TO_TAKE,
    /** The same, and the next resource gives up its role without the first. */
    NEED_TO_KEEP,
    /** The first task never prevents the next, whatever the other names say. */
    NO_NEED,
    /** The first task restarts the next resource. */
    RESTARTS_NEXT,
    /** The next task restarts the first resource. */
    RESTARTS_FIRST,
    /** The first task restarts the next resource if the next task is a stop or demotion. */
    ADDS_NEXT_STOP,
    /** The next task restarts the first resource if the first task is a stop or demotion. */
    ADDS_FIRST_STOP,
    /** The first resource does not migrate live if the next task is an ordinary one. */
    FIRST_NOT_LIVE,
    /** The next resource does not migrate live if the first cannot perform its task. */
    NEXT_NOT_LIVE,
    /** A first start or promotion is left to a later transition if the next task is performed. */
    DEFERS_FIRST
  }
}
