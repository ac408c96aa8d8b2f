package dev.drover.model.contract;

/** A stage of rules, in the order in which they run. */
public enum Stage {
  ASSESS,
  FENCE,
  SCORE,
  PLACE,
  ACT,
  ORDER,
  EXECUTE,
  VERIFY,
  DIAGNOSE
}
