package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Compares the answers of the agents' tools with those that Pacemaker gave in the lab. */
@ResourceLock(TestCluster.SECOND_LOCK)
@Tag(TestLevel.REAL)
class AgentToolAnswersTest {
  private static final Path CALLS = Path.of("src/test/resources/agent-tools/calls.txt");

  /** The parts of the lab's cluster that the calls concern. */
  private static final String CLUSTER =
      """
      cluster: ring
      nodes: [node1, node2]
      options: {fencing-enabled: false, fencing-action: "off"}
      defaults: {resource: {resource-stickiness: 100}}
      resources:
        - {primitive: once, agent: "ocf:test:service"}
        - clone: everywhere
          options: {interleave: true}
          of: {primitive: dummy, agent: "ocf:heartbeat:Dummy", operations: {monitor: 10s}}
        - clone: state
          options: {promotable: true}
          of:
            primitive: stateful
            agent: ocf:heartbeat:Dummy
            operations: [{operation: monitor, interval: 10s, role: Promoted}]
      """;

  private static final String AGENT =
      """
      #!/bin/sh
      state="%1$s/$OCF_RESOURCE_INSTANCE.$OCF_RESKEY_CRM_meta_on_node"
      if rm "$state.pause.$1" 2>/dev/null; then
        touch "$state.paused"
        while [ -e "$state.paused" ]; do sleep 0.02; done
      fi
      case "$1" in
        start) touch "$state"; [ "$OCF_RESOURCE_INSTANCE" != stateful ] || crm_master -l reboot -v 5 ;;
        stop) rm -f "$state"; crm_master -l reboot -D ;;
        promote) touch "$state.promoted" ;;
        demote) rm -f "$state.promoted" ;;
        monitor) [ -e "$state" ] || exit 7; [ ! -e "$state.promoted" ] || exit 8 ;;
      esac
      """;

  /** A command and its answer, during an operation of {@code stateful} unless that is empty. */
  private record Call(String operation, String command, List<String> answer) {}

  @TempDir Path folder;

  private static List<Call> readCalls() throws IOException {
    List<Call> calls = new ArrayList<>();
    String operation = "";
    for (String line : Files.readAllLines(CALLS)) {
      if (line.startsWith("@ ")) {
        operation = line.substring(2);
      } else if (line.startsWith("$ ")) {
        calls.add(new Call(operation, line.substring(2), new ArrayList<>()));
      } else if (line.startsWith("% ")) {
        calls.get(calls.size() - 1).answer().clear();
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        calls.get(calls.size() - 1).answer().add(line);
      }
    }
    return calls;
  }

  /** Returns the output lines that are not empty, and the exit code unless it is 0. */
  private List<String> run(String node, String command) throws Exception {
    return run(node, "dummy", command);
  }

