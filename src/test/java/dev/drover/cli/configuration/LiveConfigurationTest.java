package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.TestScripts;
import dev.drover.daemon.simulation.CommandCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Sets up a running cluster by commands only, as a guide for {@code pcs} describes it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LiveConfigurationTest {
  /** An init script whose service is a file. */
  private static final String INIT_SCRIPT =
      """
      #!/bin/sh
      case "$1" in
        start) touch "$0.running" ;;
        stop) rm -f "$0.running" ;;
        status) [ -e "$0.running" ] || exit 3 ;;
      esac
      """;

  private CommandCluster cluster;
  private Path siteFile;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    cluster = new CommandCluster("ring", folder, "a");
    TestScripts.write(folder, "ocf/resource.d/heartbeat/IPaddr2", TestScripts.SERVICE_AGENT);
    TestScripts.write(folder, "init.d/peer", INIT_SCRIPT);
    TestScripts.write(folder, "init.d/ctz", INIT_SCRIPT);
    siteFile = folder.resolve("ann.yaml");
    cluster.start();
  }

  @AfterAll
  void stop() throws Exception {
    cluster.close();
    assertEquals(List.of(), cluster.unexpectedErrors());
  }

  /** Runs a command, and returns its exit code and output. */
  private String run(String command) {
    return cluster.run("ann", List.of(command.split(" ")));
  }

  private void assertOutput(int exitCode, String expected, String command) {
    String output = run(command);
    assertTrue(output.startsWith(exitCode + "\n"), command + "\n" + output);
    assertTrue(output.contains(expected), command + "\n" + output);
  }

  @Test
  @Order(1)
  void guideForPcsSetsUpACluster() {
    for (String[] step : PacemakerGuide.STEPS) {
      assertOutput(0, step[1], step[0]);
    }
    assertOutput(0, "VIP1 runs on a", "resource restart VIP1 --wait=1min");
    assertOutput(1, "`peerservice` would stop or move", "resource disable VIP1 --safe");
    assertOutput(0, "nothing was changed", "resource disable VIP1 --simulate");
    assertOutput(65, "hint: did you mean `VIP1`?", "resource update VIP3 ip=192.168.0.1");
    assertOutput(0, "applied", "resource update VIP2 ocf:heartbeat:IPaddr2 meta priority=1");
    assertOutput(
        64, "ocf:heartbeat:Dummy", "resource update VIP2 ocf:heartbeat:Dummy ip=192.0.2.1");
    assertOutput(0, "done", "resource ban VIP2 a");
    assertOutput(0, "applied", "resource delete VIP2");
    assertThat(run("config show")).doesNotContain("VIP2");
    assertOutput(0, "removed the constraint `VIP1-then-peerservice`", "resource delete VIP1");
  }

  @Test
  @Order(2)
  void failuresAreCountedAndForgotten() throws Exception {
    assertOutput(0, "No failcounts for peerservice", "resource failcount show peerservice");
    assertOutput(0, "applied", "resource update peerservice op monitor interval=1s --wait=30s");
    Files.delete(siteFile.resolveSibling("init.d/peer.running"));
    cluster.waitUntil(
        "the failure is counted",
        () -> run("resource failcount").contains("Failcounts for resource 'peerservice'\n  a: 1"));
    assertOutput(0, "\"count\" : \"1\"", "resource failcount show Peer --output-as=json");
    assertOutput(0, "No failcounts", "resource failcount show ctzservice node=a");
    assertOutput(65, "hint: did you mean `peerservice`?", "resource failcount show peerservise");
    assertOutput(65, "expected the name of a node", "resource failcount show node=b");
    assertOutput(0, "peerservice runs on a", "resource cleanup --wait=1min");
    assertOutput(0, "No failcounts", "resource failcount");
    assertOutput(0, "nothing to clean up on a", "resource failcount reset node=a");
    assertOutput(0, "cleaned up peerservice on a", "resource refresh peerservice node=a");
    assertOutput(65, "expected the name of a node", "resource refresh peerservice node=b");
    assertOutput(0, "peerservice runs on a", "resource refresh --wait=1min");
  }

  @Test
  @Order(2)
  void expiredWaitDoesNotSayThatAStartingResourceRuns() throws Exception {
    assertOutput(0, "peerservice is stopped", "resource disable peerservice --wait=1min");
    cluster.holdStarts("peerservice");
    assertOutput(0, "", "resource enable peerservice");
    cluster.waitUntil("the start has begun", () -> run("status").contains("Starting"));

    assertOutput(75, "peerservice is starting on a", "resource enable peerservice --wait=1s");

    cluster.releaseStarts("peerservice");
    assertOutput(0, "peerservice runs on a", "resource enable peerservice --wait=1min");
  }

  @Test
  @Order(2)
  void clearNamesTheCommandThatRemovesAnExportedMove() {
    String id = "amended-Peer-on-a";
    assertOutput(0, "applied", "constraint location add " + id + " Peer a INFINITY");

    assertThat(run("resource clear Peer")).contains("`drover constraint delete " + id + "`");

    assertOutput(0, "applied", "constraint delete " + id);
  }

  @Test
  @Order(2)
  void commandReplacesWhatAnotherOneHasSet() {
    assertOutput(0, "done", "attribute set a rack r1");
    assertOutput(0, "applied", "node attribute a rack=r2");
    assertOutput(0, "rack=r2", "attribute show a");
    assertOutput(0, "done", "attribute set a standby off");
    assertOutput(1, "would stop or move", "node attribute a standby=on --safe");
    assertOutput(0, "done", "attribute unset a standby");
  }

  @Test
  @Order(2)
  void repeatedCommandsChangeNothing() throws Exception {
    Path cib = siteFile.resolveSibling("saved.xml");
    assertOutput(0, "", "cluster cib " + cib);
    assertOutput(0, "changed", "resource meta Ctz priority=2 -f " + cib);
    assertOutput(1, "would stop or move", "node standby --all --safe");
    assertOutput(0, "\"changed\" : true", "node standby --all --dry-run --output-as=json");
    assertOutput(1, "\"applied\" : false", "node standby --all --safe --wait --output-as=json");
    assertOutput(
        0, "is the agent `ocf:heartbeat:IPaddr2`", "resource create VIP4 IPaddr2 --simulate");
    for (String command :
        List.of(
            "cluster cib-push " + cib,
            "node maintenance a",
            "node unmaintenance --all",
            "resource ban Ctz a",
            "resource clear Ctz")) {
      assertOutput(0, "\"applied\" : true", command + " --output-as=json");
      assertOutput(0, "\"applied\" : false", command + " --output-as=json");
    }
    assertOutput(0, "applied", "node attribute a maintenance=on");
    assertOutput(0, "done", "node unmaintenance a");

    String shown = run("config show").substring("0\n".length());
    assertThat(shown).contains("priority: 2").doesNotContain("maintenance", "<cib");
    Path file =
        Files.writeString(
            siteFile.resolveSibling("c.yaml"), shown.replace("priority: 2", "priority: 3"));
    String apply = "config apply --output-as=json " + file;
    assertThat(run(apply + " --dry-run")).contains("\"applied\" : false", "\"changed\" : true");
    assertThat(run(apply)).contains("\"applied\" : true", "\"changed\" : true");
    assertThat(run(apply)).contains("\"applied\" : false", "\"changed\" : false");
  }

  @Test
  @Order(3)
  void unitThatStartsAtBootIsNamed() throws Exception {
    TestScripts.write(siteFile.getParent(), "init.d/signer", INIT_SCRIPT);
    Files.writeString(cluster.enabledUnitFile(), "signer.service");
    assertOutput(
        0,
        "run `systemctl disable signer` there",
        "resource create signer service:signer --disabled --force");
    cluster.waitUntil(
        "the status says so",
        () -> run("status --check").contains("ssh 10.0.0.1 systemctl disable signer"));
    assertOutput(1, "[starts-at-boot] at config show:", "cluster verify --strict");
    assertOutput(
        0,
        "suppressed: [starts-at-boot] signer: known",
        "cluster verify --suppress starts-at-boot:signer=known");
    assertOutput(0, "\"id\" : \"starts-at-boot\"", "cluster verify --output-as=json");
    assertOutput(0, "not checked: the nodes' agents and units", "cluster verify --rules rules");
  }

  @Test
  @Order(3)
  void createUsesTheAdviceOfTheAgentOnTheNodes() throws Exception {
    TestScripts.write(
        siteFile.getParent(),
        "ocf/resource.d/test/slow",
        """
        #!/bin/sh
        [ "$1" = meta-data ] || exit 7
        echo '<resource-agent name="slow"><version>1.0</version><parameters/><actions>
          <action name="stop" timeout="7min"/><action name="methods" timeout="5s"/>
          <action name="monitor" interval="30" role="Master" depth="0"/>
          <action name="monitor" interval="30s" timeout="soon" depth="10"/>
          </actions></resource-agent>'
        """);
    assertOutput(0, "applied", "resource create slow ocf:test:slow --disabled --force");
    assertOutput(0, "- operation: stop\n        timeout: 7min", "config show");
    assertOutput(0, "interval: 30\n        role: Promoted", "config show");
    assertOutput(0, "interval: 31s", "config show");
    assertOutput(0, "{OCF_CHECK_LEVEL: 10}", "config show");
    assertOutput(0, "but the agent advises 420s", "resource update slow op stop timeout=1min");
    assertFalse(run("resource meta slow priority=1").contains("the agent advises"));
    assertOutput(0, "applied", "resource delete slow");
  }

  @Test
  @Order(3)
  void ticketIsGrantedToTheRunningCluster() {
    assertOutput(0, "", "property set fencing-enabled=false");
    assertOutput(0, "applied", "resource create needy ocf:test:service --no-default-ops");
    assertOutput(0, "applied", "constraint ticket add siteA needy");
    assertOutput(65, "siteA", "ticket grant siteB");
    assertOutput(0, "the ticket siteA is granted", "ticket grant siteA");
    assertOutput(0, "needy runs on a", "resource enable needy --wait=30s");
    assertOutput(0, "the ticket siteA is revoked", "ticket revoke siteA");
  }

  @Test
  @Order(4)
  void waitForATicketSucceedsOnlyIfItsResourcesHaveFollowed() {
    assertOutput(
        0, "applied", "resource create frozen ocf:test:service --no-default-ops --disabled");
    assertOutput(0, "applied", "constraint ticket add siteC frozen loss-policy=freeze");
    assertOutput(0, "applied", "resource enable frozen");

    assertOutput(0, "frozen runs on a", "ticket grant siteC --wait=1min");
    assertOutput(0, "frozen does not run", "ticket standby siteC --wait=1min");
    assertOutput(0, "\"applied\" : true", "ticket grant siteC --wait=1min --output-as=json");
    assertOutput(1, "frozen runs on a", "ticket revoke siteC --wait=1min");
  }
}
