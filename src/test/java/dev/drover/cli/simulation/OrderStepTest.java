package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the step that orders two actions, whose nodes are optional. */
class OrderStepTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"db\" was started before \"web\" was started          | 0",
        "\"web\" was started before \"db\" was started          | 1",
        "\"db\" was started on \"a\" before \"web\" was started | 0",
      })
  void comparesOrderOfActions(String step, int exitCode, @TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("cluster.yaml"),
        """
        options: {fencing-enabled: false}
        nodes: [a]
        resources:
          - group: site
            members:
              - {primitive: db, agent: "ocf:pacemaker:Dummy"}
              - {primitive: web, agent: "ocf:pacemaker:Dummy"}
        """);
    Path feature =
        Files.writeString(
            folder.resolve("order.feature"),
            "Feature: f\nScenario: s\nGiven the cluster in \"cluster.yaml\"\nThen " + step);
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);

    assertThat(Drover.run(out, out, "test", feature.toString()))
        .as(text::toString)
        .isEqualTo(exitCode);
  }
}
