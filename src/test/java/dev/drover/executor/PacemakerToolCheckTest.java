package dev.drover.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.TestPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests agents that call Pacemaker tools. */
class PacemakerToolCheckTest {
  @TempDir Path root;

  private final LocalProgramRunner supervisor = new LocalProgramRunner(TestPrograms.LIMITS);

  @AfterEach
  void close() {
    supervisor.close();
  }

  /** Runs an agent with this command. The agent creates a file when it runs. */
  private AgentResult run(String task, String command) throws Exception {
    Path ran = root.resolve("ran");
    Files.deleteIfExists(ran);
    TestPrograms.writeExecutable(
        root.resolve("resource.d/test/thing"),
        "#!/bin/sh\n: >" + ran + "\nexit 0\n" + command + "\n");
    PacemakerToolCheck toolCheck = new PacemakerToolCheck(root.resolve("bin"));
    OcfAgent agent = new OcfAgent(root, toolCheck, supervisor, null);
    TestAgentCalls.runAndWait(agent, TestAgentCalls.create(TestAgentCalls.OCF, task));
    return TestAgentCalls.runAndWait(agent, TestAgentCalls.create(TestAgentCalls.OCF, task));
  }

  private boolean hasRun() {
    return Files.exists(root.resolve("ran"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
          \ttext=$(stonith_admin -H --output-as xml | grep pending) ! stonith_admin
          ${HA_SBIN_DIR}/crm_failcount -D -r x ! crm_failcount
          summary = helper.run("crm_ticket", "--info") ! crm_ticket
          echo x | cibadmin -C -o constraints ! cibadmin
          cibadmin -o constraints -C -X "$xml" ! cibadmin
          run(["cibadmin", "--delete", "-X", xml]) ! cibadmin
          """)
  void rejectsStartOfAgentThatCallsUnsupportedTool(String command, String tool) throws Exception {
    AgentResult rejected = run("start", command);
    assertEquals(5, rejected.operationResult().exitCode());
    assertEquals(
        "`ocf:test:thing` calls Pacemaker's `%s` in a way that Drover does not support; hint: run the service as a systemd unit instead"
            .formatted(tool),
        rejected.operationResult().reason());
    assertTrue(!hasRun());
    assertEquals(
        0, run("monitor", command).operationResult().exitCode(), "probes and stops are allowed");
    assertEquals(0, run("stop", command).operationResult().exitCode());
  }

  @Test
  void rejectsStartOfAgentWhoseFixedPathIsNotDroversTool() throws Exception {
    AgentResult rejected = run("start", "ATTRDUP=/usr/sbin/attrd_updater");
    assertEquals(5, rejected.operationResult().exitCode());
    assertTrue(
        rejected
            .operationResult()
            .reason()
            .contains("calls `/usr/sbin/attrd_updater`, which is not"));
    assertTrue(!hasRun());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# stonith_admin -H would tell",
        "The same can be done with pcs or stonith_admin. See there.",
        "crm_attribute -n x -v 1",
        "# formerly /usr/sbin/crm_attribute",
        "${HA_SBIN_DIR:-/usr/sbin}/attrd_updater -n x -U 1",
        "\tlocal others=$(cibadmin -Q --xpath \"//node_state\" | grep name)",
        "cibadmin -Q | grep -E 'a|b'",
        "crm_mon_no_validation -1 $XMLOPT | grep -q x"
      })
  void runsAgentWhoseCallsAreSupported(String command) throws Exception {
    assertEquals(0, run("start", command).operationResult().exitCode());
    assertTrue(hasRun());
  }
}
