package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that commands do not take the omitted action after a promotion for a start. */
class OmittedOrderActionTest {
  @TempDir Path folder;

  @BeforeEach
  void writeClusterFile() throws IOException {
    Files.writeString(
        folder.resolve("cluster.yaml"),
        """
        nodes: {a: {}}
        resources:
          - {clone: db, options: {promotable: true}, of: {primitive: sql, agent: "ocf:test:sql"}}
          - {primitive: web, agent: "systemd:web"}
        constraints:
          - {order: [promote db, web]}
        """);
  }

  @Test
  void theListingShowsNoStart() {
    assertThat(run("constraint")).contains("promote db then web");
  }

  @Test
  void anOrderOfTheStartIsNoDuplicate() {
    run("constraint order promote db then start web");

    assertThat(run("constraint")).contains("promote db then web", "promote db then start web");
  }

  private String run(String command) {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.addAll(List.of("-f", folder.resolve("cluster.yaml").toString()));
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    assertThat(Drover.run(out, out, words.toArray(String[]::new))).as("%s", output).isZero();
    return output.toString();
  }
}
