package dev.drover.executor.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.format.DaemonThreads;
import dev.drover.levels.TestLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Needs the right to raise a priority, as the lab has it. */
@Tag(TestLevel.LAB)
class DaemonPriorityTest {
  private static final String RAISED = "-10\nbest-effort: prio 0\n";
  private static final ProcessLimits LIMITS = ProcessLimits.defaults(1);

  private static String run(LocalProgramRunner runner, String script) {
    try (runner) {
      return runner
          .resultOf(Program.of(List.of("/bin/sh", "-c", script), Duration.ofMinutes(1)))
          .join()
          .output();
    }
  }

  private static String inheritedPriorities() {
    return run(LocalProgramRunner.withPriority(LIMITS), "nice; ionice");
  }

  /** Runs a test on a thread of its own with the priorities of the unit. */
  private static void withPriority(Runnable test) throws Exception {
    FutureTask<Void> task =
        new FutureTask<>(() -> {
          Path id = Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName();
          run(
              new LocalProgramRunner(LIMITS),
              "renice -10 -p %1$s; ionice -c 2 -n 0 -p %1$s".formatted(id));
          assertThat(inheritedPriorities()).isEqualTo(RAISED);
          test.run();
          return null;
        });
    DaemonThreads.start("raised", task);
    task.get();
  }

  @Test
  void agentHasOrdinaryPriorities() throws Exception {
    withPriority(() ->
        assertThat(run(new LocalProgramRunner(LIMITS), "nice; ionice")).startsWith("0\nnone"));
  }

  @Test
  void computationHasOrdinaryPrioritiesAndItsCallerKeepsItsOwn() throws Exception {
    withPriority(() -> {
      assertThat(DaemonPriority.computeWithout(DaemonPriorityTest::inheritedPriorities))
          .startsWith("0\nnone");
      assertThat(inheritedPriorities()).isEqualTo(RAISED);
      assertThatThrownBy(() -> DaemonPriority.computeWithout(() -> Integer.valueOf("x")))
          .isInstanceOf(NumberFormatException.class);
    });
  }
}
