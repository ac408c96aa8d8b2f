package dev.drover.scheduler.review;

import dev.drover.model.plan.ClusterAssessment.NodeProblem;
import dev.drover.model.problem.ProblemId;
import java.util.List;

/**
 * A fact that the scheduler needs, and that no rule has concluded.
 *
 * @param fact the simple name of its class
 * @param nodes the names of the nodes that it concerns
 * @param subject what it would be about, such as {@code the failed monitor of db}
 * @param consequence what happens without it
 */
public record RuleGap(String fact, List<String> nodes, String subject, String consequence) {
  /** Returns the gap as {@code status} reports it. */
  public NodeProblem toProblem() {
    String text = "no rule concludes `%s` for %s, so %s".formatted(fact, subject, consequence);
    return new NodeProblem(nodes, text, "drover rules facts " + fact, ProblemId.RULE_GAP, null);
  }
}
