package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.Drover;
import dev.drover.daemon.TestCluster;
import dev.drover.daemon.TestScripts;
import dev.drover.levels.TestLevel;
import dev.drover.transport.peer.OperatorRole;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteFileWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests what a simulated daemon cannot show: TLS, and commands in a process of their own. */
@ResourceLock(TestCluster.SECOND_LOCK)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(TestLevel.REAL)
class RealDaemonCommandsTest {
  /** Only ends a test that hangs. On a busy machine, a new process can need minutes. */
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private static final String WAIT = "--wait=" + LIMIT.toSeconds() + "s";

  private static final String CONFIGURATION =
      TestScripts.TWO_NODE_CONFIGURATION.replace("[a, b]", "[a]").replace("a,b", "a");

  private Path folder;
  private TestCluster cluster;

  @BeforeAll
  void start(@TempDir Path temporaryFolder) throws Exception {
    folder = temporaryFolder;
    cluster = new TestCluster(folder, "a").withTimeout(LIMIT);
    writeSiteFile("ann");
    cluster.start("a").applyConfiguration(CONFIGURATION);
  }

  @AfterAll
  void stop() throws Exception {
    cluster.close();
    assertEquals(List.of(), cluster.unexpectedErrors());
  }

  private void writeSiteFile(String operator) throws Exception {
    Files.writeString(
        folder.resolve(operator + ".yaml"),
        SiteFileWriter.write(cluster.site(operator, PeerRole.OPERATOR)));
  }

  private String run(String operator, String command) {
    String[] words = (command + " --site=" + folder.resolve(operator + ".yaml")).split(" ");
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out);
    return Drover.run(writer, writer, words) + " " + out;
  }

  @Test
  void handshakeProvidesTheRoleAndTheAgeOfACertificate() throws Exception {
    cluster.addOperator("rita", OperatorRole.READ);
    writeSiteFile("rita");
    cluster.waitUntil(
        "the start is recorded", () -> run("rita", "history web").contains("start web on a"));
    assertThat(run("rita", "node standby a"))
        .startsWith("1 ")
        .contains("this command requires the role `operate`");

    assertThat(run("ann", "cluster operator remove rita")).startsWith("0 ");

    assertThat(run("rita", "status")).startsWith("1 ").contains("the operator `rita` was removed");
    cluster.waitUntil(
        "a new certificate is accepted",
        () -> {
          Files.delete(cluster.tls("rita").certificate());
          Files.delete(cluster.tls("rita").key());
          cluster.addOperator("rita", OperatorRole.READ);
          return run("rita", "status").startsWith("0 ");
        });
  }

  private ProcessBuilder process(String command) {
    List<String> words =
        new ArrayList<>(
            List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Drover.class.getName()));
    words.addAll(List.of((command + " --site=" + folder.resolve("ann.yaml")).split(" ")));
    return new ProcessBuilder(words)
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("output").toFile());
  }

  private String finish(Process process) throws Exception {
    try {
      assertTrue(process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS), cluster::log);
    } finally {
      process.destroyForcibly();
    }
    return process.exitValue() + " " + Files.readString(folder.resolve("output"));
  }

  @Test
  void readsStandardInputAndReportsAnInterruption() throws Exception {
    // The stop of this agent lasts until the test deletes a file.
    TestScripts.write(
        folder,
        "ocf/resource.d/test/slow",
        """
        #!/bin/sh
        state="%1$s/slow.$OCF_RESKEY_CRM_meta_on_node"
        case "$1" in
          start) touch "$state" ;;
          stop) touch %1$s/stopping; while [ -e %1$s/stopping ]; do sleep 0.1; done; rm "$state" ;;
          *) [ -e "$state" ] || exit 7 ;;
        esac
        """);
    String slow =
        """
          - primitive: slow
            agent: ocf:test:slow
            operations: [{operation: stop, timeout: %ds}]
        """
            .formatted(LIMIT.toSeconds());
    Path input =
        Files.writeString(
            folder.resolve("input"), CONFIGURATION.replace("constraints:", slow + "constraints:"));
    assertThat(
            finish(
                process("config apply --force " + WAIT + " -")
                    .redirectInput(input.toFile())
                    .start()))
        .startsWith("0 ")
        .contains("slow runs on")
        .doesNotContain("interrupted");
    Process restart = process("resource restart slow --force").start();
    try {
      cluster.waitUntil("the stop has begun", () -> Files.exists(folder.resolve("stopping")));
    } finally {
      restart.destroy();
    }
    assertThat(finish(restart))
        .startsWith("143 ")
        .contains("interrupted: slow may stay disabled\nhint: run `drover resource enable slow`");
    Files.delete(folder.resolve("stopping"));
  }
}
