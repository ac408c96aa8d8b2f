package dev.drover.fencing.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.devices.FencingDeviceReader;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.executor.process.TestPrograms;
import dev.drover.fencing.agent.FenceAgent.FenceAgentCall;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the calls of fence agents and the conversion of their results. */
class FenceAgentProgramTest {
  @TempDir Path folder;

  private final LocalProgramRunner supervisor = new LocalProgramRunner(TestPrograms.LIMITS);

  @AfterEach
  void close() {
    supervisor.close();
  }

  @Test
  void passesParametersAsInput() {
    installAgent("echo \"arguments: $# environment: $password\"; cat");
    FenceAgentResult result =
        runOff(Map.of("port", "2", "password", "s3cret=x y", "ip", "10.0.0.1"));
    assertTrue(result.hasSucceeded(), result.toString());
    assertEquals(
        "arguments: 0 environment: \naction=off\nip=10.0.0.1\npassword=s3cret=x y\nport=2\n",
        result.output());
  }

  @Test
  void reportsErrorOutputWithoutPasswords() {
    installAgent(
        "echo 'ERROR:  login admin/s3cret refused' >&2; echo >&2; echo 'Giving up' >&2; exit 1");
    FenceAgentResult result = runOff(Map.of("passwd", "s3cret", "login", "admin"));
    assertFalse(result.hasSucceeded());
    assertEquals(1, result.exitCode());
    assertEquals("ERROR:  login admin/*** refused; Giving up", result.reason());
  }

  @Test
  void asksPythonToOmitItsWarnings() {
    installAgent(
        "[ \"$PYTHONWARNINGS\" = ignore ] || echo DeprecationWarning >&2; echo refused >&2; exit 1");
    assertEquals("refused", runOff(Map.of()).reason());
  }

  @Test
  void truncatesReason() {
    installAgent("i=0; while [ $i -lt 300 ]; do echo \"line $i\" >&2; i=$((i+1)); done; exit 1");
    String reason = runOff(Map.of()).reason();
    assertEquals(1001, reason.length());
    assertTrue(reason.endsWith("; line 298; line 299"), reason);
  }

  @Test
  void reportsExitCodeIfThereIsNoOutput() {
    installAgent("exit 3");
    assertEquals(
        "`fence_test` failed with exit code 3 and without an error message",
        runOff(Map.of()).reason());
    installAgent("kill -9 $$");
    assertEquals("`fence_test` was terminated by signal 9", runOff(Map.of()).reason());
  }

  @Test
  void killsHangingAgent() {
    installAgent("echo working >&2; sleep 300");
    FenceAgentResult result =
        TestPrograms.await(
            createFenceAgent()
                .run(new FenceAgentCall("fence_test", "off", Map.of(), Duration.ofSeconds(1))));
    assertEquals(EndKind.TIMED_OUT, result.endKind());
    assertFalse(result.hasSucceeded());
    assertEquals(
        "off of `fence_test` exceeded its timeout of 1000 ms and was killed: working",
        result.reason());
  }

  @Test
  void killsAgentWhenItsCallIsCancelled() {
    AtomicBoolean isKilled = new AtomicBoolean();
    installAgent("sleep 300");
    CompletableFuture<FenceAgentResult> result =
        new FenceAgentProgram(List.of(folder), (program, whenEnded) -> () -> isKilled.set(true))
            .run(new FenceAgentCall("fence_test", "status", Map.of(), TestPrograms.LONG_TIMEOUT));
    assertFalse(isKilled.get());
    result.cancel(false);
    assertTrue(isKilled.get());
  }

  @Test
  void reportsMissingAgent() {
    assertEquals(
        "`fence_test` is not installed: searched in `" + folder + "`", runOff(Map.of()).reason());
  }

  @Test
  void rejectsOtherPrograms() {
    FenceAgentResult result =
        createFenceAgent()
            .run(new FenceAgentCall("../bin/sh", "off", Map.of(), TestPrograms.LONG_TIMEOUT))
            .join();
    assertEquals(EndKind.NOT_STARTED, result.endKind());
    assertEquals("`../bin/sh` is not a fence agent: expected a name `fence_…`", result.reason());
  }

  @Test
  void rejectsLineBreakWithoutShowingValue() {
    installAgent("cat");
    assertEquals(
        "the parameter `password` contains a line break: expected one line",
        runOff(Map.of("password", "s3cret\naction=on")).reason());
    assertEquals(
        "`a=b` is not a valid parameter name: expected letters, digits, _, ., : and -",
        runOff(Map.of("a=b", "1")).reason());
  }

  @Test
  void hidesParameterValuesInText() {
    Map<String, String> secret = Map.of("passwd", "s3cret");
    assertEquals(
        "fence_test off [passwd]",
        new FenceAgentCall("fence_test", "off", secret, TestPrograms.LONG_TIMEOUT).toString());
    assertEquals(
        "a (fence_test)", FencingDeviceReader.read("a", "fence_test", secret).device().toString());
    installAgent("cat");
    assertThat(runOff(secret).toString()).doesNotContain("s3cret");
  }

  private void installAgent(String script) {
    TestPrograms.writeExecutable(folder.resolve("fence_test"), "#!/bin/sh\n" + script + "\n");
  }

  private FenceAgentProgram createFenceAgent() {
    return new FenceAgentProgram(List.of(folder), supervisor);
  }

  private FenceAgentResult runOff(Map<String, String> parameters) {
    return TestPrograms.await(
        createFenceAgent()
            .run(new FenceAgentCall("fence_test", "off", parameters, TestPrograms.LONG_TIMEOUT)));
  }

  @Test
  void readsPasswordFromFileForEachCall() throws Exception {
    installAgent("cat; echo hunter22 refused >&2; exit 1");
    Path file = Files.writeString(folder.resolve("ipmi"), "hunter22\n");
    Map<String, String> parameters = Map.of("password", "secret-file:" + file);
    FenceAgentResult result = runOff(parameters);
    assertEquals("action=off\npassword=hunter22\n", result.output());
    assertEquals("*** refused", result.reason());
    for (String invalid : List.of("", "two\nlines", "x".repeat(20_000))) {
      Files.writeString(file, invalid);
      assertThat(runOff(parameters).reason()).startsWith("cannot read `password` from `" + file);
    }
  }
}
