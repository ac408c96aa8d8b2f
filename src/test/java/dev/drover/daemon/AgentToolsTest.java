package dev.drover.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.LeaderToken;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the tools of resource agents on a member and on a worker node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(TestLevel.REAL)
class AgentToolsTest {
  private static final String CLUSTER =
      """
      cluster: ring
      nodes: {a: {}, agent1: {attributes: {rack: r1}}}
      options: {fencing-enabled: false}
      resources:
        - {primitive: web, agent: "ocf:test:service", utilization: {memory: 10}}
        - clone: db-clone
          options: {notify: true, clone-max: 1, priority: 3}
          of: {primitive: db, agent: "ocf:test:service", options: {priority: 5}}
      constraints:
        - {locate: web, on: agent1, score: 100}
      """;

  private record ToolResult(int exit, String text) {}

  @TempDir static Path folder;
  private TestCluster cluster;

  @BeforeAll
  void start() throws Exception {
    cluster = new TestCluster(folder, "a", "agent1").withHeartbeat(Duration.ofSeconds(1), 10);
    cluster.start("a", "agent1").applyConfiguration(CLUSTER);
    cluster.waitUntil(
        "both nodes are reachable", () -> runTool("agent1", "crm_node -p").text.equals("a agent1"));
  }

  @AfterAll
  void close() throws Exception {
    cluster.close();
  }

  private static ToolResult runTool(String node, String line)
      throws IOException, InterruptedException {
    String[] command = line.split(" ");
    command[0] =
        folder.resolve("data-" + node).resolve("agents/bin").resolve(command[0]).toString();
    Process process = new ProcessBuilder(Arrays.asList(command)).redirectErrorStream(true).start();
    String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new ToolResult(process.waitFor(), text.strip());
  }

  private String showAttributes(String node) throws IOException {
    return cluster.sendCommand("attribute-show", Map.of("node", node)).text();
  }

  private long logIndex() {
    return cluster.daemon("a").member().replicatedState().current().snapshot().index();
  }

  @ParameterizedTest
  @CsvSource({"a, a", "agent1, agent1", "a, agent1"})
  void toolsSetReadAndDeleteAttributes(String from, String about) throws Exception {
    String node = from.equals(about) ? "" : " -N " + about;
    for (String lifetime : new String[] {"reboot", "forever"}) {
      String attribute = "crm_attribute -n disk -l " + lifetime + node;
      assertEquals(new ToolResult(0, ""), runTool(from, attribute + " -v ok"));
      assertTrue(showAttributes(about).contains("disk=ok"), showAttributes(about));
      assertEquals(new ToolResult(0, "ok"), runTool(from, attribute + " -G -q"));
      assertEquals(new ToolResult(0, ""), runTool(from, attribute + " -D"));
      assertEquals(
          new ToolResult(105, "crm_attribute: `disk` has no value"),
          runTool(from, attribute + " -G -q"));
      assertEquals(
          new ToolResult(0, ""),
          runTool(from, attribute + " -D"),
          "a removed attribute can be removed again");
    }
  }

  @Test
  void dampenedChangeIsAnsweredAtOnce() throws Exception {
    assertEquals(new ToolResult(0, ""), runTool("agent1", "attrd_updater -n pingd -v 100 -d 1s"));
    cluster.waitUntil(
        "the value applies", () -> showAttributes("agent1").contains("pingd=100 (transient)"));
    assertEquals(
        new ToolResult(0, "name=\"pingd\" host=\"agent1\" value=\"100\""),
        runTool("agent1", "attrd_updater -n pingd -Q"));
  }

  @Test
  void longDampeningDelaysOnlyDecisions() throws Exception {
    assertEquals(new ToolResult(0, ""), runTool("agent1", "attrd_updater -n slow -v 1 -d 1h"));
    assertEquals(new ToolResult(0, "1"), runTool("agent1", "attrd_updater -n slow -Qq"));
    assertEquals(105, runTool("agent1", "crm_attribute -l reboot -n slow -G").exit);
  }

  @Test
  void privateAttributeIsReadableEverywhereButHiddenFromDecisions() throws Exception {
    assertEquals(new ToolResult(0, ""), runTool("agent1", "attrd_updater -p -n lsn -U 7"));
    ToolResult value = new ToolResult(0, "name=\"lsn\" host=\"agent1\" value=\"7\"");
    assertEquals(value, runTool("a", "attrd_updater -p -n lsn -Q -N agent1"));
    assertEquals(value, runTool("a", "attrd_updater -n lsn -QA"));
    assertEquals(105, runTool("a", "cibadmin -Q --xpath //nvpair[@name='lsn']").exit);
    assertEquals(105, runTool("agent1", "crm_attribute -l reboot -n lsn -G").exit);
    assertEquals(new ToolResult(0, ""), runTool("a", "attrd_updater -n lsn -D -N agent1"));
    assertEquals(new ToolResult(0, ""), runTool("agent1", "attrd_updater -p -n lsn -Qq"));
  }

