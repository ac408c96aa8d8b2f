package dev.drover.cli.demo;

import static dev.drover.waiting.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the power switch of the demo with shells in place of daemons. */
@Tag(TestLevel.REAL)
class DemoMachinesTest {
  /** A command that starts a process without a parent in a new session, and continues to run. */
  private static final List<String> DAEMON =
      List.of("/bin/sh", "-c", "(setsid sleep 1000 &); exec sleep 1000", "daemon");

  @TempDir Path temporaryFolder;

  private final LocalProgramRunner programs =
      new LocalProgramRunner(new ProcessLimits(8, 8, 4096, Duration.ofSeconds(1)));
  private DemoFolder folder;
  private DemoMachines machines;

  @BeforeEach
  void createMachines() throws IOException {
    DemoProcesses.assumeRequirements();
    folder = new DemoFolder(temporaryFolder.toRealPath());
    Files.createDirectories(folder.nodeFolder("node1"));
    Files.createFile(folder.siteFile("node1"));
    folder.writePrograms();
    machines = new DemoMachines(folder, DAEMON, programs, node -> {});
  }

  @AfterEach
  void stopMachines() throws IOException {
    if (machines != null) {
      machines.powerOff("node1");
    }
    programs.close();
  }

  @Test
  void powerOffKillsProcessesWithoutParent() throws Exception {
    machines.start("node1");
    waitUntil("both processes are there", () -> countProcesses() == 2);
    machines.powerOff("node1");
    assertEquals(0, countProcesses());
    assertFalse(machines.isOn("node1"));
  }

  @Test
  void powerOffKillsFrozenProcesses() throws Exception {
    machines.start("node1");
    waitUntil("both processes are there", () -> countProcesses() == 2);
    machines.freeze("node1");
    assertEquals(2, countProcesses());
    assertTrue(machines.isOn("node1"));
    machines.powerOff("node1");
    assertEquals(0, countProcesses());
  }

  @Test
  void rejectsStartingARunningNode() throws Exception {
    machines.start("node1");
    IOException error = assertThrows(IOException.class, () -> machines.start("node1"));
    assertEquals("`node1` is already running", error.getMessage());
  }

  @Test
  void rejectsPoweringOffAnUnknownNode() {
    IOException error = assertThrows(IOException.class, () -> machines.powerOff("node9"));
    assertEquals("off node9: found `node9`, expected a node of the demo", error.getMessage());
  }

  @Test
  void guardStopsTheNodesOfAKilledDemo() throws Exception {
    machines.start("node1");
    waitUntil("both processes are there", () -> countProcesses() == 2);
    Process demo = new ProcessBuilder("/bin/sleep", "1000").start();
    String guard = folder.programFile("guard").toString();
    CountDownLatch ended = new CountDownLatch(1);
    programs.start(
        new Program(
            List.of(guard, Long.toString(demo.pid()), "keep"),
            Map.of("PATH", Program.PATH),
            "",
            Duration.ofMinutes(1)),
        end -> ended.countDown());
    assertEquals(2, countProcesses());
    demo.destroyForcibly().waitFor();
    assertTrue(ended.await(20, TimeUnit.SECONDS), "the guard does its work");
    assertEquals(0, countProcesses());
  }

  private int countProcesses() {
    return DemoProcesses.findProcesses(folder.nodesFolder()).size();
  }

  private static void waitUntil(String what, BooleanSupplier holds) {
    await(what).atMost(Duration.ofSeconds(20)).until(holds::getAsBoolean);
  }
}
