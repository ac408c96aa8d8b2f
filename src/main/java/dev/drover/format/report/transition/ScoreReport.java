package dev.drover.format.report.transition;

import dev.drover.model.plan.Decision.AllocationScore;
import java.util.List;

/** Writes allocation scores as sorted text. */
public final class ScoreReport {
  private ScoreReport() {}

  /** Writes scores, one line for each, after an empty line. */
  public static String of(List<AllocationScore> scores) {
    StringBuilder text = new StringBuilder("\n");
    scores.stream().map(ScoreReport::line).sorted().forEach(line -> text.append(line).append('\n'));
    return text.toString();
  }

  private static String line(AllocationScore score) {
    if (!score.step().equals(AllocationScore.PROMOTION)) {
      return "%s: %s allocation score on %s: %s"
          .formatted(score.step(), score.resource(), score.node(), score.score());
    }
    String place = score.node().isEmpty() ? "(inactive)" : "on " + score.node();
    return score.resource() + " promotion score " + place + ": " + score.score();
  }
}