  @Test
  void onlyChangedOrdinaryAttributeCausesDecision() throws Exception {
    cluster.waitUntil("the cluster is idle", cluster::isIdle);
    LeaderToken before = latestDecision();
    assertEquals(0, runTool("agent1", "attrd_updater -p -n quiet -U 1").exit);
    assertEquals(0, runTool("agent1", "attrd_updater -n quiet -D").exit);
    assertEquals(before, latestDecision());
    assertEquals(0, runTool("agent1", "attrd_updater -n loud -U 1").exit);
    assertNotEquals(before, latestDecision());
  }

  private LeaderToken latestDecision() throws Exception {
    ClusterMember leader = cluster.daemon("a").member();
    return CompletableFuture.supplyAsync(
            () -> leader.activeLeader().clusterController().token(), leader.loop())
        .get(60, TimeUnit.SECONDS);
  }

  @ParameterizedTest
  @CsvSource({"db, notify, true", "db:0, notify, true", "db, priority, 5", "db-clone, priority, 3"})
  void metaOptionIsInherited(String resource, String name, String value) throws Exception {
    String query = "crm_resource --resource %s --meta --get-parameter %s";
    assertEquals(new ToolResult(0, value), runTool("agent1", query.formatted(resource, name)));
    assertEquals(new ToolResult(0, ""), runTool("agent1", query.formatted("web", name)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "crm_attribute -n same -v 1 -l reboot",
        "crm_attribute -n same -v 1 -l forever",
        "crm_attribute -t crm_config -n same_REPL_INFO -s same -v a|1",
        "crm_master -r db -v 1001",
        "attrd_updater -p -n hidden -U 1"
      })
  void unchangedValueIsNotReplicated(String set) throws Exception {
    cluster.waitUntil("the cluster is idle", cluster::isIdle);
    long first = logIndex();
    assertEquals(0, runTool("a", set).exit);
    cluster.waitUntil("the value is replicated", () -> logIndex() > first);
    cluster.waitUntil("the cluster is idle", cluster::isIdle);
    long before = logIndex();
    assertEquals(0, runTool("a", set).exit);
    assertEquals(0, runTool("a", set).exit);
    assertEquals(before, logIndex());
  }

  @Test
  void optionIsFoundByFormerName() throws Exception {
    String query = "crm_attribute -t crm_config -n stonith-enabled -G -q";
    assertEquals(new ToolResult(0, "false"), runTool("agent1", query));
    String unset = "crm_attribute -t crm_config -n no-quorum-policy -G -q -d stop";
    assertEquals(new ToolResult(0, "stop"), runTool("agent1", unset));
  }

  @Test
  void memberStoresReplicationInformation() throws Exception {
    assertEquals(0, runTool("a", "crm_attribute -t crm_config -n r_REPL_INFO -s r -v b|5").exit);
    cluster.waitUntil(
        "the value is replicated",
        () ->
            runTool("agent1", "crm_attribute -t crm_config -n r_REPL_INFO -Gq").text.equals("b|5"));
  }

  @Test
  void toolsListNodesWithConstantNumbers() throws Exception {
    String number = runTool("agent1", "crm_node -i").text;
    assertTrue(number.matches("[1-9]\\d*"), number);
    String nodes = runTool("a", "crm_node -l").text;
    assertTrue(nodes.matches("\\d+ a member\n" + number + " agent1 member"), nodes);
  }

  @Test
  void toolsFindResource() throws Exception {
    cluster.waitUntil(
        "web runs",
        () ->
            runTool("a", "crm_resource -W -r web")
                .text
                .equals("resource web is running on: agent1"));
    assertThat(runTool("a", "crm_mon -1 --output-as=xml").text)
        .as("crm_mon knows the resource")
        .contains("<resource id=\"web\" ");
    String operations = runTool("a", "crm_resource --list-operations -N agent1").text;
    assertTrue(operations.contains("web_start_0 (node=agent1"), operations);
    String plan = runTool("agent1", "crm_simulate -LS").text;
    assertTrue(plan.contains("Transition Summary:"), plan);
  }

  @Test
  void toolsQueryClusterState() throws Exception {
    assertEquals(0, runTool("agent1", "crm_attribute -l reboot -n cookie -v x@agent1").exit);
    assertEquals(
        new ToolResult(
            0, "<nvpair id=\"status-agent1-cookie\" name=\"cookie\" value=\"x@agent1\"/>"),
        runTool("a", "cibadmin -Q --xpath //node_state[@crmd='online']//nvpair[@name='cookie']"));
    assertEquals(105, runTool("a", "cibadmin -Q --xpath //node_state[@uname='b']").exit);
    assertEquals(
        new ToolResult(0, "name=\"cookie\" host=\"agent1\" value=\"x@agent1\""),
        runTool("a", "attrd_updater -QA -n cookie"));
  }

  @Test
  void toolsSetCapacities() throws Exception {
    assertEquals(0, runTool("agent1", "crm_attribute -t nodes -z -n cpu -v 4").exit);
    assertEquals("4", runTool("a", "crm_attribute -t nodes -N agent1 -z -n cpu -q").text);
    assertEquals("10", runTool("agent1", "crm_resource -r web -z -g memory").text);
    cluster.waitUntil("web runs", () -> cluster.isRunning("web", "agent1"));
    assertEquals(0, runTool("agent1", "crm_resource -r web -z -p memory -v 12").exit);
    assertEquals("12", runTool("agent1", "crm_resource -r web -z -g memory").text);
    assertThat(cluster.status("full")).contains("the utilization `memory` of web is `12`");
  }

  @Test
  void toolShowsWhenFencingLastFailed() throws Exception {
    String command = "crm_node --last-failed-fencing";
    assertEquals(new ToolResult(0, "0"), runTool("a", command));
    long before = Instant.now().getEpochSecond();
    cluster
        .daemon("a")
        .member()
        .fencingFailedWithoutLeader(new FencingRecord("agent1", "off", false, "a", "", 0));
    assertThat(Long.parseLong(runTool("a", command).text))
        .isBetween(before, Instant.now().getEpochSecond());
  }

  @Test
  void toolsShowNodeNameAndQuorum() throws Exception {
    assertEquals(new ToolResult(0, "agent1"), runTool("agent1", "crm_node -n"));
    assertEquals(new ToolResult(0, "a"), runTool("a", "crm_node -n"));
    assertEquals(new ToolResult(0, "1"), runTool("agent1", "crm_node -q"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
          crm_attribute -N a -l reboot -n x -v 1 ! 1 ! `agent1` is a worker node: expected a change of its own attributes
          crm_attribute -N a -l forever -n x -D ! 1 ! `agent1` is a worker node: expected a change of its own attributes
          crm_attribute -t crm_config -n maintenance-mode -v true ! 1 ! `agent1` is a worker node: expected a change of its own attributes
          crm_attribute -N c -l reboot -n x -G ! 105 ! `c` is not a node: expected one of a, agent1
          crm_attribute -l forever -n rack -D ! 65 ! `rack` is set in the configuration file: expected a value that a command has set
          crm_attribute -N ../a -n x -G ! 105 ! `../a` is not a node: expected one of a, agent1
          """)
  void invalidRequestIsRejectedWithoutEffect(String line, int exit, String reason)
      throws Exception {
    cluster.waitUntil("the cluster is idle", cluster::isIdle);
    long before = logIndex();
    ToolResult ended = runTool("agent1", line);
    assertEquals(exit, ended.exit, ended.text);
    assertTrue(ended.text.contains(reason), ended.text);
    assertEquals(before, logIndex());
  }

  /** Requests from other nodes are not checked by the local reader. */
  @ParameterizedTest
  @ValueSource(strings = {"two words", "", "x\ny", "\u0000", "LONG"})
  void leaderRejectsInvalidAttributeName(String name) throws Exception {
    cluster.waitUntil("the cluster is idle", cluster::isIdle);
    long before = logIndex();
    Map<String, String> arguments =
        Map.of(
            "do",
            "set",
            "scope",
            "transient",
            "node",
            "agent1",
            "name",
            name.equals("LONG") ? "x".repeat(256) : name,
            "value",
            "1");
    assertEquals(65, cluster.sendCommand("agent", arguments).exitCode());
    assertEquals(before, logIndex());
  }

  @Test
  void leaderRejectsInvalidAttributeValue() throws Exception {
    for (String value : new String[] {"x".repeat(20_000), "1\n2"}) {
      Map<String, String> arguments =
          Map.of("do", "set", "scope", "permanent", "node", "agent1", "name", "x", "value", value);
      ClusterMessage.CommandResponse refused = cluster.sendCommand("agent", arguments);
      assertEquals(
          "65 invalid value: expected one line of at most 16384 characters",
          refused.exitCode() + " " + refused.text());
    }
  }
}
