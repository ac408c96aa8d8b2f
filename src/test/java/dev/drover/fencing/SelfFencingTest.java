package dev.drover.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.devices.FenceAgentAction;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.TestPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests self-fencing with a file instead of the kernel's. */
class SelfFencingTest {
  @TempDir Path folder;

  private final LocalProgramRunner supervisor = new LocalProgramRunner(TestPrograms.LIMITS);

  @AfterEach
  void close() {
    supervisor.close();
  }

  @Test
  void writesSysrqKey() throws IOException {
    Path sysrqFile = Files.createFile(folder.resolve("sysrq"));
    assertTrue(runAction(sysrqFile, List.of(), FenceAgentAction.REBOOT).hasStarted());
    assertEquals("b", Files.readString(sysrqFile));
    Files.writeString(sysrqFile, "");
    assertTrue(runAction(sysrqFile, List.of(), FenceAgentAction.OFF).hasStarted());
    assertEquals("o", Files.readString(sysrqFile));
  }

  @Test
  void runsCommandIfSysrqFails() throws IOException {
    Path missing = folder.resolve("none");
    Path done = folder.resolve("done");
    SelfFencing.Result result =
        runAction(missing, List.of("/bin/sh", "-c", "echo off >" + done), FenceAgentAction.OFF);
    assertTrue(result.hasStarted(), result.reason());
    assertEquals("off\n", Files.readString(done));
    assertFalse(Files.exists(missing), "the missing file is not created");
  }

  @Test
  void reportsAllFailures() {
    Path missing = folder.resolve("none");
    assertEquals(
        "`" + missing + "` cannot be written: " + missing + "; no command is configured for it",
        runAction(missing, List.of(), FenceAgentAction.OFF).reason());
    SelfFencing.Result result =
        runAction(
            missing, List.of("/bin/sh", "-c", "echo denied >&2; exit 3"), FenceAgentAction.OFF);
    assertFalse(result.hasStarted());
    assertTrue(
        result.reason().endsWith("; `/bin/sh` failed (exit code 3): denied"), result.reason());
  }

  @Test
  void rejectsOtherActions() {
    assertEquals(
        new SelfFencing.Result(
            false, "a node cannot run `on` on itself: expected `reboot` or `off`"),
        runAction(folder.resolve("none"), List.of(), FenceAgentAction.ON));
  }

  private SelfFencing.Result runAction(Path sysrqFile, List<String> off, FenceAgentAction action) {
    SelfFencing self = new SelfFencing(sysrqFile, Map.of(FenceAgentAction.OFF, off), supervisor);
    return TestPrograms.await(self.run(action));
  }
}
