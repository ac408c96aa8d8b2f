package dev.drover.format.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Shows that sentences are wrapped, and that commands can be copied. */
class ProblemReportTest {
  @Test
  void wrapsSentencesAndKeepsCommandsWhole() {
    String command =
        "drover stonith confirm --it-is-off " + "a-very-long-name-of-a-node-".repeat(3);
    assertEquals(
        """
        2 problems:
          * The certificate of pcmk1 expires in 12 days: from then on, no other node
            accepts its connections.
            $ %s
          * pcmk2 is being fenced.
        """
            .formatted(command),
        ProblemReport.of(
            List.of(
                ClusterProblem.warning(
                    ProblemId.CERTIFICATE_EXPIRING,
                    "pcmk1",
                    "The certificate of pcmk1 expires in 12 days: from then on, no other node accepts its connections",
                    RemedyKind.RUN_COMMAND.of(command)),
                ClusterProblem.error(
                    ProblemId.FENCING_PENDING, "pcmk2", "pcmk2 is being fenced", Remedy.NONE))));
  }

  @Test
  void healthyClusterNeedsOneLine() {
    assertEquals("Nothing is wrong.\n", ProblemReport.of(List.of()));
  }
}
