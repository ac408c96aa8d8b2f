package dev.drover.model.fact;

/** Lists what one task of an {@link OrderEffect} can do to the other resource. */
public enum OrderEffectKind {
  /** The next task is prevented if the first resource could not perform its own, due or not. */
  IMPOSSIBLE_FIRST_PREVENTS_NEXT,
  /** The next task is prevented if the first task is due, but waits for an impossible one. */
  BLOCKED_FIRST_PREVENTS_NEXT,
  /** The first task is left to a later transition if the next task is performed. */
  NEXT_PREVENTS_FIRST,
  /** The next resource restarts if the first task is performed. */
  FIRST_RESTARTS_NEXT,
  /** The next resource restarts if the first task is performed outside a live migration. */
  FIRST_RESTARTS_NEXT_UNLESS_LIVE,
  /** The first resource restarts if the next task is performed. */
  NEXT_RESTARTS_FIRST,
  /** The first resource does not migrate live if the next task is performed outside a migration. */
  NEXT_INTERRUPTS_FIRST,
  /** The next resource does not migrate live if the first could not perform its task. */
  IMPOSSIBLE_FIRST_INTERRUPTS_NEXT
}
