package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Changes parameters that agents can reload while their service runs. */
@ResourceLock(TestCluster.LOCK)
@Tag(TestLevel.REAL)
class ParameterReloadTest {
  /** An agent of OCF 1.1 that can reload its color, but not its port. */
  private static final String OCF_1_1_AGENT =
      """
      #!/bin/sh
      me="%1$s/services/$OCF_RESOURCE_INSTANCE.$OCF_RESKEY_CRM_meta_on_node"
      case "$1" in
        monitor) [ -e "$me" ]; exit $((7 * $?)) ;;
        meta-data) cat <<END
      <?xml version="1.0"?>
      <!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
      <resource-agent name="lamp">
        <version>1.1</version>
        <parameters>
          <parameter name="port"><content type="integer"/></parameter>
          <parameter name="color" reloadable="1"><content type="string"/></parameter>
        </parameters>
        <actions>
          <action name="start" timeout="20s"/>
          <action name="stop" timeout="20s"/>
          <action name="reload-agent" timeout="20s"/>
          <action name="monitor" timeout="20s" interval="10s"/>
        </actions>
      </resource-agent>
      END
        exit 0 ;;
      esac
      echo "$1 $OCF_RESOURCE_INSTANCE $OCF_RESKEY_color $OCF_RESKEY_port" >>"%1$s/calls"
      case "$1" in
        start) touch "$me" ;;
        stop) rm -f "$me" ;;
        reload-agent) [ -e "$me" ] ;;
        *) exit 3 ;;
      esac
      """;

  /**
   * An agent of OCF 1.0. It names the action {@code reload}, and marks the parameter that cannot be
   * reloaded as unique.
   */
  private static final String OCF_1_0_AGENT =
      OCF_1_1_AGENT
          .replace("reload-agent", "reload")
          .replace("name=\"port\"", "name=\"port\" unique=\"1\"")
          .replace("<version>1.1", "<version>1.0")
          .replace(" reloadable=\"1\"", "");

  private static final String CLUSTER =
      """
      cluster: ring
      nodes: [a, b]
      options: {fencing-enabled: false}
      resources:
        - {primitive: lamp, agent: "ocf:test:lamp", parameters: {color: red, port: 80}, operations: {monitor: 10s}}
        - {primitive: horn, agent: "ocf:test:horn", parameters: {color: red, port: 80}, operations: {monitor: 10s}}
      constraints:
        - {locate: lamp, on: a, score: 50}
        - {locate: horn, on: b, score: 50}
      """;

  @TempDir Path folder;

  @Test
  void changedParameterIsReloadedIfPossibleAndRestartsServiceOtherwise() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b").withSlowFailureDetection()) {
      TestScripts.write(folder, "ocf/resource.d/test/lamp", OCF_1_1_AGENT);
      TestScripts.write(folder, "ocf/resource.d/test/horn", OCF_1_0_AGENT);
      cluster.start("a", "b").applyConfiguration(CLUSTER);
      awaitMonitored(cluster, 1);

      cluster.applyConfiguration(CLUSTER.replace("red", "green"));
      awaitMonitored(cluster, 2);
      cluster.assertLoggedInOrder(
          "lamp on a: reload-agent succeeded", "lamp on a: monitor succeeded");
      cluster.assertLoggedInOrder(
          "horn on b: reload-agent succeeded", "horn on b: monitor succeeded");

      // The new decision also shows that the reloads left nothing to do.
      cluster.applyConfiguration(CLUSTER.replace("red", "green").replace("80", "81"));
      awaitMonitored(cluster, 3);
      cluster.waitUntil("the cluster is idle", cluster::isIdle);
      assertEquals(
          List.of("start red 80", "reload-agent green 80", "stop green 80", "start green 81"),
          callsOf(cluster, "lamp"));
      assertEquals(
          List.of("start red 80", "reload green 80", "stop green 80", "start green 81"),
          callsOf(cluster, "horn"));
      assertTrue(!cluster.isLogged(" failed (exit"), cluster::log);
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  /** Each change starts both monitors again. */
  private static void awaitMonitored(TestCluster cluster, int times) {
    cluster.waitUntil(
        "both services are monitored with the new parameters",
        () ->
            cluster.countLogLines("lamp on a: monitor succeeded") >= times
                && cluster.countLogLines("horn on b: monitor succeeded") >= times);
  }

  /** Returns the calls of a resource's agent, without the resource's name. */
  private static List<String> callsOf(TestCluster cluster, String resource) {
    return cluster.agentCalls().stream()
        .filter(call -> call.contains(resource))
        .map(call -> call.replace(" " + resource, ""))
        .toList();
  }
}
