package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.Drover;
import dev.drover.levels.TestLevel;
import dev.drover.raft.log.LogFolder.PeerContactSinceBoot;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Fails over with real connections, replication, disks and agents. The package {@code simulation}
 * tests all other cases in virtual time.
 */
@ResourceLock(TestCluster.SECOND_LOCK)
class RealFailoverTest {
  @TempDir Path folder;

  private static void startPair(TestCluster cluster) throws Exception {
    cluster.start("a", "b").applyConfiguration(TestScripts.TWO_NODE_CONFIGURATION);
    cluster.waitUntil("web is monitored", () -> cluster.isLogged("web on a: monitor succeeded"));
  }

  private static void assertFenced(TestCluster cluster, String... nodes) {
    assertEquals(List.of(nodes), cluster.fencedNodes(), cluster::log);
    assertEquals(List.of(), cluster.duplicateStarts());
    assertEquals(List.of(), cluster.unexpectedErrors());
  }

  @Test
  void survivorOfPairContinuesAfterItsRestartAndFencedMemberReturns() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b").withoutRestarts()) {
      startPair(cluster);

      cluster.powerOff("a");
      cluster.waitUntil("web runs on b", () -> cluster.isLogged("web on b: monitor succeeded"));
      cluster.assertLoggedInOrder("b continues alone", "web on b: start requested");

      long elections = cluster.countLogLines("b leads, epoch 2");
      cluster.restart("b");
      cluster.waitUntil(
          "b leads again", () -> cluster.countLogLines("b leads, epoch 2") > elections);
      assertFalse(cluster.agentCalls().contains("stop web b"), cluster::log);
      cluster.stopService("web", "b");
      cluster.waitUntil("b recovers web", () -> cluster.isRunning("web", "b"));

      cluster.start("a");
      cluster.waitUntil("a is a member again", () -> cluster.isLogged("a is a member"));
      cluster.waitUntil("web is back", () -> cluster.isRunning("web", "a"));
      assertFenced(cluster, "a");
    }
  }

  @Test
  @Tag(TestLevel.REAL)
  void restartedDaemonFencesPartnerThatLostPowerMeanwhile() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b")) {
      startPair(cluster);
      SiteConfiguration site = cluster.site("b", PeerRole.MEMBER);
      cluster.waitUntil(
          "b has stored that a is reachable",
          () -> TestEnvironment.contact(site) == PeerContactSinceBoot.ESTABLISHED);

      cluster.stopDaemon("b");
      cluster.powerOff("a");
      cluster.withoutRestarts().withBootTimeout(Duration.ofSeconds(1)).start("b");

      cluster.waitUntil("web runs on b", () -> cluster.isRunning("web", "b"));
      assertTrue(cluster.isLogged("b leads, epoch 2"), cluster::log);
      assertFenced(cluster, "a");
    }
  }

  @Test
  @Tag(TestLevel.REAL)
  void newLeaderOfThreeMovesServiceToWorkerNode() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b", "c", "agent1").withoutRestarts()) {
      String leader = cluster.start("a", "b", "c", "agent1").awaitLeader();
      cluster.applyConfiguration(
          TestScripts.THREE_NODE_CONFIGURATION
                  .replace("c]", "c, agent1]")
                  .replace("on: a,", "on: " + leader + ",")
              + "  - {locate: web, on: agent1, score: 40}\n");
      cluster.waitUntil(
          "web is monitored", () -> cluster.isLogged("web on " + leader + ": monitor succeeded"));

      cluster.powerOff(leader);

      cluster.waitUntil("web runs on the worker node", () -> cluster.isRunning("web", "agent1"));
      assertNotEquals(leader, cluster.awaitLeader());
      assertFenced(cluster, leader);
    }
  }

  @Test
  @Tag(TestLevel.REAL)
  void commandLineStopsAllNodesAndWaitsForThem() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b", "c")) {
      cluster.start("a", "b", "c").applyConfiguration(TestScripts.THREE_NODE_CONFIGURATION);
      cluster.waitUntil("web is monitored", () -> cluster.isLogged("web on a: monitor succeeded"));
      Path site = folder.resolve("operator.yaml");
      Files.writeString(site, SiteFileWriter.write(cluster.site("ann", PeerRole.OPERATOR)));
      StringWriter out = new StringWriter();
      PrintWriter writer = new PrintWriter(out, true);

      CompletableFuture<Integer> exitCode =
          CompletableFuture.supplyAsync(
              () ->
                  Drover.run(
                      writer,
                      writer,
                      "cluster",
                      "stop",
                      "--all",
                      "--wait=1min",
                      "--site",
                      site.toString()),
              command -> new Thread(command).start());
      for (String node : List.of("a", "b", "c")) {
        cluster.waitUntil(node + " is asked to stop", cluster.daemon(node).stopRequested()::isDone);
      }
      assertFalse(exitCode.isDone(), out::toString);
      cluster.shutDownTogether("a", "b", "c");

      assertEquals(0, exitCode.get(1, TimeUnit.MINUTES), out::toString);
      assertEquals(
          "warning: web would be down afterwards: no node is left\na, b, c have stopped\n",
          out.toString());
      assertEquals(
          List.of(),
          Stream.of("a", "b", "c").filter(node -> cluster.isRunning("web", node)).toList());
      assertFenced(cluster);
    }
  }
}
