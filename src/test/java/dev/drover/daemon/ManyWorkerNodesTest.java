package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.OperatingSystemMXBean;
import dev.drover.levels.TestLevel;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Connects many worker nodes to a cluster, and kills the leader. All nodes must follow the next
 * leader, and none may be declared lost.
 *
 * <p>{@code mvn -B test -Dfast -Dtest=ManyWorkerNodesTest -Ddrover.agents=1000} does so with a
 * thousand nodes and prints the use of resources.
 */
class ManyWorkerNodesTest {
  private static final String CLUSTER =
      """
      cluster: ring
      nodes: [a, b, c, %1$s]
      resources:
        - primitive: web
          agent: ocf:test:service
          operations: {monitor: 1s}
        - primitive: power
          agent: stonith:fence_ring
          parameters: {pcmk_host_list: "a,b,c"}
      constraints:
        - {locate: web, on: %2$s, score: 50}
      """;

  private static final OperatingSystemMXBean MACHINE =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

  private static final int MEASURED_SECONDS = 10;

  @TempDir Path folder;

  @Test
  @Tag(TestLevel.REAL)
  void thirtyWorkerNodesFollowNextLeader() throws Exception {
    run(30, new TestCluster(folder, names(30)).withHeartbeat(Duration.ofSeconds(1), 5));
  }

  @Test
  @Tag(TestLevel.SLOW)
  void requestedNumberOfWorkerNodesFollowsNextLeader() throws Exception {
    int count = Integer.getInteger("drover.agents", 0);
    Assumptions.assumeTrue(
        count > 0, "skipped: takes minutes; -Ddrover.agents=1000 runs it with a thousand");
    run(
        count,
        new TestCluster(folder, names(count))
            .withHeartbeat(Duration.ofSeconds(1), 5)
            .withTimeout(Duration.ofMinutes(3)));
  }

  private static String[] names(int count) {
    return Stream.concat(Stream.of("a", "b", "c"), workerNames(count).stream())
        .toArray(String[]::new);
  }

  private static List<String> workerNames(int count) {
    return IntStream.rangeClosed(1, count).mapToObj("agent%04d"::formatted).toList();
  }

  private static void run(int count, TestCluster cluster) throws Exception {
    List<String> agents = workerNames(count);
    try (cluster) {
      cluster.start("a", "b", "c");
      cluster.waitUntil("a member leads", () -> !cluster.leader().isEmpty());
      printResourceUse("three members", count);
      long startedAt = System.nanoTime();
      try (WorkerNodes workers = new WorkerNodes(cluster, agents)) {
        cluster.waitUntil(
            "all worker nodes have reported", () -> workers.countFollowing(0) == count);
        printDuration("all worker nodes have reported", startedAt);
        startedAt = System.nanoTime();
        cluster.applyConfiguration(CLUSTER.formatted(String.join(", ", agents), agents.get(0)));
        cluster.waitUntil(
            "everything is probed and started",
            () -> cluster.log().contains("web on " + agents.get(0) + ": monitor succeeded"));
        printDuration("everything is probed and started", startedAt);
        printResourceUse("at rest", count);

        cluster.waitUntil("a member leads", () -> !cluster.leader().isEmpty());
        String leader = cluster.leader();
        long term = workers.highestTerm();
        startedAt = System.nanoTime();
        cluster.powerOff(leader);
        cluster.waitUntil(
            "all worker nodes follow the next leader",
            () -> workers.countFollowing(term + 1) == count);
        Duration followTime = printDuration("all worker nodes follow the next leader", startedAt);
        cluster.waitUntil(
            "the next leader decides", () -> cluster.fencedNodes().equals(List.of(leader)));
        printDuration("the next leader has had the first one fenced", startedAt);
        assertTrue(followTime.toSeconds() < 60, "took " + followTime);
        long asked = System.nanoTime();
        String status = cluster.sendCommand("status", Map.of()).text();
        printDuration("the status is shown", asked);
        assertTrue(status.contains("OFFLINE: [ " + leader + " ]"), status);
        assertEquals(
            List.of(leader + ": lost (does not answer)"),
            cluster.log().lines().filter(line -> line.contains(": lost (")).distinct().toList());
        assertTrue(
            cluster.log().lines().noneMatch(line -> line.contains("internal error")),
            cluster.log());
        printResourceUse("at the end", count);
      }
    }
  }

  private static Duration printDuration(String what, long since) {
    Duration took = Duration.ofNanos(System.nanoTime() - since);
    System.out.printf("%6.1f s  %s%n", took.toMillis() / 1000.0, what);
    return took;
  }

  /** Prints what this process uses, including the worker nodes, measured over ten seconds. */
  private static void printResourceUse(String when, int count) throws JMException {
    if (count <= 100) {
      return;
    }
    // System.gc() is disabled in tests.
    ManagementFactory.getPlatformMBeanServer()
        .invoke(new ObjectName("com.sun.management:type=DiagnosticCommand"), "gcRun", null, null);
    long heap = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    long cpu = MACHINE.getProcessCpuTime();
    CompletableFuture.runAsync(
            () -> {}, CompletableFuture.delayedExecutor(MEASURED_SECONDS, TimeUnit.SECONDS))
        .join();
    double cores = (MACHINE.getProcessCpuTime() - cpu) / 1e9 / MEASURED_SECONDS;
    System.out.printf(
        "%s: %d MiB of heap, %.2f cores, %d threads%n",
        when, heap >> 20, cores, Thread.activeCount());
  }
}
