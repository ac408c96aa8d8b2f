package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.Drover;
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

/** Moves the promoted role of a clone in a running cluster. */
@ResourceLock(TestCluster.SECOND_LOCK)
@Tag(TestLevel.REAL)
class LiveSwitchoverTest {
  /** Keeps the exit code of the monitor in a file. */
  private static final String AGENT =
      """
      #!/bin/sh
      me="$0.$OCF_RESKEY_CRM_meta_on_node"
      case "$1" in
        start|demote) echo 0 > "$me" ;;
        promote) [ ! -e "$me.broken" ] && echo 8 > "$me" ;;
        stop) rm -f "$me" ;;
        monitor) exit "$(cat "$me" 2>/dev/null || echo 7)" ;;
        *) exit 3 ;;
      esac
      """;

  private static final String CONFIGURATION =
      """
      cluster: ring
      options: {fencing-enabled: false}
      nodes: [a, b, c]
      resources:
        - clone: db-clone
          options: {promotable: true}
          of: {primitive: db, agent: "ocf:test:db"}
      constraints:
        - {locate: db-clone, on: a, role: Promoted, score: 100}
        - {locate: db-clone, on: b, role: Promoted, score: 10}
        - {locate: db-clone, on: c, score: -INFINITY}
      """;

  @TempDir Path folder;

  private String run(int exitCode, String command) {
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out);
    String line = command + " --site " + folder.resolve("operator.yaml");
    int actual = Drover.run(writer, writer, line.split(" "));
    writer.flush();
    assertEquals(exitCode, actual, () -> command + "\n" + out);
    return out.toString();
  }

  private void assertPromotedOn(String promoted, String replica) throws Exception {
    Path agents = folder.resolve("ocf/resource.d/test");
    assertEquals("8\n", Files.readString(agents.resolve("db." + promoted)));
    assertEquals("0\n", Files.readString(agents.resolve("db." + replica)));
  }

  @Test
  void promotedRoleMovesWhileBothInstancesRun() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b", "c").withSlowFailureDetection()) {
      TestScripts.write(folder, "ocf/resource.d/test/db", AGENT);
      Files.writeString(
          folder.resolve("operator.yaml"),
          SiteFileWriter.write(cluster.site("ann", PeerRole.OPERATOR)));
      cluster.start("a", "b", "c").applyConfiguration(CONFIGURATION);
      cluster.waitUntil("db is promoted", () -> cluster.isLogged("db on a: promote succeeded"));

      assertThat(run(0, "resource move db-clone b --promoted --simulate")).contains("Demote");
      assertThat(run(0, "config show")).doesNotContain("is moved");

      String output = run(0, "resource move db-clone b --promoted --wait=1min");
      assertTrue(output.contains("runs on b (Promoted)"), output);
      assertPromotedOn("b", "a");
      run(0, "resource move db-clone a --master --for 1h --wait=1min");
      assertPromotedOn("a", "b");
      assertThat(run(0, "config show")).doesNotContain("is moved to b");

      assertThat(run(1, "resource move db-clone --promoted")).contains("would take it back to a");
      run(0, "resource ban db-clone --promoted --wait=1min");
      assertPromotedOn("b", "a");
      assertThat(run(0, "config show")).contains("db-clone (Promoted) is banned from a");
      run(0, "resource clear db-clone b --wait=1min");
      assertPromotedOn("b", "a");
      run(0, "resource clear db-clone --promoted --wait=1min");
      assertPromotedOn("a", "b");

      assertThat(run(1, "resource move db-clone c --promoted --wait=1min"))
          .contains("does not move");
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  @Test
  void switchoverLeavesNoConstraint() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b", "c").withSlowFailureDetection()) {
      TestScripts.write(folder, "ocf/resource.d/test/db", AGENT);
      Files.writeString(
          folder.resolve("operator.yaml"),
          SiteFileWriter.write(cluster.site("ann", PeerRole.OPERATOR)));
      cluster.start("a", "b", "c").applyConfiguration(CONFIGURATION);
      cluster.waitUntil("db is promoted", () -> cluster.isLogged("db on a: promote succeeded"));
      run(0, "cluster wait 1min");

      assertThat(run(1, "resource switchover db-clone b"))
          .contains("nothing was changed", "the scores would move it back to a");
      assertThat(run(1, "resource switchover db-clone c --output-as=json"))
          .containsPattern("\"applied\" ?: false");
      assertThat(run(64, "resource switchover db-clone --timeout 0s")).contains("one second");
      cluster.applyConfiguration(CONFIGURATION.replace("score: 100", "score: 10"));
      assertThat(run(0, "resource switchover db-clone a")).contains("nothing to change");
      assertThat(run(0, "resource switchover db --dry-run")).contains("from a to b", "Demote");
      assertPromotedOn("a", "b");

      assertThat(run(0, "resource switchover db --watch-for 2s"))
          .contains("is watched for 2s", "is complete", "on b (Promoted)");
      assertPromotedOn("b", "a");
      assertThat(run(0, "config show")).doesNotContain("is moved");

      Files.createFile(folder.resolve("ocf/resource.d/test/db.a.broken"));
      assertThat(run(1, "resource switchover db-clone a"))
          .contains("db has failed on a", "has returned to b", "on b (Promoted)");
      assertThat(run(0, "config show")).doesNotContain("is moved");
    }
  }
}
