package dev.drover.daemon.diagnosis;

import dev.drover.model.config.RecipeOptions;
import dev.drover.model.status.ClusterProblem;
import java.util.List;

/** Finds the options of shipped policies that are set, although the cluster lacks their rules. */
final class RecipeProblems extends ProblemSearch {
  RecipeProblems(ClusterObservation observation) {
    super(observation);
  }

  List<ClusterProblem> find() {
    // A policy that is deployed, but fails, is a problem of its own.
    if (observation.rulesProblem() == null) {
      RecipeOptions.in(observation.state().configuration()).stream()
          .filter(observation.decision().checks()::isIgnoredByRules)
          .forEach(this::addIgnored);
    }
    return problems;
  }

  private void addIgnored(String option) {
    warning(
        ClusterProblem.CLUSTER,
        "The option `%s` has no effect, because no rule reads it. Apply the policy %s, or remove the option."
            .formatted(option, RecipeOptions.POLICIES.get(option)),
        "drover policy apply DIR");
  }
}
