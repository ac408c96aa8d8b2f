package dev.drover.daemon.core;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Finds out whether systemd ends this daemon only to start it again, as {@code systemctl restart}
 * does. Both begin with the same signal, so this class asks systemd for the job of the unit.
 */
public final class SystemdRestartCheck {
  /** The unit file sets this variable to the unit's name. */
  public static final String UNIT_VARIABLE = "DROVER_SYSTEMD_UNIT";

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Map<String, String> environment;
  private final ProgramRunner programRunner;

  SystemdRestartCheck(Map<String, String> environment, ProgramRunner programRunner) {
    this.environment = environment;
    this.programRunner = programRunner;
  }

  /**
   * Returns whether systemd will start this daemon again. False if systemd did not start it or does
   * not answer. Blocks.
   */
  public static boolean isRestarting() {
    try (LocalProgramRunner programs = LocalProgramRunner.withPriority(ProcessLimits.defaults(1))) {
      return new SystemdRestartCheck(System.getenv(), programs).hasRestartJob();
    }
  }

  boolean hasRestartJob() {
    String unit = environment.getOrDefault(UNIT_VARIABLE, "");
    if (unit.isEmpty()) {
      return false;
    }
    List<String> command =
        List.of("/usr/bin/systemctl", "list-jobs", "--no-legend", "--no-pager", unit);
    // Each line contains the number, the unit, the type and the state of a job.
    return programRunner
        .resultOf(Program.of(command, TIMEOUT))
        .join()
        .output()
        .lines()
        .map(line -> List.of(line.strip().split("\\s+")))
        .anyMatch(job -> job.size() > 2 && job.get(1).equals(unit) && job.get(2).equals("restart"));
  }
}
