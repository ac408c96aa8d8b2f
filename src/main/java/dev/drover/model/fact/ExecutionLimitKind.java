package dev.drover.model.fact;

/** Lists what can be limited while a transition runs. */
public enum ExecutionLimitKind {
  /** Actions that run at the same time in the whole cluster. */
  ACTIONS,
  /** Actions that run at the same time on one node. */
  ACTIONS_ON_NODE,
  /** Live migrations that run at the same time to or from one node. */
  MIGRATIONS_ON_NODE,
  /** Consecutive attempts to fence one node. */
  FENCING_ATTEMPTS
}
