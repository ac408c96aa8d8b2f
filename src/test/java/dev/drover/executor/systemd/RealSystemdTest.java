package dev.drover.executor.systemd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.AgentResult;
import dev.drover.executor.process.TestPrograms;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.OperationResult;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the basic operations with a real systemd. */
@Tag(TestLevel.SYSTEMD)
class RealSystemdTest {
  @RegisterExtension static final LoneSystemd SYSTEMD = new LoneSystemd();

  private SystemdAgent agent;

  @BeforeEach
  void connect() {
    agent = new SystemdAgent(SYSTEMD.busAddress(), SystemdAgent.DEFAULT_RECONNECT_TIMEOUT, null);
  }

  @AfterEach
  void close() {
    if (agent != null) {
      agent.close();
    }
  }

  @Test
  void findsBusAndReportsMissingUnit() {
    assertEquals(OperationResult.exited(0), runTask("dbus", "monitor").operationResult());
    assertEquals(
        new OperationResult(7, 5, "the unit `drover-is-not-there.service` does not exist"),
        runTask("drover-is-not-there", "monitor").operationResult());
    assertEquals(5, runTask("drover-is-not-there", "start").operationResult().exitCode());
    assertEquals(
        OperationResult.exited(0), runTask("drover-is-not-there", "stop").operationResult());
  }

  @Test
  void startsAndStopsUnit() throws IOException {
    String unit = "sleeper";
    Files.writeString(
        SYSTEMD.runDirectory().resolve("systemd/system/" + unit + ".service"),
        """
        [Unit]
        DefaultDependencies=no
        [Service]
        ExecStart=sleep 999
        """);
    for (int i = 0; i < 5; i++) {
      for (String task : new String[] {"stop", "start"}) {
        AgentResult result = runTask(unit, task);
        assertEquals(OperationResult.exited(0), result.operationResult());
        assertTrue(
            result.duration().compareTo(Duration.ofSeconds(2)) < 0, () -> "" + result.duration());
        System.out.println(task + " of " + unit + ": " + result.duration().toMillis() + " ms");
        assertEquals(
            task.equals("start") ? 0 : 7, runTask(unit, "monitor").operationResult().exitCode());
      }
    }
    assertEquals(3, runTask(unit, "reload").operationResult().exitCode());
  }

  private AgentResult runTask(String type, String task) {
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    agent.start(
        SystemdAgentTest.createCall(type, task, TestPrograms.LONG_TIMEOUT), result::complete);
    return TestPrograms.await(result);
  }
}
