package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Shows which parameters OCF agents get for live migrations and notifications in a running cluster.
 */
@ResourceLock(TestCluster.SECOND_LOCK)
@Tag(TestLevel.REAL)
class OcfAgentCallsTest {
  /**
   * An agent for a process that can be migrated live. During the migration no monitor finds the
   * process for a while.
   */
  private static final String MIGRATING_AGENT =
      """
      #!/bin/sh
      node="$OCF_RESKEY_CRM_meta_on_node"
      pid="%1$s/pid.$node"
      runs() { [ -e "$pid" ] && grep -q sleep "/proc/$(cat "$pid")/cmdline" 2>/dev/null; }
      begin() {
        setsid sleep 300 </dev/null >/dev/null 2>&1 &
        echo $! >"$pid"
        until runs; do :; done
      }
      end() { [ -e "$pid" ] && kill -9 "$(cat "$pid")" 2>/dev/null; rm -f "$pid"; }
      echo "$1 $node $OCF_RESKEY_CRM_meta_migrate_source $OCF_RESKEY_CRM_meta_migrate_target" >>"%1$s/calls"
      case "$1" in
        start|migrate_from) begin ;;
        stop) end ;;
        migrate_to) sleep 0.5; echo left >>"%1$s/calls"; end; sleep 1.5 ;;
        monitor) runs || exit 7 ;;
        *) exit 3 ;;
      esac
      """;

  private static final String MIGRATION_CLUSTER =
      """
      cluster: ring
      nodes: [a, b]
      options: {fencing-enabled: false}
      resources:
        - primitive: guest
          agent: ocf:test:guest
          options: {allow-migrate: true}
          operations: {monitor: 100ms}
      constraints:
        - {locate: guest, on: a, score: 50}
      """;

  /** An agent that stores its whole environment when it is notified. */
  private static final String NOTIFIED_AGENT =
      """
      #!/bin/sh
      node="$OCF_RESKEY_CRM_meta_on_node"
      me="%1$s/services/$OCF_RESOURCE_INSTANCE.$node"
      case "$1" in
        start) echo unpromoted >"$me" ;;
        promote) echo promoted >"$me" ;;
        demote) echo unpromoted >"$me" ;;
        stop) rm -f "$me" ;;
        notify)
          what="$OCF_RESKEY_CRM_meta_notify_type-$OCF_RESKEY_CRM_meta_notify_operation"
          env >"%1$s/notified.$what.$node.new"
          mv "%1$s/notified.$what.$node.new" "%1$s/notified.$what.$node" ;;
        monitor)
          [ -e "$me" ] || exit 7
          grep -q unpromoted "$me" || exit 8 ;;
        *) exit 3 ;;
      esac
      """;

  private static final String NOTIFICATION_CLUSTER =
      """
      cluster: ring
      nodes: [a, b]
      options: {fencing-enabled: false}
      resources:
        - clone: db
          options: {promotable: true, notify: true}
          of: {primitive: replica, agent: ocf:test:notified}
      constraints:
        - {locate: db, on: a, score: 50, role: Promoted}
      """;

  @TempDir Path folder;

  @AfterEach
  void endProcesses() throws IOException {
    for (String node : List.of("a", "b")) {
      Path file = folder.resolve("pid." + node);
      if (Files.exists(file)) {
        long pid = Long.parseLong(Files.readString(file).strip());
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
      }
    }
  }

  @Test
  void liveMigrationCausesNoMonitorFailure() throws Exception {
    try (TestCluster cluster =
        new TestCluster(folder, "a", "b").withSlowFailureDetection().withProcessWatch()) {
      TestScripts.write(folder, "ocf/resource.d/test/guest", MIGRATING_AGENT);
      cluster.start("a", "b").applyConfiguration(MIGRATION_CLUSTER);
      cluster.waitUntil(
          "the service is monitored on a", () -> cluster.isLogged("guest on a: monitor succeeded"));
      Map<String, String> move =
          Map.of("kind", "PLACE", "subject", "guest", "name", "b", "value", "INFINITY");
      assertEquals(0, cluster.sendCommand("amend", move).exitCode());
      cluster.waitUntil(
          "the service is monitored on b", () -> cluster.isLogged("guest on b: monitor succeeded"));
      cluster.assertLoggedInOrder(
          "guest on a: migrate_to succeeded",
          "guest on b: migrate_from succeeded",
          "guest on a: stop succeeded",
          "guest on b: monitor succeeded");
      List<String> changingCalls =
          cluster.agentCalls().stream().filter(call -> !call.startsWith("monitor")).toList();
      assertEquals(
          List.of("start a  ", "migrate_to a a b", "left", "migrate_from b a b", "stop a  "),
          changingCalls);
      List<String> calls = cluster.agentCalls();
      // A monitor that is being killed may still write its line as the migration begins.
      int leaves = calls.indexOf("left");
      assertTrue(
          calls.subList(leaves, calls.size()).stream().noneMatch("monitor a  "::equals),
          calls::toString);
      assertTrue(!cluster.isLogged(" failed (exit"), cluster::log);
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  @Test
  void instancesAreNotifiedOfPromotion() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b").withSlowFailureDetection()) {
      TestScripts.write(folder, "ocf/resource.d/test/notified", NOTIFIED_AGENT);
      cluster.start("a", "b").applyConfiguration(NOTIFICATION_CLUSTER);
      cluster.waitUntil("b is notified", () -> Files.exists(notificationFile("post-promote", "b")));
      cluster.waitUntil(
          "a is notified as well", () -> Files.exists(notificationFile("post-promote", "a")));
      Map<String, String> variables = notificationVariables("post-promote", "b");
      assertEquals("post", variables.get("type"));
      assertEquals("promote", variables.get("operation"));
      assertEquals("a", variables.get("promote_uname"));
      assertEquals("replica:0", variables.get("promote_resource"));
      assertEquals(
          "",
          variables.get("master_resource"),
          "the variable contains the instances that were promoted before");
      assertEquals("a b", variables.get("all_uname"));
      assertEquals(variables, notificationVariables("post-promote", "a"));
    }
  }

  private Path notificationFile(String what, String node) {
    return folder.resolve("notified.%s.%s".formatted(what, node));
  }

  /** Returns the variables of a notification, without their common prefix. */
  private Map<String, String> notificationVariables(String what, String node) throws IOException {
    String prefix = "OCF_RESKEY_CRM_meta_notify_";
    Map<String, String> variables = new TreeMap<>();
    for (String line : Files.readAllLines(notificationFile(what, node))) {
      if (line.startsWith(prefix)) {
        String[] parts = line.substring(prefix.length()).split("=", 2);
        variables.put(parts[0], parts[1].strip());
      }
    }
    return variables;
  }
}
