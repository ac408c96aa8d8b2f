package dev.drover.daemon.core;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Stops this daemon for good, as SIGTERM does. Systemd would start a daemon again that ends by
 * itself, so this class asks systemd to stop its unit.
 */
public final class DaemonStopper {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Map<String, String> environment;
  private final ProgramRunner programRunner;
  private final Runnable exit;
  private final DaemonLogger logger;

  DaemonStopper(
      Map<String, String> environment,
      ProgramRunner programRunner,
      Runnable exit,
      DaemonLogger logger) {
    this.environment = environment;
    this.programRunner = programRunner;
    this.exit = exit;
    this.logger = logger;
  }

  /** Begins to stop this daemon. Returns at once. */
  public static void stop(DaemonLogger logger) {
    new Thread(
            () -> {
              try (LocalProgramRunner programs =
                  new LocalProgramRunner(ProcessLimits.defaults(1))) {
                new DaemonStopper(System.getenv(), programs, () -> System.exit(0), logger).run();
              }
            },
            "stop-request")
        .start();
  }

  void run() {
    String unit = environment.getOrDefault(SystemdRestartCheck.UNIT_VARIABLE, "");
    if (unit.isEmpty()) {
      exit.run();
      return;
    }
    List<String> command = List.of("/usr/bin/systemctl", "stop", "--no-block", unit);
    ProgramResult result = programRunner.resultOf(Program.of(command, TIMEOUT)).join();
    if (result.exitCode() != 0) {
      logger.warn("systemd failed to stop " + unit + ": " + result.errorOutput().strip());
    }
  }
}
