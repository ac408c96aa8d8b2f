package dev.drover.simulator.exploration;

/**
 * The same faults on both sides of a comparison. They can differ in their simulated times, and in
 * what a side lacks.
 */
record SequencePair(FaultSequence before, FaultSequence after) {
  static final SequencePair EMPTY = new SequencePair(FaultSequence.EMPTY, FaultSequence.EMPTY);

  int count() {
    return after.count();
  }
}
