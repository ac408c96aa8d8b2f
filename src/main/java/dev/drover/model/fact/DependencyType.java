package dev.drover.model.fact;

import dev.drover.model.FormerName;

/** The names by which rules of releases up to 0.3.0 say what an order means. Each is an alias. */
@FormerName("Bond")
public enum DependencyType {
  /** Stands for {@code Precedes.ifPossible}. */
  ORDERED(Effect.ORDER),
  /** Stands for {@code Precedes.ifPossible}. */
  UNLESS_FIRST_MIGRATES(Effect.ORDER),
  /** Stands for {@code Precedes.always}. */
  THEN_REQUIRES_FIRST(Effect.MANDATORY_ORDER),
  /** Stands for {@code Precedes.always} and {@code RestartsWith}. */
  FIRST_REQUIRES_THEN(Effect.RESTART),
  /** Stands for {@code Precedes.ifPossible}. */
  PROMOTED_THEN_REQUIRES_FIRST(Effect.ORDER),
  /** Stands for nothing. */
  UNMIGRATABLE_THEN_BLOCKS_FIRST(Effect.NONE),
  /** Stands for {@code Precedes.always} and {@code DependsOn.toKeep}. */
  FIRST_MUST_RUN(Effect.NEED_TO_KEEP),
  /** Stands for {@code Precedes.ifPossible}. */
  @FormerName("FIRST_ELSE_THEN")
  BLOCKED_FIRST_STARTS_THEN(Effect.ORDER),
  /** Stands for {@code Precedes.always} and {@code RestartsWith}. */
  FIRST_REQUIRES_THEN_ON_SAME_NODE(Effect.RESTART),
  /** Stands for {@code Precedes.always} and {@code DependsOn.toKeep}. */
  NESTED_REMOTE_PROBE(Effect.NEED_TO_KEEP),
  /** Stands for {@code Precedes.always} and {@code DependsOn.toTake}. */
  INTERMEDIATE_STOP(Effect.NEED_TO_TAKE),
  /** Stands for {@code Precedes.ifPossible}. */
  SERIALIZE(Effect.ORDER),
  /** Stands for {@code Precedes.ifPossible} within {@code #uname}. */
  SAME_NODE(Effect.ORDER_ON_SAME_NODE),
  /** Stands for {@code Precedes.ifPossible}. */
  @FormerName("THEN_GRAPHS_FIRST")
  THEN_INCLUDES_FIRST(Effect.ORDER),
  /** Stands for {@code Precedes.ifPossible}. */
  @FormerName("FIRST_GRAPHS_THEN")
  FIRST_INCLUDES_THEN(Effect.ORDER),
  /** Stands for {@code Precedes.always} and {@code DependsOn.toTake}. */
  @FormerName("ASYMMETRIC")
  FIRST_MUST_RUN_UNLESS_DONE(Effect.NEED_TO_TAKE),
  /** Stands for {@code Precedes.ifPossible} within {@code #uname}. */
  SAME_NODE_OR_TARGET(Effect.ORDER_ON_SAME_NODE),
  /** Stands for {@code Precedes.ifPossible}. */
  @FormerName("MIN_RUNNABLE")
  ANY_N_OF(Effect.ORDER),
  /** Stands for {@code Precedes.ifPossible} within {@code #uname}. */
  REQUIRED_ON_SAME_NODE(Effect.ORDER_ON_SAME_NODE),
  /** Stands for {@code Precedes.ifPossible}. */
  GUEST_ALLOWED(Effect.ORDER),
  /** Stands for nothing. */
  @FormerName("THEN_CANCELS_FIRST")
  REQUIRED_THEN_CANCELS_FIRST(Effect.NONE),
  /** Stands for {@code Precedes.ifPossible}. */
  NOT_FOR_PROBES(Effect.ORDER),
  /** Stands for {@code Precedes.ifPossible}. */
  @FormerName("UNLESS_FIRST_WAITS_FOR_THEN")
  UNLESS_CYCLE(Effect.ORDER),
  /** Stands for {@code Precedes.always}. */
  REQUIRED_FIRST_MUST_RUN(Effect.MANDATORY_ORDER),
  /** Stands for {@code Precedes.ifPossible}. */
  @FormerName("NOT_LIVE_IN_LOOP")
  NO_MIGRATION_IN_CYCLE(Effect.ORDER),
  /** Stands for {@code Precedes.ifPossible} and {@code RunsWithout}. */
  UNLESS_FIRST_BLOCKED(Effect.NO_NEED);

  private final Effect effect;

  DependencyType(Effect effect) {
    this.effect = effect;
  }

  /** Returns what the name stands for. */
  public Effect effect() {
    return effect;
  }

  /** Lists what the names stand for. */
  public enum Effect {
    /** Nothing. */
    NONE,
    /** An order that never prevents a task. */
    ORDER,
    /** The same for tasks on one node. */
    ORDER_ON_SAME_NODE,
    /** An order, and no dependency even if a constraint implies one. */
    NO_NEED,
    /** An order that is always kept. */
    MANDATORY_ORDER,
    /** The same, and the next resource needs the first to take its role. */
    NEED_TO_TAKE,
    /** The same, and the next resource needs the first to keep its role. */
    NEED_TO_KEEP,
    /** An order that is always kept, and the next resource restarts with the first. */
    RESTART
  }
}
