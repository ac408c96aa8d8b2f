package dev.drover.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.levels.TestLevel;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs scenarios with a policy that holds every running service. */
@Tag(TestLevel.SWEEPS)
class UnsafeHoldsTest {
  private static final String POLICY = "src/test/resources/policies/hold-everything";

  @Test
  void lossOfTicketOrQuorumHasItsUsualEffect() {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);

    int exitCode =
        Drover.run(
            out,
            out,
            "test",
            "--rules",
            POLICY,
            POLICY + "/tests",
            "scenarios/tickets",
            "scenarios/quorum/demote.yaml",
            "scenarios/quorum/stop.yaml");

    assertThat(exitCode).as("%s", text).isZero();
  }
}
