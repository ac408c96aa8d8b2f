package dev.drover.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

/** Tests that the holds, bans and preferences of a policy act on whole groups and clones. */
class GroupConclusionsTest {
  private static final String FOLDER = "src/test/resources/group-conclusions";

  @Test
  void scenariosPass() {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    int exitCode = Drover.run(writer, writer, "test", "--rules", FOLDER + "/policy", FOLDER);
    assertThat(exitCode).as(output::toString).isZero();
    assertThat(output.toString()).contains("2 scenarios passed");
  }
}
