package dev.drover.scheduler;

import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.Conclusion;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.scheduler.facts.NodeTable;
import dev.drover.scheduler.facts.OptionDefaults;
import dev.drover.scheduler.placement.ScoreHistory;
import java.time.Instant;
import java.util.List;

/** Makes decisions at a fixed time, and records what explains them. */
public interface DecisionTracer {
  /** Decides about a cluster state. */
  DecisionTrace trace(ClusterState state);

  /** Returns the rules by which decisions are made. */
  RuleCatalogue rules();

  /** Returns whether the rules differ from the built-in ones. */
  boolean hasOwnRules();

  /** Returns the values of options that are not configured. */
  OptionDefaults defaults();

  /**
   * Holds a decision with all that explains it.
   *
   * @param conclusions what the rules concluded, and from what
   * @param scores how the scores of the resources came about
   */
  record DecisionTrace(
      ClusterState state,
      Instant now,
      NodeTable nodes,
      Decision decision,
      List<Conclusion> conclusions,
      ScoreHistory scores) {}
}
