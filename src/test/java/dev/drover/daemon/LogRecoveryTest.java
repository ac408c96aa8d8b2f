package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Damages the logs of members, removes members, and cuts off their replication. */
@ResourceLock(TestCluster.SECOND_LOCK)
@Tag(TestLevel.REAL)
class LogRecoveryTest {
  @TempDir Path folder;

  private Path logFolder(String node) {
    return folder.resolve("data-" + node).resolve("log");
  }

  /** Overwrites a log entry that is followed by others. */
  private void damageLog(String node) throws IOException {
    Path segment;
    try (Stream<Path> files = Files.walk(logFolder(node))) {
      segment =
          files
              .filter(file -> String.valueOf(file.getFileName()).startsWith("log_inprogress"))
              .findFirst()
              .orElseThrow();
    }
    try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.wrap(new byte[] {0x55, 0x55, 0x55, 0x55}), 20);
    }
  }

  private TestCluster startWithWeb(TestCluster cluster, String yaml, String... names)
      throws Exception {
    cluster.start(names).applyConfiguration(yaml);
    cluster.waitUntil("web is monitored", () -> cluster.isLogged("web on a: monitor succeeded"));
    return cluster;
  }

  @Test
  void memberOfThreeWithDamagedLogJoinsAgain() throws Exception {
    try (TestCluster cluster =
        startWithWeb(
            new TestCluster(folder, "a", "b", "c"),
            TestScripts.THREE_NODE_CONFIGURATION,
            "a",
            "b",
            "c")) {
      String follower = cluster.awaitLeader().equals("b") ? "c" : "b";
      cluster.powerOff(follower);
      damageLog(follower);
      long before = cluster.countLogLines(follower + " follows");
      cluster.start(follower);
      // The member is added again, or gets the log at once if it returns before it is missed.
      cluster.waitUntil(
          "the member follows again", () -> cluster.countLogLines(follower + " follows") > before);
      cluster.assertLoggedInOrder("The log is moved to", follower + " follows");
      assertTrue(
          Files.exists(logFolder(follower).resolve("damaged-1/lineage")),
          "the damaged log is kept");
      cluster.waitUntil(
          "all members are online", () -> cluster.status().contains("Online: [ a b c ]"));
      assertEquals(List.of(), cluster.fencedNodes());
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  @Test
  void memberOfTwoWithDamagedLogGivesUpItsVoteAndReturns() throws Exception {
    try (TestCluster cluster =
        startWithWeb(
            new TestCluster(folder, "a", "b"), TestScripts.TWO_NODE_CONFIGURATION, "a", "b")) {
      cluster.powerOff("b");
      damageLog("b");
      // If the member returned earlier, the other one would still lead and send it the whole log.
      cluster.waitUntil("the cluster has no leader", () -> cluster.leader().isEmpty());
      cluster.start("b");
      cluster.waitUntil("b restarts", () -> cluster.isLogged("`a` has a later log"));
      cluster.waitUntil(
          "a continues",
          () -> cluster.isLogged("a continues without the vote of b: it has lost its log"));
      assertEquals(List.of(), cluster.fencedNodes());
      cluster.powerOff("b");
      cluster.start("b");
      cluster.waitUntil("it is a member again", () -> cluster.isLogged("b is a member"));
      assertTrue(cluster.isRunning("web", "a"), cluster::log);
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  @Test
  void onlyMemberSalvagesItsDamagedLog() throws Exception {
    String yaml =
        """
        cluster: ring
        nodes: [a]
        options: {fencing-enabled: false}
        resources:
          - {primitive: web, agent: "ocf:test:service", operations: {monitor: 1s}}
        """;
    try (TestCluster cluster = startWithWeb(new TestCluster(folder, "a"), yaml, "a")) {
      cluster.stopDaemon("a");
      Files.delete(logFolder("a").resolve("lineage"));
      cluster.start("a");
      cluster.waitUntil(
          "the status names the remedy", () -> cluster.status().contains("drover cluster salvage"));

      assertEquals(0, cluster.sendCommandTo("a", "log-salvage", Map.of()).exitCode());

      cluster.waitUntil("web is found", () -> cluster.status().contains("Started a"));
      assertEquals(1, cluster.countLogLines("web on a: start succeeded"), cluster::log);
    }
  }

  @Test
  void removedMemberIsNotifiedAgain() throws Exception {
    try (TestCluster cluster =
        startWithWeb(
            new TestCluster(folder, "a", "b"), TestScripts.TWO_NODE_CONFIGURATION, "a", "b")) {
      String leader = cluster.awaitLeader();
      String other = cluster.otherMember(leader);
      cluster.daemon(leader).member().replica().removeOther(other).get(10, TimeUnit.SECONDS);
      cluster.powerOff(other);
      cluster.start(other);
      cluster.waitUntil(
          "it is logged",
          () ->
              cluster.isLogged(
                  "`" + leader + "` continues without this member, which was removed"));
      cluster.waitUntil(
          "its process ends", () -> cluster.daemon(other).replicationFailed().isDone());
      cluster.powerOff(other);
      cluster.start(other);
      cluster.waitUntil("it is a member again", () -> cluster.isLogged(other + " is a member"));
      assertEquals(List.of(), cluster.fencedNodes());
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  @Test
  void joiningMemberContinuesFromItsPreviousLog() throws Exception {
    try (TestCluster cluster =
        startWithWeb(
            new TestCluster(folder, "a", "b").withRelays(),
            TestScripts.TWO_NODE_CONFIGURATION,
            "a",
            "b")) {
      cluster.shutDown("b");
      cluster.network().dropReplicationTo("b");
      cluster.start("b");
      cluster.waitUntil("b is joining", () -> cluster.isLogged("b is being added"));
      cluster.powerOff("a");

      // On loopback, every machine answers.
      cluster.waitUntil(
          "the confirmation is accepted",
          () ->
              cluster
                      .sendCommandTo(
                          "b",
                          "fence-confirm",
                          Map.of("node", "a", "lose", "true", "force", "true"))
                      .exitCode()
                  == 0);

      cluster.waitUntil("web runs on b", () -> cluster.isRunning("web", "b"));
      assertEquals(List.of(), cluster.fencedNodes());
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  @Test
  void memberWithoutReplicationWorksForReachableLeader() throws Exception {
    try (TestCluster cluster =
        startWithWeb(
            new TestCluster(folder, "a", "b", "c").withRelays(),
            TestScripts.THREE_NODE_CONFIGURATION,
            "a",
            "b",
            "c")) {
      String follower = cutReplicationToFollower(cluster);
      long monitored = cluster.agentCalls().stream().filter("monitor web a"::equals).count();
      cluster.waitUntil(
          "web is still monitored",
          () ->
              cluster.agentCalls().stream().filter("monitor web a"::equals).count()
                  > monitored + 5);
      cluster.waitUntil(
          "the status names the problem, also if the follower is asked",
          () ->
              cluster
                  .sendCommandTo(follower, "status", Map.of("check", "yes"))
                  .text()
                  .replaceAll("\\s+", " ")
                  .contains(follower + " is reachable, but does not receive the cluster state"));
      assertFalse(cluster.isLogged("the majority is unreachable"), cluster::log);
      assertTrue(cluster.isRunning("web", "a"), cluster::log);
      assertEquals(List.of(), cluster.fencedNodes());
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  /**
   * Returns a follower that has noticed the cut. A member that receives nothing can still send, and
   * so can win an election after a pause of the machine. The cut then needs another follower.
   */
  private static String cutReplicationToFollower(TestCluster cluster) throws Exception {
    String notice = "` is the leader and is reachable, but its log has not arrived";
    List<String> members =
        cluster.awaitLeader().equals("a") ? List.of("b", "a") : List.of("a", "b");
    for (String member : members) {
      cluster.network().dropReplicationTo(member);
      cluster.waitUntil(
          "the follower works for the leader",
          () -> cluster.isLogged(notice) || cluster.leader().equals(member));
      if (cluster.isLogged(notice)) {
        return member;
      }
    }
    throw new AssertionError(
        "each member that was cut off has become the leader\n" + cluster.log());
  }
}
