package dev.drover.cli.archive;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Reads what the daemon of this node has logged, from the journal of systemd. */
final class JournalReader {
  private static final Path PROGRAM = Path.of("/usr/bin/journalctl");
  private static final int MAX_BYTES = 16 << 20;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Returns the newest lines since a time, or why there are none. */
  String read(Instant start) {
    if (!Files.isExecutable(PROGRAM)) {
      return "not available: this machine has no journalctl\n";
    }
    Program program =
        new Program(
            List.of(
                PROGRAM.toString(),
                "--unit=drover",
                "--since=@" + start.getEpochSecond(),
                "--output=short-iso-precise",
                "--lines=50000",
                "--no-pager"),
            Map.of("PATH", Program.PATH, "LC_ALL", "C.UTF-8"),
            "",
            TIMEOUT);
    try (LocalProgramRunner runner =
        new LocalProgramRunner(new ProcessLimits(1, 1, MAX_BYTES, Duration.ofSeconds(2)))) {
      ProgramResult result = runner.resultOf(program).join();
      return result.exitCode() == 0
          ? result.output()
          : "not available: " + result.errorOutput().strip() + "\n";
    }
  }
}
