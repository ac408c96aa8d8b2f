package dev.drover.cli.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code drover rules --option}. */
class RulesOptionTest {
  @ParameterizedTest
  @CsvSource({
    "fencing-enabled, 2-fence/who-is-fenced.drl, 3-score/stickiness.drl",
    "stonith-enabled, 2-fence/who-is-fenced.drl, 3-score/stickiness.drl",
    "on-fail, 1-assess/failure-response.drl, 3-score/stickiness.drl",
    "loss-policy, 1-assess/tickets.drl, 3-score/location.drl",
    "location.score, 3-score/location.drl, 4-place/apart.drl",
    "colocation.score, 4-place/apart.drl, 3-score/location.drl"
  })
  void listsOnlyTheReaders(String option, String reader, String other) {
    assertThat(run("rules", "--option", option)).contains(reader).doesNotContain(other);
  }

  @Test
  void findsThePolicysOwnOptionOutsideComments(@TempDir Path policy) throws IOException {
    Files.writeString(policy.resolve("policy.yaml"), "fail-closed: true\n");
    Files.writeString(
        Files.createDirectory(policy.resolve("3-score")).resolve("rack.drl"),
        """
        rule "Reads the option"
        when Resource(has("x-rack")) then
        end
        rule "Reads another option" // not "x-rack"
        when Resource(has("x-rack-size")) then
        end
        """);
    assertThat(run("rules", "--rules", policy.toString(), "--option", "x-rack"))
        .endsWith("Reads the option\n1 rule in 1 file\n");
  }

  @Test
  void saysThatNoRuleReadsAnOption() {
    assertThat(run("rules", "--option", "batch-limit", "--stage", "2-fence"))
        .isEqualTo("No rule of 2-fence reads `batch-limit` directly.\n");
    assertThat(run("rules", "--option", "batch-limt"))
        .isEqualTo("No rule reads `batch-limt` directly.\nhint: did you mean `batch-limit`?\n");
  }

  private static String run(String... arguments) {
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output);
    assertThat(Drover.run(out, out, arguments)).as(output::toString).isZero();
    return output.toString();
  }
}
