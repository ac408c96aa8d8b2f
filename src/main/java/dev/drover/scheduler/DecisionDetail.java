package dev.drover.scheduler;

/** Lists how much a decision records; each level includes those before it. */
public enum DecisionDetail {
  /** What is needed to carry it out. */
  ACTIONS,
  /** The scores of all resources on all nodes. */
  SCORES,
  /** The rule and the facts behind each conclusion. */
  DERIVATIONS
}
