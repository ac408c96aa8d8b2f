package dev.drover.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.levels.TestLevel;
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

/** Rolls a policy back with real connections, replication, disks and compiled rules. */
@Tag(TestLevel.REAL)
@ResourceLock(TestCluster.LOCK)
class RealPolicyRollbackTest {
  private static final String RULE =
      """
      import dev.drover.model.fact.*;

      rule "Web runs only on one node"
      when
        Node($n : id, id != "%s")
      then
        insertLogical(new AvoidsNode("web", $n, "the policy"));
      end
      """;

  @TempDir private Path folder;

  @Test
  void revisionsOutlastTheLeaderAndTheWholeCluster() throws Exception {
    String backup = folder.resolve("backup.tar.gz").toString();
    String first;
    String second;
    try (TestCluster cluster = create("lost")) {
      cluster.start("a", "b", "c").applyConfiguration(TestScripts.THREE_NODE_CONFIGURATION);
      String leader = cluster.awaitLeader();
      List<String> followers = new ArrayList<>(List.of("a", "b", "c"));
      followers.remove(leader);
      first = followers.get(0);
      second = followers.get(1);
      apply(cluster, first);
      apply(cluster, second);

      cluster.powerOff(leader);
      cluster.waitUntil("the leader is fenced", () -> cluster.fencedNodes().contains(leader));
      run(cluster, "policy", "rollback", "--force", "--skip-offline");

      awaitWebOn(cluster, first);
      run(cluster, "cluster", "backup", backup);
      assertUnharmed(cluster);
    }

    try (TestCluster cluster = create("rebuilt")) {
      cluster.start("a", "b", "c").awaitLeader();
      cluster.waitUntil("all members vote", cluster::allMembersVote);
      run(cluster, "cluster", "restore", backup);
      awaitWebOn(cluster, first);
      assertThat(run(cluster, "policy", "history"))
          .containsSubsequence("restored from", "rollback from", "only " + second, "only " + first);

      run(cluster, "policy", "rollback", "--force");

      awaitWebOn(cluster, second);
      assertUnharmed(cluster);
    }
  }

  private TestCluster create(String name) throws Exception {
    Path home = Files.createDirectory(folder.resolve(name));
    return new TestCluster("revisions", home, "a", "b", "c").withoutRestarts();
  }

  private void apply(TestCluster cluster, String node) throws IOException {
    Path policy = Files.createDirectories(folder.resolve(node).resolve("3-score")).getParent();
    Files.writeString(policy.resolve("policy.yaml"), "");
    Files.writeString(policy.resolve("3-score/own.drl"), RULE.formatted(node));
    // Web has nowhere to go if that node fails.
    run(cluster, "policy", "apply", "--force", "--message=only " + node, policy.toString());
    awaitWebOn(cluster, node);
  }

  private static void awaitWebOn(TestCluster cluster, String node) {
    cluster.waitUntil("web runs on " + node, () -> cluster.isRunning("web", node));
  }

  private static void assertUnharmed(TestCluster cluster) {
    assertThat(cluster.duplicateStarts()).isEmpty();
    assertThat(cluster.unexpectedErrors()).isEmpty();
  }

  private String run(TestCluster cluster, String... words) throws IOException {
    Path site = folder.resolve("operator.yaml");
    Files.writeString(site, SiteFileWriter.write(cluster.site("ann", PeerRole.OPERATOR)));
    List<String> all = new ArrayList<>(List.of(words));
    all.add("--site=" + site);
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    int exitCode = Drover.run(out, out, all.toArray(String[]::new));
    assertThat(exitCode).withFailMessage(() -> text + cluster.log()).isZero();
    return text.toString();
  }
}
