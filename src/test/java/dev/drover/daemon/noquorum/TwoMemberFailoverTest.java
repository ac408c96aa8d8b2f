package dev.drover.daemon.noquorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.controller.protocol.ClusterMessage;
import dev.drover.controller.protocol.LeaderToken;
import dev.drover.daemon.TestCluster;
import dev.drover.daemon.TestEnvironment;
import dev.drover.daemon.TestScripts;
import dev.drover.raft.log.LogFolder.PeerContactSinceBoot;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Lets members of a two-member cluster lose power. Only the machines are simulated. */
@ResourceLock(TestCluster.LOCK)
class TwoMemberFailoverTest {
  @TempDir Path folder;

  private TestCluster startTwoMembers() throws Exception {
    return startWithWeb(new TestCluster(folder, "a", "b"));
  }

  private static TestCluster startWithWeb(TestCluster cluster) throws Exception {
    cluster.start("a", "b").applyConfiguration(TestScripts.TWO_NODE_CONFIGURATION);
    cluster.waitUntil(
        "web runs on a and is monitored", () -> cluster.isLogged("web on a: monitor succeeded"));
    return cluster;
  }

  @Test
  void eitherMemberLosesPowerAndReturns() throws Exception {
    try (TestCluster cluster = startWithWeb(new TestCluster(folder, "a", "b").withoutRestarts())) {
      String first = cluster.awaitLeader();
      String second = cluster.otherMember(first);
      cluster.powerOff(first);
      cluster.waitUntil(
          "the other continues alone",
          () ->
              cluster.isLogged(
                  "because peer is no longer part of the cluster; " + second + " continues alone"));
      cluster.waitUntil("web runs there", () -> cluster.isRunning("web", second));
      assertEquals(List.of(first), cluster.fencedNodes());

      cluster.start(first);
      cluster.waitUntil("it is a member again", () -> cluster.isLogged(first + " is a member"));
      cluster.waitUntil(
          "both members are online", () -> cluster.status().contains("Online: [ a b ]"));
      String leader = cluster.awaitLeader();
      String follower = cluster.otherMember(leader);
      cluster.powerOff(follower);
      cluster.waitUntil("the leader runs web", () -> cluster.isRunning("web", leader));
      cluster.waitUntil("the follower is fenced", () -> cluster.fencedNodes().size() == 2);
      assertEquals(List.of(first, follower), cluster.fencedNodes());
      cluster.waitUntil("the leader continues in a new epoch", () -> cluster.isLogged("epoch 3"));
      assertEquals(List.of(), cluster.duplicateStarts());
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  private TestCluster startWithConflictingResources() throws Exception {
    TestCluster cluster = new TestCluster(folder, "a", "b").withoutRestarts();
    cluster
        .start("a", "b")
        .applyConfiguration(
            TestScripts.TWO_NODE_CONFIGURATION.replace(
                    "resources:",
                    "resources:\n"
                        + "  - {primitive: guest, agent: ocf:test:service, operations: {monitor:"
                        + " 1s}}")
                + """
                  - {colocate: guest, with: web, score: -INFINITY}
                  - {order: [stop guest, start web], symmetrical: false}
                """);
    cluster.waitUntil("web is monitored", () -> cluster.isLogged("web on a: monitor succeeded"));
    cluster.waitUntil(
        "guest is monitored", () -> cluster.isLogged("guest on b: monitor succeeded"));
    return cluster;
  }

  @Test
  void conflictingResourceStopsDuringFencing() throws Exception {
    try (TestCluster cluster = startWithConflictingResources()) {
      cluster.breakFencing();
      cluster.powerOff("a");
      cluster.waitUntil("guest is stopped", () -> cluster.agentCalls().contains("stop guest b"));
      cluster.waitUntil("fencing has failed", () -> cluster.isLogged("fencing a failed"));
      assertFalse(cluster.agentCalls().contains("start web b"), cluster::log);
      cluster.repairFencing();
      cluster.waitUntil("web runs on b", () -> cluster.isRunning("web", "b"));
      assertEquals(List.of("a"), cluster.fencedNodes());
      assertEquals(1, Collections.frequency(cluster.agentCalls(), "stop guest b"));
      String events = cluster.events();
      assertTrue(events.contains("guest on b: stop requested ("), events);
      List<String> lines =
          events
              .lines()
              .filter(line -> line.matches(".*(guest on b: stop|b continues alone).*"))
              .map(line -> line.replaceFirst(".*(guest on b: stop \\w+|b continues alone).*", "$1"))
              .toList();
      assertEquals(
          List.of("guest on b: stop requested", "guest on b: stop succeeded", "b continues alone"),
          lines,
          events);
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  @Test
  void stoppedResourceRestartsWhenMemberReturns() throws Exception {
    try (TestCluster cluster = startWithConflictingResources()) {
      cluster.breakFencing();
      cluster.powerOff("a");
      cluster.waitUntil("guest is stopped", () -> cluster.agentCalls().contains("stop guest b"));
      cluster.start("a");
      cluster.waitUntil("guest is back", () -> cluster.isRunning("guest", "b"));
      assertTrue(cluster.isRunning("web", "a"), cluster::log);
      assertEquals(List.of(), cluster.fencedNodes());
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  @Test
  void memberThatReturnsDuringFencingDelayIsNotFenced() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b").withoutRestarts()) {
      cluster
          .start("a", "b")
          .applyConfiguration(
              TestScripts.TWO_NODE_CONFIGURATION.replace(
                  "{pcmk_host_list", "{pcmk_delay_base: 10min, pcmk_host_list"));
      cluster.waitUntil("web is monitored", () -> cluster.isLogged("web on a: monitor succeeded"));
      cluster.powerOff("b");
      cluster.waitUntil("b is to be fenced", () -> cluster.isLogged("fence b: "));
      cluster.start("b");
      cluster.waitUntil(
          "the fencing is cancelled",
          () -> cluster.isLogged("fencing b failed: it is reachable again"));
      cluster.waitUntil(
          "both members are online", () -> cluster.status().contains("Online: [ a b ]"));
      cluster.powerOff("b");
      cluster.waitUntil(
          "the next loss requests fencing again", () -> cluster.countLogLines("fence b: ") > 1);
      assertEquals(List.of(), cluster.fencedNodes());
      assertEquals(0, cluster.sendCommand("fence-confirm", Map.of("node", "b")).exitCode());
      cluster.waitUntil(
          "a continues alone",
          () -> cluster.isLogged("ann confirms that b is down; a continues alone"));
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  @Test
  void nothingStartsBeforeFencingSucceeds() throws Exception {
    try (TestCluster cluster = startWithWeb(new TestCluster(folder, "a", "b").withoutRestarts())) {
      cluster.breakFencing();
      cluster.powerOff("a");
      cluster.waitUntil("fencing is retried", () -> cluster.countLogLines("fencing a failed") > 1);
      assertFalse(cluster.agentCalls().contains("start web b"), cluster::log);
      assertTrue(cluster.status().contains("quorum"), cluster::status);
      assertFalse(cluster.status().contains("with quorum"), "one of two members has no quorum");
      cluster.repairFencing();
      cluster.waitUntil("web runs on b", () -> cluster.isRunning("web", "b"));
      assertEquals(List.of("a"), cluster.fencedNodes());
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  @Test
  void operatorConfirmationReplacesFencing() throws Exception {
    try (TestCluster cluster = startWithWeb(new TestCluster(folder, "a", "b").withoutRestarts())) {
      cluster.breakFencing();
      cluster.powerOff("a");
      cluster.waitUntil("fencing has failed", () -> cluster.isLogged("fencing a failed"));
      cluster.stopServices("a");
      assertEquals(0, cluster.sendCommand("fence-confirm", Map.of("node", "a")).exitCode());
      cluster.waitUntil("web runs on b", () -> cluster.isRunning("web", "b"));
      cluster.waitUntil(
          "it is logged", () -> cluster.events().contains("ann confirms that a is down"));
      assertEquals(List.of(), cluster.fencedNodes());
      ClusterMessage.CommandResponse rejected =
          cluster.sendCommand("fence-confirm", Map.of("node", "b"));
      assertEquals(65, rejected.exitCode());
      assertTrue(rejected.text().contains("`b` is reachable, so it is not down"), rejected::text);
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  @Test
  void storageFencingNeedsConfirmationOfPowerOff() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b").withoutRestarts()) {
      TestScripts.write(
          folder,
          "sbin/fence_fabric",
          TestScripts.FENCE_AGENT.replace("<action name=\"reboot\"/>", ""));
      cluster
          .start("a", "b")
          .applyConfiguration(
              TestScripts.TWO_NODE_CONFIGURATION.replace(
                  "stonith:fence_ring", "stonith:fence_fabric"));
      cluster.waitUntil("web is monitored", () -> cluster.isLogged("web on a: monitor succeeded"));
      cluster.powerOff("a");
      cluster.waitUntil(
          "a is fenced from its storage", () -> cluster.fencedNodes().equals(List.of("a")));
      cluster.waitUntil(
          "b logs what it waits for",
          () -> cluster.isLogged("this member does not continue alone: `a` still has power"));
      assertFalse(cluster.isLogged("b continues alone"), cluster::log);
      cluster.stopServices("a");
      assertEquals(0, cluster.sendCommand("fence-confirm", Map.of("node", "a")).exitCode());
      cluster.waitUntil("web runs on b", () -> cluster.isRunning("web", "b"));
      assertTrue(cluster.isLogged("ann confirms that a is down; b continues alone"), cluster::log);
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  @Test
  void committedChangesSurvivePowerLossOfBoth() throws Exception {
    try (TestCluster cluster = startTwoMembers()) {
      String index = cluster.sendCommand("config-index", Map.of()).text();
      String events = cluster.events();
      LeaderToken before = cluster.daemon("b").member().nodeWorker().latestLeaderToken();
      cluster.powerOff("a");
      cluster.powerOff("b");
      cluster.stopServices("a");
      cluster.stopServices("b");
      cluster.start("b");
      cluster.waitUntil("the member waits", () -> cluster.isLogged("waiting for one of [a]"));
      LeaderToken newest = cluster.daemon("b").member().nodeWorker().latestLeaderToken();
      assertTrue(newest.isSameTerm(before), newest + " is not forgotten: " + before);
      ClusterMessage.CommandResponse refused =
          cluster.sendCommand("fence-confirm", Map.of("node", "a"));
      assertEquals(69, refused.exitCode());
      cluster.start("a");
      cluster.waitUntil("web runs again", () -> cluster.isRunning("web", "a"));
      assertEquals(index, cluster.sendCommand("config-index", Map.of()).text());
      assertTrue(
          cluster.events().startsWith(events), () -> cluster.events() + "\nexpected\n" + events);
      assertEquals(List.of(), cluster.fencedNodes());
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  @Test
  void memberThatLosesPowerDuringShutdownIsFenced() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b").withoutRestarts()) {
      TestScripts.write(
          folder,
          "ocf/resource.d/test/service",
          TestScripts.SERVICE_AGENT.replace("stop) rm", "stop) sleep 5; rm"));
      cluster.start("a", "b").applyConfiguration(TestScripts.TWO_NODE_CONFIGURATION);
      cluster.waitUntil("web is monitored", () -> cluster.isLogged("web on a: monitor succeeded"));
      var unused = cluster.daemon("a").shutDownGracefully();
      cluster.waitUntil("web stops", () -> cluster.agentCalls().contains("stop web a"));
      cluster.powerOff("a");
      cluster.waitUntil("web runs on b", () -> cluster.isRunning("web", "b"));
      assertEquals(List.of("a"), cluster.fencedNodes());
      assertTrue(cluster.status().contains("Online: [ b ]"), cluster::status);
      assertEquals(List.of(), cluster.duplicateStarts());
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  @Test
  void killedDaemonContinuesAfterPeerIsConfirmedOff() throws Exception {
    try (TestCluster cluster = startTwoMembers()) {
      SiteConfiguration site = cluster.site("b", PeerRole.MEMBER);
      cluster.waitUntil(
          "b has stored that a is reachable",
          () -> TestEnvironment.contact(site) == PeerContactSinceBoot.ESTABLISHED);
      cluster.stopDaemon("b");
      cluster.powerOff("a");
      cluster.stopServices("a");
      cluster.start("b");
      cluster.waitUntil(
          "the confirmation is accepted",
          () -> cluster.sendCommand("fence-confirm", Map.of("node", "a")).exitCode() == 0);
      cluster.waitUntil("web runs on b", () -> cluster.isRunning("web", "b"));
      assertTrue(cluster.isLogged("b leads, epoch 2"), cluster::log);
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  @Test
  void outdatedMemberContinuesOnlyIfLossIsAccepted() throws Exception {
    try (TestCluster cluster = startTwoMembers()) {
      cluster.powerOff("a");
      cluster.powerOff("b");
      cluster.stopServices("a");
      cluster.stopServices("b");
      cluster.start("b");
      cluster.waitUntil("the member waits", () -> cluster.isLogged("waiting for one of [a]"));
      ClusterMessage.CommandResponse refused =
          cluster.sendCommand("fence-confirm", Map.of("node", "a"));
      assertEquals(69, refused.exitCode());
      assertTrue(refused.text().contains("--lose-what-only-it-knows a"), refused::text);
      assertEquals(
          0, cluster.sendCommand("fence-confirm", Map.of("node", "a", "lose", "true")).exitCode());
      cluster.waitUntil("web runs on b", () -> cluster.isRunning("web", "b"));
      assertTrue(cluster.isLogged("b leads, epoch 1000"), cluster::log);
      cluster.start("a");
      cluster.waitUntil("a joins with b's log", () -> cluster.isLogged("a is a member"));
      ClusterMessage.CommandResponse rejectedAgain =
          cluster.sendCommand("fence-confirm", Map.of("node", "a", "lose", "true"));
      assertTrue(
          rejectedAgain.text().contains("`a` is reachable, so it is not down"),
          rejectedAgain::text);
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }
}
