package dev.drover.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.TestPrograms;
import dev.drover.model.AgentId;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the calls of OCF agents and the conversion of their results. */
class OcfAgentTest {
  @TempDir Path ocfRoot;

  private final LocalProgramRunner supervisor = new LocalProgramRunner(TestPrograms.LIMITS);

  @AfterEach
  void close() {
    supervisor.close();
  }

  @Test
  void passesOnlyDocumentedEnvironmentVariables() {
    AgentCall call =
        new AgentCall(
            TestAgentCalls.OCF,
            "web:0",
            Task.MONITOR,
            Duration.ofSeconds(10),
            Duration.ofSeconds(20),
            Map.of("ip", "192.0.2.1 /24", "OCF_CHECK_LEVEL", "10"),
            Map.of("clone-max", "2", "notify_type", "pre"));
    assertEquals(
        List.of(
            "DROVER_RESOURCE=web:0",
            "HA_RSCTMP=/run/resource-agents",
            "HA_debug=0",
            "OCF_CHECK_LEVEL=10",
            "OCF_EXIT_REASON_PREFIX=ocf-exit-reason:",
            "OCF_RA_VERSION_MAJOR=1",
            "OCF_RA_VERSION_MINOR=1",
            "OCF_RESKEY_CRM_meta_clone_max=2",
            "OCF_RESKEY_CRM_meta_interval=10000",
            "OCF_RESKEY_CRM_meta_name=monitor",
            "OCF_RESKEY_CRM_meta_notify_type=pre",
            "OCF_RESKEY_CRM_meta_timeout=20000",
            "OCF_RESKEY_crm_feature_set=3.19.0",
            "OCF_RESKEY_ip=192.0.2.1 /24",
            "OCF_RESOURCE_INSTANCE=web:0",
            "OCF_RESOURCE_PROVIDER=test",
            "OCF_RESOURCE_TYPE=thing",
            "OCF_ROOT=" + ocfRoot,
            "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"),
        runScript("#!/bin/sh\nexec env -u PWD -u SHLVL -u _\n", call)
            .output()
            .lines()
            .sorted()
            .toList());
  }

  /** {@code ocf_version_cmp} of resource-agents returns 3 if the text is no version. */
  @Test
  void setsComparableFeatureSetVersion() {
    String environment =
        OcfAgent.environmentFor(ocfRoot, null, TestAgentCalls.create(TestAgentCalls.OCF, "monitor"))
            .get("OCF_RESKEY_crm_feature_set");
    assertTrue(environment.matches("\\d+(\\.\\d+)+"), environment);
  }

  @Test
  void putsClusterToolsFirstInPath() {
    Map<String, String> environment =
        OcfAgent.environmentFor(
            ocfRoot,
            Path.of("/data/agents/bin"),
            TestAgentCalls.create(TestAgentCalls.OCF, "start"));
    assertEquals("/data/agents/bin:" + Program.PATH, environment.get("PATH"));
    assertEquals("/data/agents/sbin", environment.get("HA_SBIN_DIR"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "start",
        "stop",
        "monitor",
        "promote",
        "demote",
        "notify",
        "migrate_to",
        "migrate_from",
        "reload-agent",
        "meta-data",
        "validate-all"
      })
  void passesTaskAsOnlyArgument(String task) {
    AgentResult result =
        runScript("#!/bin/sh\necho $# $1\n", TestAgentCalls.create(TestAgentCalls.OCF, task));
    assertEquals("1 " + task + "\n", result.output());
    assertEquals(OperationResult.exited(0), result.operationResult());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 190, 191})
  void reportsExitCode(int rc) {
    assertEquals(
        OperationResult.exited(rc),
        runScript(
                "#!/bin/sh\nexit " + rc + "\n",
                TestAgentCalls.create(TestAgentCalls.OCF, "monitor"))
            .operationResult());
  }

  @Test
  void reportsLastExitReason() {
    String script =
        "#!/bin/sh\nexec >&2\necho ocf-exit-reason:first\n"
            + "echo ocf-exit-reason: no such disk \necho more\nexit 6\n";
    assertEquals(
        new OperationResult(OperationResult.DONE, 6, "no such disk"),
        runScript(script, TestAgentCalls.create(TestAgentCalls.OCF, "start")).operationResult());
  }

