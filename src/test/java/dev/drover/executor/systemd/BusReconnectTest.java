package dev.drover.executor.systemd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.AgentResult;
import dev.drover.executor.process.TestPrograms;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.OperationResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a bus that is missing, restarts, or has no systemd. */
@Tag(TestLevel.REAL)
class BusReconnectTest {
  private static final Duration NO_TIMEOUT = Duration.ZERO;

  private static final Map<String, String> RUNNING = Map.of("a.service", "active running");

  @TempDir Path folder;

  @Test
  void reportsMissingBus() {
    try (SystemdAgent agent = new SystemdAgent(PrivateBus.address(folder), NO_TIMEOUT, null)) {
      for (String task : new String[] {"start", "stop", "monitor"}) {
        OperationResult result = runTask(agent, task);
        assertEquals(4, result.status());
        assertEquals(1, result.exitCode());
        String expected = "cannot connect to D-Bus at `" + PrivateBus.address(folder) + "`: ";
        assertTrue(result.reason().startsWith(expected), result.reason());
      }
    }
  }

  @Test
  void reportsBusWithoutSystemd() throws Exception {
    try (PrivateBus bus = PrivateBus.start(folder);
        SystemdAgent agent = new SystemdAgent(bus.address(), NO_TIMEOUT, null)) {
      OperationResult result = runTask(agent, "monitor");
      assertEquals(4, result.status());
      String expected = "systemd does not answer on D-Bus at `" + bus.address() + "`: ";
      assertTrue(result.reason().startsWith(expected), result.reason());
    }
  }

  @Test
  void reconnectsAfterBusRestart() throws Exception {
    try (SystemdAgent agent =
        new SystemdAgent(PrivateBus.address(folder), TestPrograms.LONG_TIMEOUT, null)) {
      try (PrivateBus bus = PrivateBus.start(folder);
          FakeSystemd systemd = new FakeSystemd(bus.address(), RUNNING)) {
        assertEquals(OperationResult.exited(0), runTask(agent, "monitor"));
      }
      CompletableFuture<AgentResult> startedWithoutBus = startTask(agent, "monitor");
      try (PrivateBus bus = PrivateBus.start(folder);
          FakeSystemd systemd = new FakeSystemd(bus.address(), RUNNING)) {
        assertTrue(TestPrograms.await(startedWithoutBus).operationResult().reason().isEmpty());
        assertEquals(OperationResult.exited(0), runTask(agent, "start"));
      }
    }
  }

  @Test
  void continuesStartAfterBusRestart() throws Exception {
    try (SystemdAgent agent =
        new SystemdAgent(PrivateBus.address(folder), TestPrograms.LONG_TIMEOUT, null)) {
      CompletableFuture<AgentResult> started;
      try (PrivateBus bus = PrivateBus.start(folder);
          FakeSystemd systemd = new FakeSystemd(bus.address())) {
        systemd.addUnit("a.service", "activating start").jobResult = FakeSystemd.NEVER;
        started = startTask(agent, "start");
        systemd.awaitRequest("start a.service replace");
      }
      try (PrivateBus bus = PrivateBus.start(folder);
          FakeSystemd systemd = new FakeSystemd(bus.address(), RUNNING)) {
        assertEquals(OperationResult.exited(0), TestPrograms.await(started).operationResult());
      }
    }
  }

  private static OperationResult runTask(SystemdAgent agent, String task) {
    return TestPrograms.await(startTask(agent, task)).operationResult();
  }

  private static CompletableFuture<AgentResult> startTask(SystemdAgent agent, String task) {
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    agent.start(
        SystemdAgentTest.createCall("a", task, TestPrograms.LONG_TIMEOUT), result::complete);
    return result;
  }
}
