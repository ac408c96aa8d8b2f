package dev.drover.scheduler.judge;

import java.util.List;

/** A cluster whose scheduler is judged. */
interface SimulatedCluster {
  /**
   * The end of a step.
   *
   * @param actions the starts, stops, promotions and demotions, if a step can interrupt them
   * @param errors why the cluster has not settled; empty if it has
   */
  record Result(Placement placement, List<String> actions, List<String> errors) {}

  /** Runs a step until the cluster has settled. */
  Result run(Step step);

  /** Decides again without any change, and describes the actions. There should be none. */
  List<String> decideAgain();
}
