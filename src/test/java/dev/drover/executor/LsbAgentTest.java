package dev.drover.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.TestPrograms;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.TaskName;
import dev.drover.waiting.Waiting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the calls of init scripts and the conversion of their exit codes. */
class LsbAgentTest {
  @TempDir Path folder;

  private final LocalProgramRunner supervisor = new LocalProgramRunner(TestPrograms.LIMITS);

  private final List<String> unitCalls = new ArrayList<>();
  private int unitExitCode;
  private Duration timeout = TestPrograms.LONG_TIMEOUT;
  private final ResourceAgent systemdUnits =
      (call, whenEnded) -> {
        unitCalls.add(call.task() + " " + call.agent());
        return ResourceAgent.completeWithoutRunning(
            AgentResult.completed(unitExitCode, "", Duration.ZERO), whenEnded);
      };

  @AfterEach
  void close() {
    supervisor.close();
  }

  @ParameterizedTest
  @CsvSource({"start,start", "stop,stop", "monitor,status", "status,status"})
  void passesTaskAsArgument(String task, String argument) {
    String script = task.equals("stop") ? "echo $@; [ $1 = stop ] || exit 3" : "echo $@";
    assertEquals(argument + "\n", runScript(script, task).output());
  }

  @Test
  void setsResourceTagInEnvironment() {
    assertEquals("web\n", runScript("echo $DROVER_RESOURCE", "start").output());
  }

  @ParameterizedTest
  @CsvSource({"0,0", "1,7", "2,7", "3,7", "4,1", "5,1", "127,1", "150,5", "151,4", "200,1"})
  void convertsStatusCodesToOcf(int code, int rc) {
    assertEquals(
        OperationResult.exited(rc), runScript("exit " + code, "monitor").operationResult());
  }

  @ParameterizedTest
  @CsvSource({"0,0", "1,1", "2,2", "3,3", "4,4", "5,5", "6,6", "7,7", "8,1", "127,1", "200,1"})
  void convertsActionCodesToOcf(int code, int rc) {
    assertEquals(OperationResult.exited(rc), runScript("exit " + code, "start").operationResult());
  }

  @ParameterizedTest
  @CsvSource({"0,1", "1,0", "3,0", "4,1", "150,0", "151,1"})
  void stopSucceedsOnlyIfStatusConfirmsIt(int status, int rc) {
    timeout = rc == 0 ? timeout : Duration.ofSeconds(1);
    assertEquals(
        rc, runScript("[ $1 = stop ] || exit " + status, "stop").operationResult().exitCode());
  }

  @Test
  void stopWaitsUntilTheServiceHasExited() {
    String script =
        "[ $1 = stop ] && exit; echo >>$0.polls; [ $(wc -l <$0.polls) -lt 3 ] || exit 3";
    assertEquals(OperationResult.exited(0), runScript(script, "stop").operationResult());
  }

  @Test
  void stopThatWaitsCanBeCancelled() {
    TestPrograms.writeExecutable(folder.resolve("thing"), "#!/bin/sh\ntouch $0.$1\n");
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    ResourceAgent.RunningCall stop =
        new LsbAgent(folder, supervisor, systemdUnits)
            .start(TestAgentCalls.create(TestAgentCalls.LSB, "stop"), result::complete);
    Waiting.await().until(() -> Files.exists(folder.resolve("thing.status")));
    stop.cancel();
    assertEquals(OperationResult.CANCELLED, TestPrograms.await(result).operationResult().status());
  }

  @Test
  void stopFailsIfTheUnitDoesNotStop() {
    unitExitCode = 1;
    assertEquals(
        OperationResult.exited(1), runScript("[ $1 = stop ] || exit 3", "stop").operationResult());
    assertEquals(List.of("stop systemd:thing.service"), unitCalls);
  }

  @ParameterizedTest
  @CsvSource({"0,7", "1,1", "5,7", "7,7"})
  void stoppedServiceFailsItsMonitorIfTheUnitLeavesADoubt(int unit, int rc) {
    unitExitCode = unit;
    assertEquals(OperationResult.exited(rc), runScript("exit 3", "monitor").operationResult());
  }

  @Test
  void reportsErrorWhenSignalEndsScript() {
    assertEquals(
        new OperationResult(4, 1, "monitor was interrupted by signal 9"),
        runScript("kill -9 $$", "monitor").operationResult());
  }

  @Test
  void reportsMissingScriptAsNotInstalled() {
    String reason =
        "`lsb:thing` is not installed: `" + folder.resolve("thing") + "` does not exist";
    assertEquals(new OperationResult(7, 5, reason), runTask("monitor").operationResult());
  }

  @Test
  void rejectsUnsupportedTask() {
    assertEquals(
        new OperationResult(3, 3, "init scripts do not support `promote`"),
        runScript("exit 0", "promote").operationResult());
  }

  private AgentResult runScript(String script, String task) {
    TestPrograms.writeExecutable(folder.resolve("thing"), "#!/bin/sh\n" + script + "\n");
    return runTask(task);
  }

  private AgentResult runTask(String task) {
    return TestAgentCalls.runAndWait(
        new LsbAgent(folder, supervisor, systemdUnits),
        new AgentCall(
            TestAgentCalls.LSB,
            "web",
            TaskName.of(task),
            Duration.ZERO,
            timeout,
            Map.of(),
            Map.of()));
  }
}