  private List<String> run(String node, String resource, String command) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder("timeout", "60", "sh", "-c", command)
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    Path tools = folder.resolve("data-" + node).resolve("agents/bin");
    builder.environment().put("PATH", tools + ":/usr/bin:/bin");
    builder.environment().put("OCF_RESOURCE_INSTANCE", resource);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    int exitCode = process.waitFor();
    return Stream.concat(output.lines(), Stream.of(exitCode == 0 ? "" : "[" + exitCode + "]"))
        .filter(line -> !line.isEmpty())
        .toList();
  }

  @Test
  void answersAreThoseOfPacemaker() throws Exception {
    try (TestCluster cluster =
        new TestCluster(folder, "node1", "node2").withSlowFailureDetection()) {
      TestScripts.write(folder, "ocf/resource.d/heartbeat/Dummy", AGENT);
      cluster.start("node1", "node2").applyConfiguration(CLUSTER);
      cluster.waitUntil("an instance is promoted", () -> cluster.status().contains("Promoted"));
      cluster.waitUntil("the cluster is idle", cluster::isIdle);
      List<Call> calls = readCalls();
      assertTrue(calls.size() > 100, "the list is complete");
      List<String> differences = new ArrayList<>();
      String operation = "";
      for (Call call : calls) {
        if (!call.operation().equals(operation)) {
          operation = call.operation();
          proceedTo(operation, cluster);
        }
        List<String> answer =
            run("node1", operation.isEmpty() ? "dummy" : "stateful", call.command());
        if (!answer.equals(call.answer())) {
          differences.add(
              "%s $ %s: expected %s, found %s"
                  .formatted(operation, call.command(), call.answer(), answer));
        }
      }
      assertEquals("", String.join("\n", differences));
    }
  }

  /** Ends the paused operation of {@code stateful} on node1, and pauses the next one. */
  private void proceedTo(String operation, TestCluster cluster) throws Exception {
    Path paused = folder.resolve("stateful.node1.paused");
    if (operation.equals("demote")) {
      run("node1", "crm_attribute -N node2 -n standby -v on");
      cluster.waitUntil(
          "only node1 has an instance, which is promoted",
          () ->
              Files.exists(folder.resolve("stateful.node1.promoted"))
                  && !Files.exists(folder.resolve("stateful.node2"))
                  && cluster.isIdle());
    }
    if (operation.equals("monitor")) {
      // The cluster's state does not show later monitors, so none needs to be awaited.
      Files.delete(paused);
      cluster.waitUntil("the first monitor has ended", cluster::isIdle);
      return;
    }
    Files.createFile(folder.resolve("stateful.node1.pause." + operation.replace("first ", "")));
    Files.deleteIfExists(paused);
    switch (operation) {
      case "demote" -> run("node1", "crm_attribute -N node1 -n standby -v on");
      case "start" -> run("node1", "crm_attribute -N node1 -n standby -v off");
      default -> {}
    }
    cluster.waitUntil(operation + " is in progress", () -> Files.exists(paused));
  }

  /** PAF repeats a change until it reads the new value, also while it monitors or stops. */
  @Test
  void memberAnswersWithoutLeaderAndSendsChangesLater() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "node1", "node2", "node3")) {
      cluster.start("node1", "node2", "node3");
      cluster.applyConfiguration(
          "{cluster: ring, nodes: [node1, node2, node3], options: {fencing-enabled: false}}");
      cluster.waitUntil("the cluster is idle", cluster::isIdle);
      assertEquals(List.of(), run("node1", "attrd_updater -p -n lsn -U 7 && crm_master -v 1001"));
      cluster.waitUntil(
          "node1 has the score",
          () ->
              !cluster
                  .daemon("node1")
                  .member()
                  .replicatedState()
                  .current()
                  .snapshot()
                  .overrides()
                  .isEmpty());
      cluster.powerOff("node2");
      cluster.powerOff("node3");
      cluster.waitUntil(
          "node1 is alone",
          () -> run("node1", "crm_node -q; crm_node -p").equals(List.of("0", "node1")));
      assertEquals(
          List.of("7", "1001"), run("node1", "attrd_updater -p -n lsn -Qq; crm_master -Gq"));
      assertEquals(
          List.of("1"),
          run(
              "node1",
              "crm_mon -1X | grep -c '<node name=.* online=\"true\" .* unclean=\"false\"'"));
      assertEquals(
          List.of("-1"), run("node1", "crm_master -v 1 && crm_master -v -1 && crm_master -Gq"));
      assertEquals(
          List.of("[105]"), run("node1", "crm_master -l reboot -D && crm_master -l reboot -Gq"));
      assertEquals(
          List.of("[124]"),
          run("node1", "DROVER_TOOL_TIMEOUT=1 crm_attribute -t crm_config -n primary -v node1"));
      cluster.start("node2");
      cluster.waitUntil(
          "the leader has the score",
          () -> run("node2", "crm_node -q; crm_master -N node1 -Gq").equals(List.of("1", "-1")));
    }
  }
}
