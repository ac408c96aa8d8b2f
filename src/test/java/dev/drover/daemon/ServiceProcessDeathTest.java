package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.executor.process.TestPrograms;
import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Kills the process of a service whose monitor runs only once a day. */
@ResourceLock(TestCluster.SECOND_LOCK)
@Tag(TestLevel.REAL)
class ServiceProcessDeathTest {
  private static final String CLUSTER =
      """
      cluster: ring
      nodes: [a]
      options: {fencing-enabled: false}
      resources:
        - primitive: web
          agent: ocf:test:daemon
          operations: {monitor: 24h}
      """;

  @TempDir Path folder;

  @BeforeEach
  void requireProcFileSystem() {
    Assumptions.assumeTrue(
        Files.isReadable(Path.of("/proc/self/environ")),
        "skipped: processes are found in /proc, which is not here");
  }

  @Test
  void killedServiceIsRestartedAtOnceEvenAfterDaemonRestart() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a").withProcessWatch()) {
      TestScripts.write(folder, "ocf/resource.d/test/daemon", TestPrograms.DAEMON_AGENT);
      cluster.start("a").applyConfiguration(CLUSTER);
      cluster.waitUntil("the monitor succeeded", () -> cluster.agentCalls().size() == 1);
      String first = pid();
      killWatchedService(cluster);
      cluster.waitUntil(
          "the service runs again", () -> !pid().equals(first) && cluster.agentCalls().size() == 2);
      String second = pid();
      cluster.powerOff("a");
      RecordingProcessTable.FOUND.remove(second);
      cluster.start("a");
      cluster.waitUntil(
          "a probe and the monitor succeeded", () -> cluster.agentCalls().size() == 4);
      assertEquals(second, pid(), "the service ran while the daemon was down");
      killWatchedService(cluster);
      cluster.waitUntil(
          "the service runs again",
          () -> !pid().equals(second) && cluster.agentCalls().size() == 5);
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  /** A process that exits before the daemon has found it is noticed only by the next monitor. */
  private void killWatchedService(TestCluster cluster) throws IOException {
    cluster.waitUntil("the process is watched", () -> RecordingProcessTable.FOUND.contains(pid()));
    killService();
  }

  /** Returns the service's process number; empty if it does not run. */
  private String pid() throws IOException {
    Path file = folder.resolve("pid");
    try {
      return Files.readString(file).strip();
    } catch (NoSuchFileException stopped) {
      return "";
    }
  }

  /** Also runs after each test, because closing a cluster does not stop its services. */
  @AfterEach
  void killService() throws IOException {
    String pid = pid();
    if (!pid.isEmpty()) {
      ProcessHandle.of(Long.parseLong(pid)).ifPresent(ProcessHandle::destroyForcibly);
    }
  }
}
