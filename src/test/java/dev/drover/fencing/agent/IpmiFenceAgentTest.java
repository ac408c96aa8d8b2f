package dev.drover.fencing.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.TestPrograms;
import dev.drover.fencing.agent.FenceAgent.FenceAgentCall;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.levels.TestLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the installed {@code fence_ipmilan} with a script instead of {@code ipmitool}. */
@Tag(TestLevel.REAL)
class IpmiFenceAgentTest {
  /** The machine is off from the fourth query on. The agent sends one query per second. */
  private static final String SLOW_DEVICE =
      """
      #!/bin/sh
      case " $* " in
        *" status "*)
          echo query >>"$0.queries"
          [ "$(wc -l <"$0.queries")" -lt 4 ] && echo 'Chassis Power is on' || echo 'Chassis Power is off' ;;
      esac
      """;

  @TempDir Path folder;

  @Test
  void waitsForSlowDeviceBeyondTheAgentsTimeout() {
    FenceAgentResult result = powerOff(Map.of());
    assertTrue(result.hasSucceeded(), result.toString());
  }

  @Test
  void keepsTheAgentsTimeoutOnRequest() {
    FenceAgentResult result = powerOff(Map.of("disable_timeout", "false"));
    assertEquals(1, result.exitCode());
    assertTrue(result.reason().contains("Timed out waiting to power OFF"), result.reason());
  }

  private FenceAgentResult powerOff(Map<String, String> moreParameters) {
    assumeTrue(
        Files.isExecutable(Path.of("/usr/sbin/fence_ipmilan")),
        "fence_ipmilan of the package fence-agents is not installed");
    Path ipmitool = TestPrograms.writeExecutable(folder.resolve("ipmitool"), SLOW_DEVICE);
    Map<String, String> parameters = new HashMap<>(moreParameters);
    parameters.putAll(
        Map.of(
            "ip", "127.0.0.1",
            "ipmitool_path", ipmitool.toString(),
            "power_wait", "0",
            "power_timeout", "2"));
    try (LocalProgramRunner programs = new LocalProgramRunner(TestPrograms.LIMITS)) {
      return TestPrograms.await(
          new FenceAgentProgram(FenceAgentProgram.DEFAULT_FOLDERS, programs)
              .run(
                  new FenceAgentCall(
                      "fence_ipmilan", "off", parameters, TestPrograms.LONG_TIMEOUT)));
    }
  }
}
