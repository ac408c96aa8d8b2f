package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.cli.Drover;
import dev.drover.cli.common.ExitCode;
import dev.drover.daemon.TestCluster;
import dev.drover.daemon.TestScripts;
import dev.drover.levels.TestLevel;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteFileWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Waits for the readiness of real daemons, and is warned before a service goes down. */
@ResourceLock(TestCluster.SECOND_LOCK)
@Tag(TestLevel.REAL)
class LiveReadinessTest {
  private static final String AGENT =
      """
      #!/bin/sh
      me="$0.$OCF_RESKEY_CRM_meta_on_node"
      case "$1" in
        start) touch "$me" ;;
        stop) rm -f "$me" ;;
        monitor) [ -e "$me" ] || exit 7 ;;
        *) exit 3 ;;
      esac
      """;

  private static final String CONFIGURATION =
      """
      cluster: ring
      options: {fencing-enabled: false}
      nodes: [a, b, c]
      resources:
        - {primitive: web, agent: "ocf:test:web", operations: {monitor: 10s}}
      constraints:
        - {locate: web, on: a, score: 100}
        - {locate: web, on: c, score: -INFINITY}
      """;

  @TempDir Path folder;

  private String run(int exitCode, String command) {
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out);
    int actual =
        Drover.run(
            writer, writer, (command + " --site " + folder.resolve("operator.yaml")).split(" "));
    writer.flush();
    assertEquals(exitCode, actual, () -> command + "\n" + out);
    return out.toString();
  }

  @Test
  void commandsKnowWhetherTheServiceHasAnotherNode() throws Exception {
    try (TestCluster cluster =
        new TestCluster(folder, "a", "b", "c").withSlowFailureDetection().withReadiness()) {
      TestScripts.write(folder, "ocf/resource.d/test/web", AGENT);
      Files.writeString(
          folder.resolve("operator.yaml"),
          SiteFileWriter.write(cluster.site("ann", PeerRole.OPERATOR)));
      cluster.start("a", "b", "c").applyConfiguration(CONFIGURATION);
      cluster.waitUntil("web is monitored", () -> cluster.isLogged("web on a: monitor succeeded"));
      assertThat(run(0, "cluster wait --ready 90s")).isEqualTo("Every service can fail over.\n");
      assertThat(run(0, "resource ban web a --dry-run")).doesNotContain("would be down");

      assertThat(run(0, "node standby b")).doesNotContain("would be down");
      cluster.waitUntil(
          "the risk is an event", () -> cluster.isLogged("readiness: web would stay down"));
      assertThat(run(75, "cluster wait --ready 1s"))
          .contains("web cannot fail over.", "drover node unstandby b");
      assertThat(run(0, "status --output-as=json")).contains("\"not-ready\"");
      for (String command : List.of("resource ban web a", "resource move web", "cluster stop a")) {
        assertThat(run(1, command + " --safe"))
            .contains("nothing was changed, because web would be down afterwards");
      }
      assertThat(run(1, "node standby a --safe"))
          .contains("web would be down afterwards", "nothing was changed");
      assertThat(cluster.isLogged("web on a: stop")).isFalse();
      assertThat(run(0, "resource ban web a")).startsWith("warning: web would be down afterwards");

      run(0, "resource clear web");
      run(0, "node unstandby b");
      run(0, "cluster wait --ready 90s");
      assertThat(run(ExitCode.USAGE.number(), "status --ready")).contains("without `--check`");
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  @Test
  void checkFailsForReadinessOnlyOnRequest() throws Exception {
    try (TestCluster cluster =
        new TestCluster(folder, "a", "b", "c").withSlowFailureDetection().withReadiness()) {
      TestScripts.write(folder, "ocf/resource.d/test/web", AGENT);
      Files.writeString(
          folder.resolve("operator.yaml"),
          SiteFileWriter.write(cluster.site("ann", PeerRole.OPERATOR)));
      cluster
          .start("a", "b", "c")
          .applyConfiguration(
              CONFIGURATION.replace("monitor: 10s", "monitor: {interval: 10s, enabled: false}"));
      cluster.waitUntil(
          "the risk is an event", () -> cluster.isLogged("no monitor notices that web has died"));

      assertThat(run(0, "status --check")).startsWith("web cannot fail over.");
      assertThat(run(1, "status --check --ready")).startsWith("web cannot fail over.");
    }
  }

  @Test
  void standbyWithoutOutageExaminesFirst() throws Exception {
    try (TestCluster cluster =
        new TestCluster(folder, "a", "b", "c").withSlowFailureDetection().withReadiness()) {
      TestScripts.write(folder, "ocf/resource.d/test/web", AGENT);
      Files.writeString(
          folder.resolve("operator.yaml"),
          SiteFileWriter.write(cluster.site("ann", PeerRole.OPERATOR)));
      Path key = Files.createFile(folder.resolve("key"));
      String check = "checks: {key: {command: test -e %s, role: Stopped}}, ".formatted(key);
      cluster
          .start("a", "b", "c")
          .applyConfiguration(CONFIGURATION.replace("operations:", check + "operations:"));
      cluster.waitUntil("web is monitored", () -> cluster.isLogged("web on a: monitor succeeded"));
      run(0, "cluster wait --ready 90s");
      Files.delete(key);
      assertThat(run(1, "node standby a --no-outage")).contains("b is not ready for web");
    }
  }
}
