package dev.drover.executor.systemd;

import dev.drover.executor.UnitName;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the last lines of a unit from the journal of this machine. */
public final class UnitJournal {
  /** Enough for a program's last words, which systemd follows with some lines of its own. */
  public static final int MAX_LINES = 15;

  private static final int MAX_LINE_LENGTH = 2000;

  /** Shorter than members wait for the answer of a node. */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final ProgramRunner runner;

  public UnitJournal(ProgramRunner runner) {
    this.runner = runner;
  }

  /**
   * Reads the lines without blocking. Those of a timer include those of its job.
   *
   * @param until the time of the last line; null for the present
   * @param whenRead receives them on any thread; none if the journal cannot be read
   */
  public void read(String unit, @Nullable Instant until, Consumer<List<String>> whenRead) {
    // A valid name is no pattern, which would select other units.
    if (UnitName.findProblem(UnitName.complete(unit)) != null) {
      whenRead.accept(List.of());
      return;
    }
    if (UnitName.isTimer(unit)) {
      JobFinder.find(
          runner,
          unit,
          jobs -> {
            List<String> units = new ArrayList<>(List.of(unit));
            jobs.ifPresent(units::addAll);
            readAll(units, until, whenRead);
          });
    } else {
      readAll(List.of(unit), until, whenRead);
    }
  }

  private void readAll(
      List<String> units, @Nullable Instant until, Consumer<List<String>> whenRead) {
    List<String> command = new ArrayList<>(List.of("/usr/bin/journalctl"));
    units.forEach(unit -> command.add("--unit=" + unit));
    command.addAll(
        List.of(
            "--lines=" + MAX_LINES,
            "--reverse",
            "--output=short-iso",
            "--utc",
            "--no-hostname",
            "--no-pager",
            "--quiet"));
    if (until != null) {
      command.add("--until=@" + until.getEpochSecond());
    }
    runner.start(Program.of(command, TIMEOUT), result -> whenRead.accept(toLines(result)));
  }

  /** The newest entry comes first, so that a limit of the output cuts off older ones. */
  private static List<String> toLines(ProgramResult result) {
    if (result.endKind() != ProgramResult.EndKind.EXITED || result.exitCode() != 0) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    int position = 0;
    for (String line : result.output().lines().limit(MAX_LINES).toList()) {
      // The further lines of one entry are indented, and keep their order.
      position = line.startsWith(" ") ? Math.min(position + 1, lines.size()) : 0;
      lines.add(position, line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH)));
    }
    return lines;
  }
}