  /** Most agents explain failures only with {@code ocf_log}, whose lines begin with a date. */
  @ParameterizedTest
  @CsvSource({
    "1, cannot mount /dev/sdb",
    "7, cannot mount /dev/sdb",
    "0, ''",
    "8, ''",
  })
  void reportsLoggedErrorOfFailure(int exitCode, String reason) {
    String script =
        "#!/bin/sh\nexec >&2\necho 'Jan 01 10:00:00 ERROR: first'\n"
            + "echo 'Jan 01 10:00:01 ERROR: cannot mount /dev/sdb'\n"
            + "echo 'Jan 01 10:00:02 INFO: done'\nexit %d\n";
    assertEquals(
        new OperationResult(OperationResult.DONE, exitCode, reason),
        runScript(script.formatted(exitCode), TestAgentCalls.create(TestAgentCalls.OCF, "monitor"))
            .operationResult());
  }

  @Test
  void reportsTimeout() {
    AgentCall call =
        new AgentCall(
            TestAgentCalls.OCF,
            "web",
            Task.STOP,
            Duration.ZERO,
            Duration.ofMillis(500),
            Map.of(),
            Map.of());
    assertEquals(
        new OperationResult(OperationResult.TIMEOUT, 1, "stop did not complete within 500 ms"),
        runScript("#!/bin/sh\nsleep 300\n", call).operationResult());
  }

  @Test
  void reportsErrorWhenSignalEndsAgent() {
    assertEquals(
        new OperationResult(4, 1, "start was interrupted by signal 9"),
        runScript("#!/bin/sh\nkill -9 $$\n", TestAgentCalls.create(TestAgentCalls.OCF, "start"))
            .operationResult());
  }

  @Test
  void reportsCancelledOperation() {
    TestPrograms.writeExecutable(
        ocfRoot.resolve("resource.d/test/thing"), "#!/bin/sh\nsleep 300\n");
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    new OcfAgent(ocfRoot, null, supervisor, null)
        .start(TestAgentCalls.create(TestAgentCalls.OCF, "start"), result::complete)
        .cancel();
    assertEquals(
        new OperationResult(1, 1, "start was cancelled"),
        TestPrograms.await(result).operationResult());
  }

  @Test
  void reportsMissingAgentAsNotInstalled() {
    Path file = ocfRoot.resolve("resource.d/test/thing");
    assertEquals(
        new OperationResult(
            7, 5, "`ocf:test:thing` is not installed: `" + file + "` does not exist"),
        runCall(TestAgentCalls.create(TestAgentCalls.OCF, "start")).operationResult());
  }

  @Test
  void reportsAgentThatIsNotExecutable() {
    Path file =
        TestPrograms.writeExecutable(ocfRoot.resolve("resource.d/test/thing"), "#!/bin/sh\n");
    assertTrue(file.toFile().setExecutable(false, false));
    assertEquals(
        new OperationResult(4, 4, "`" + file + "` is not executable"),
        runCall(TestAgentCalls.create(TestAgentCalls.OCF, "start")).operationResult());
  }

  @Test
  void rejectsAgentNameOutsideItsFolder() {
    TestPrograms.writeExecutable(ocfRoot.resolve("thing"), "#!/bin/sh\n");
    for (AgentId agent :
        List.of(
            new AgentId("ocf", "..", "thing"),
            new AgentId("ocf", "test", "../../thing"),
            new AgentId("ocf", null, "thing"))) {
      OperationResult result = runCall(TestAgentCalls.create(agent, "start")).operationResult();
      assertEquals(List.of(7, 5), List.of(result.status(), result.exitCode()));
      assertTrue(result.reason().contains("not a valid agent name"), result.reason());
    }
  }

  private AgentResult runScript(String script, AgentCall call) {
    TestPrograms.writeExecutable(ocfRoot.resolve("resource.d/test/thing"), script);
    return runCall(call);
  }

  private AgentResult runCall(AgentCall call) {
    return TestAgentCalls.runAndWait(new OcfAgent(ocfRoot, null, supervisor, null), call);
  }

  @Test
  void readsPasswordFromFileAndOnlyStopsWithoutIt() throws Exception {
    Path file = Files.writeString(ocfRoot.resolve("db"), "hunter 22\n");
    AgentCall probe =
        TestAgentCalls.create(TestAgentCalls.OCF, "monitor")
            .withParameters(Map.of("password", "secret-file:" + file));
    AgentResult result =
        runScript(
            "#!/bin/sh\necho \"<$OCF_RESKEY_password>\"; echo \"$OCF_RESKEY_password\" >&2\n",
            probe);
    assertEquals("<hunter 22>\n", result.output());
    assertEquals("***", result.errorOutput().strip());
    Files.delete(file);
    assertEquals(OperationResult.NO_SECRETS, runCall(probe).operationResult().status());
    assertEquals(
        OperationResult.ERROR, runCall(probe.withTask(Task.START)).operationResult().status());
    assertEquals("<>\n", runCall(probe.withTask(Task.STOP)).output());
  }
}
