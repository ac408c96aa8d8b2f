package dev.drover.simulator.exploration;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.config.Configuration;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.util.function.Function;

/** One side of a comparison: a cluster and its rules. */
public record ComparedSide(StartingPoint start, Rules rules) {
  /** Compiled rules, and how they decide. */
  public interface Rules {
    RuleEngine engine();

    /** Returns a thread-safe planner that decides by these rules, or by a variant of them. */
    TransitionPlanner plannerOf(RuleEngine variant);

    /** Returns the file and line at which the user finds a rule. */
    String positionOf(RuleDescription rule);
  }

  Configuration configuration() {
    return start.scenario().cluster().configuration();
  }

  SettledCluster settle(Deadline deadline) {
    return settle(deadline, Function.identity());
  }

  /** Lets the cluster settle under a variant of its rules. */
  SettledCluster settle(Deadline deadline, Function<RuleEngine, RuleEngine> variant) {
    return new SettledCluster(
        deadline.applyTo(rules.plannerOf(variant.apply(rules.engine()))), start);
  }
}
