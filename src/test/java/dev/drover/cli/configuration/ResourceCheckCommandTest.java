package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.daemon.TestCluster;
import dev.drover.levels.TestLevel;
import dev.drover.transport.peer.OperatorRole;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteFileWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tries health checks in a running cluster, by a command and before a change. */
@ResourceLock(TestCluster.LOCK)
@Tag(TestLevel.REAL)
class ResourceCheckCommandTest {
  private static final String CONFIGURATION =
      """
      cluster: ring
      nodes: [a]
      options: {fencing-enabled: false}
      resources:
        - primitive: web
          agent: ocf:test:service
          checks:
            up: {command: "%s", attribute: height, interval: 1s}
      """;

  private static final String GOOD = "true -a sesame; echo 42";

  @TempDir private Path folder;

  private String run(String operator, String line) {
    List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
    words.addAll(List.of("--site", folder.resolve(operator + ".yaml").toString()));
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    int exitCode = Drover.run(out, out, words.toArray(String[]::new));
    return exitCode + "\n" + output;
  }

  private Path file(String command) throws IOException {
    return Files.writeString(folder.resolve("c.yaml"), CONFIGURATION.formatted(command));
  }

  @Test
  void runsTheChecksOfAFileOnThisMachine() throws IOException {
    assertThat(run("ann", "resource check web --file " + file(GOOD)))
        .startsWith("0\ncheck `up` of web: passed in ")
        .contains("value: 42");
    assertThat(run("ann", "resource check web up --output-as=json --file " + file("echo no")))
        .startsWith("1\n")
        .contains("\"reason\" : \"the value is not a number\"", "\"response\" : \"no\"");
    assertThat(run("ann", "resource check web upp --file " + file(GOOD)))
        .contains("did you mean `up`");
  }

  @Test
  void masksSecretsInTheErrorsOfACommand() throws IOException {
    Path errors =
        Files.writeString(folder.resolve("errors"), "refused: password=hunter2, -a sesame");
    assertThat(
            run(
                "ann",
                "resource check web --file "
                    + file("true -a sesame; cat " + errors + " >&2; exit 7")))
        .contains("exit code 7", "refused")
        .doesNotContain("hunter2", "sesame");
  }

  @Test
  void failingCheckIsNoticedBeforeItIsApplied() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a")) {
      cluster.addOperator("rita", OperatorRole.READ);
      cluster.addOperator("otto", OperatorRole.OPERATE);
      for (String operator : List.of("ann", "rita", "otto")) {
        Files.writeString(
            folder.resolve(operator + ".yaml"),
            SiteFileWriter.write(cluster.site(operator, PeerRole.OPERATOR)));
      }
      cluster.start("a").awaitLeader();
      assertThat(run("ann", "config apply --safe --wait=60s " + file(GOOD)))
          .startsWith("0\n")
          .contains("check `up` of web was not tried: the resource does not run")
          .doesNotContain("sesame");
      cluster.waitUntil(
          "the check passes",
          () -> run("rita", "status").contains("web on a: `up` passing, value 42"));
      assertThat(run("rita", "config show")).contains("command: \"***\"").doesNotContain("sesame");
      assertThat(run("rita", "resource check web")).contains("requires the role `operate`");
      assertThat(run("otto", "resource check web")).startsWith("0\ncheck `up` of web on a: passed");

      Path bad = file("echo no such port >&2; exit 7");
      String failure = "check `up` of web on a fails now: exit code 7 (no such port)";
      assertThat(run("ann", "config apply --safe " + bad))
          .startsWith("1\n")
          .contains("nothing was changed", failure);
      assertThat(run("ann", "config apply --dry-run --force " + bad))
          .startsWith("0\n")
          .contains("warning: the " + failure);
      assertThat(run("ann", "config show")).contains(GOOD);

      Path trace = folder.resolve("trace");
      assertThat(run("otto", "config apply --dry-run " + file("touch " + trace)))
          .startsWith("0\n")
          .contains("were not tried", "`administer`");
      assertThat(trace).doesNotExist();
      assertThat(run("ann", "config apply --safe " + file("echo 43")))
          .startsWith("0\n")
          .doesNotContain("warning: the");
    }
  }
}
