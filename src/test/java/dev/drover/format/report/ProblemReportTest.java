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
          * pcmk1 has only 120 MB left for its data: it cannot store the cluster
            configuration when the disk is full.
            $ %s
          * pcmk2 is being fenced.
        """
            .formatted(command),
        ProblemReport.of(
            List.of(
                ClusterProblem.warning(
                    ProblemId.DISK_SPACE_LOW,
                    "pcmk1",
                    "pcmk1 has only 120 MB left for its data: it cannot store the cluster configuration when the disk is full",
                    RemedyKind.RUN_COMMAND.of(command)),
                ClusterProblem.error(
                    ProblemId.FENCING_PENDING, "pcmk2", "pcmk2 is being fenced", Remedy.NONE))));
  }

  @Test
  void healthyClusterNeedsOneLine() {
    assertEquals("Nothing is wrong.\n", ProblemReport.of(List.of()));
  }
}
