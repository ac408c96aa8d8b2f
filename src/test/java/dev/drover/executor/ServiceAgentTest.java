package dev.drover.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.TestPrograms;
import dev.drover.model.AgentId;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the choice between init script and systemd unit. */
class ServiceAgentTest {
  @TempDir Path folder;

  private final ResourceAgent systemdUnits =
      (call, whenEnded) -> {
        whenEnded.accept(AgentResult.completed(OcfExitCode.OK, "a unit", Duration.ZERO));
        return () -> {};
      };

  @Test
  void prefersInitScript() {
    TestPrograms.writeExecutable(folder.resolve("web"), "#!/bin/sh\nexit 3\n");
    assertEquals(OperationResult.exited(7), monitorService("web"));
  }

  @Test
  void usesSystemdUnitIfThereIsNoInitScript() {
    assertEquals(new OperationResult(0, 0, "a unit"), monitorService("web"));
  }

  @Test
  void usesSystemdUnitIfNameIsNoFileName() {
    assertEquals(new OperationResult(0, 0, "a unit"), monitorService("../web"));
  }

  private OperationResult monitorService(String name) {
    try (LocalProgramRunner supervisor = new LocalProgramRunner(TestPrograms.LIMITS)) {
      ServiceAgent agent =
          new ServiceAgent(new LsbAgent(folder, supervisor, systemdUnits), systemdUnits);
      return TestAgentCalls.runAndWait(
              agent, TestAgentCalls.create(new AgentId("service", null, name), "monitor"))
          .operationResult();
    }
  }
}
