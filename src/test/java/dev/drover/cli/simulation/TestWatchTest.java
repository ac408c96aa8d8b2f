package dev.drover.cli.simulation;

import static dev.drover.waiting.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestWatchTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String CLUSTER =
      "options: {fencing-enabled: false}\nnodes: [%s]\nresources: [{primitive: web, agent: 'systemd:web'}]\n";
  private static final String BAN =
      "rule \"web avoids a\"\nwhen\n  Node($n : id, name == \"a\")\nthen\n  insertLogical(new Ban(\"web\", $n, \"a test\"));\nend\n";

  @TempDir private Path folder;
  private final StringWriter output = new StringWriter();

  @Test
  void reportsAfterEachSaveAndSurvivesMistakes() throws Exception {
    save("policy/policy.yaml", "disable: []\n");
    save("cluster.txt", CLUSTER.formatted("a, b"));
    save(
        "tests/start.yaml",
        "{scenario: start, cluster: ../cluster.txt, steps: [{then: {runs: web, on: a}}]}");
    PrintWriter writer = new PrintWriter(output);
    Thread watch =
        new Thread(() ->
            Drover.run(
                writer,
                writer,
                "test",
                "--watch",
                folder + "/tests",
                "--rules",
                folder + "/policy"));
    watch.start();
    try {
      assertThat(nextReport()).contains("1 scenario passed");

      save("policy/3-score/own.drl", BAN.replace("rule", "rule salience"));
      assertThat(nextReport()).contains("error: ", "own.drl:1");
      save("policy/3-score/own.drl", BAN);
      assertThat(nextReport()).contains("FAILED: start", "web runs on b");

      save("cluster.txt", "nodes: [");
      assertThat(nextReport()).contains("1 file could not be read");
      save("cluster.txt", CLUSTER.formatted("a, c"));
      assertThat(nextReport()).contains("web runs on c");

      save(
          "tests/more/new.yaml",
          "{scenario: new, cluster: ../../cluster.txt, steps: [{then: {runs: web, on: c}}]}");
      assertThat(nextReport()).contains("1 of 2 scenarios failed");
    } finally {
      watch.interrupt();
      watch.join(LIMIT.toMillis());
    }
    assertThat(watch.isAlive()).isFalse();
  }

  /** Saves a file by a rename, as many editors do. */
  private void save(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.move(
        Files.writeString(folder.resolve("temporary"), text), file, StandardCopyOption.ATOMIC_MOVE);
  }

  private String nextReport() {
    await()
        .pollInterval(Duration.ofMillis(10))
        .atMost(LIMIT)
        .untilAsserted(() -> assertThat(output.toString()).contains("Watching for changes"));
    String report = output.toString();
    output.getBuffer().setLength(0);
    return report;
  }
}
