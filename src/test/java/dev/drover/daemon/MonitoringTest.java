package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import dev.drover.transport.peer.Address;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Asks the daemons of a cluster for their health and metrics, as monitoring programs do. */
@ResourceLock(TestCluster.LOCK)
@Tag(TestLevel.REAL)
class MonitoringTest {
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  private static HttpResponse<String> get(TestCluster cluster, String node, String path)
      throws IOException, InterruptedException {
    Address address = cluster.metricsAddress(node);
    return CLIENT.send(
        HttpRequest.newBuilder(URI.create("http://" + address + path)).build(),
        BodyHandlers.ofString());
  }

  private static boolean isHealthy(TestCluster cluster, String node) throws Exception {
    return get(cluster, node, "/health").statusCode() == 200;
  }

  @Test
  void everyDaemonAnswers(@TempDir Path folder) throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "alice", "bob", "wim", "agent1")) {
      cluster.withMetrics().start("alice", "bob", "wim", "agent1");
      cluster.applyConfiguration(
          "nodes: [alice, bob]\noptions: {fencing-enabled: false, no-quorum-policy: freeze}\n"
              + "resources: [{primitive: web, agent: 'ocf:test:service'}]\n"
              + "constraints: [{locate: web, on: alice, score: 50}]");
      String leader = cluster.awaitLeader();
      for (String node : new String[] {"alice", "bob", "wim", "agent1"}) {
        cluster.waitUntil(node + " is healthy", () -> isHealthy(cluster, node));
        String health = get(cluster, node, "/health").body();
        assertTrue(health.contains("\"leader\" : \"" + leader + "\""), health);
      }
      for (String node : new String[] {"alice", "bob", "wim"}) {
        String metrics = get(cluster, node, "/metrics").body();
        assertTrue(metrics.contains("\nha_cluster_corosync_quorate 1.0\n"), metrics);
        assertTrue(
            metrics.contains(
                "\nha_cluster_pacemaker_nodes{node=\"%s\",status=\"dc\",type=\"member\"} 1.0\n"
                    .formatted(leader)),
            metrics);
      }
      String ofWorkerNode = get(cluster, "agent1", "/metrics").body();
      assertTrue(ofWorkerNode.contains("\ndrover_leader_known 1.0\n"), ofWorkerNode);

      String active = "/resources/web/active";
      cluster.waitUntil("alice serves", () -> get(cluster, "alice", active).statusCode() == 200);
      assertEquals(503, get(cluster, "bob", active).statusCode());
      assertEquals(503, get(cluster, "alice", "/resources/web/promoted").statusCode());
      assertEquals(404, get(cluster, "alice", "/resources/web").statusCode());

      cluster.powerOff("bob");
      cluster.powerOff("wim");
      cluster.waitUntil("alice misses quorum", () -> !isHealthy(cluster, "alice"));
      assertEquals(503, get(cluster, "alice", "/health").statusCode());
      cluster.waitUntil(
          "alice counts that the heartbeats of bob are lost",
          () ->
              get(cluster, "alice", "/metrics")
                  .body()
                  .contains("\ndrover_heartbeats_lost_total{node=\"bob\"} 1.0\n"));
      String metrics = get(cluster, "alice", "/metrics").body();
      assertTrue(metrics.contains("\nha_cluster_corosync_quorate 0.0\n"), metrics);
      assertEquals(503, get(cluster, "alice", active).statusCode());
      cluster.powerOff("alice");
      cluster.waitUntil("the worker node misses its leader", () -> !isHealthy(cluster, "agent1"));
    }
  }

  @Test
  void daemonWorksWithoutMetricsIfTheirAddressIsTaken(@TempDir Path folder) throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "alice")) {
      cluster.withMetrics();
      Address address = cluster.metricsAddress("alice");
      try (ServerSocket taken = new ServerSocket()) {
        taken.bind(new InetSocketAddress(address.host(), address.port()));
        cluster.start("alice");
        assertEquals("alice", cluster.awaitLeader());
      }
      assertTrue(
          cluster.log().contains("metrics are disabled, because `" + address + "`"), cluster.log());
    }
  }
}
