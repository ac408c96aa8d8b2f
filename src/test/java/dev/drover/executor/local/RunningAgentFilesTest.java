package dev.drover.executor.local;

import static dev.drover.waiting.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts real processes as one daemon, and ends them as the next one. */
class RunningAgentFilesTest {
  @TempDir Path folder;
  @AutoClose private LocalProgramRunner runner;

  private final List<String> warnings = new ArrayList<>();
  private final CompletableFuture<ProgramResult> result = new CompletableFuture<>();

  private RunningAgentFiles files(String bootId) {
    return new RunningAgentFiles(folder.resolve("running"), bootId, warnings::add);
  }

  /** Starts a script, and returns the process whose number it writes. */
  private ProcessHandle start(String script) throws IOException {
    Path pid = folder.resolve("pid");
    runner = new LocalProgramRunner(ProcessLimits.defaults(1), files("boot 1"));
    runner.start(
        new Program(
            List.of("/bin/sh", "-c", script, pid.toString()),
            Map.of("PATH", Program.PATH),
            "",
            Duration.ofMinutes(1)),
        result::complete);
    await().until(() -> Files.exists(pid) && Files.readString(pid).endsWith("\n"));
    return ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();
  }

  private void awaitRegistration() {
    await().until(() -> Files.readAllLines(folder.resolve("running/1")).size() == 3);
  }

  @Test
  void endsAnAgentThatIgnoresTerminationWithItsChildren() throws Exception {
    ProcessHandle child = start("trap '' TERM; sleep 50 & echo $! >\"$0\"; wait");
    awaitRegistration();

    files("boot 1").endAll();

    assertEquals(128 + 9, result.get(10, TimeUnit.SECONDS).exitCode());
    await().until(() -> child.info().command().isEmpty());
    assertEquals(1, warnings.size(), warnings::toString);
  }

  @Test
  void sparesTheServiceOfAnAgentThatHasEnded() throws Exception {
    ProcessHandle service = start("sleep 50 >/dev/null 2>&1 & echo $! >\"$0\"");
    try {
      result.get(10, TimeUnit.SECONDS);

      files("boot 1").endAll();

      assertTrue(service.info().command().isPresent());
      assertEquals(List.of(), warnings);
    } finally {
      service.destroy();
    }
  }

  @Test
  void ignoresTheProcessNumbersOfAnEarlierBoot() throws Exception {
    ProcessHandle agent = start("echo $$ >\"$0\"; sleep 50");
    awaitRegistration();

    files("boot 2").endAll();

    assertTrue(agent.isAlive());
    assertFalse(Files.exists(folder.resolve("running/1")));
  }
}
