package dev.drover.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the holds, bans and preferences of a policy act on whole groups and clones. */
class GroupConclusionsTest {
  private static final String FOLDER = "src/test/resources/group-conclusions";

  @ParameterizedTest
  @ValueSource(strings = {"clone.yaml", "group.yaml", "promotion.yaml", "validator-pair.yaml"})
  void scenarioPasses(String file) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    int exitCode =
        Drover.run(writer, writer, "test", "--rules", FOLDER + "/policy", FOLDER + "/" + file);
    assertThat(exitCode).as(output::toString).isZero();
    assertThat(output.toString()).startsWith("1 scenario passed");
  }
}
