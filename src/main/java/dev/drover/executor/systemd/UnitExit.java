package dev.drover.executor.systemd;

import java.util.Optional;
import java.util.Set;

/** Describes how the process ended that has made a service fail. */
final class UnitExit {
  /** The values of {@code ExecMainCode} for a signal, without and with a core dump. */
  private static final Set<Long> SIGNAL_CODES = Set.of(2L, 3L);

  private static final int SIGTERM = 15;

  /** What a shell or Java exits with after that signal. */
  private static final int EXIT_AFTER_SIGTERM = 128 + SIGTERM;

  /** The values of {@code Result} that the end of the process says by itself. */
  private static final Set<String> OBVIOUS_RESULTS =
      Set.of("", "success", "exit-code", "signal", "core-dump");

  private UnitExit() {}

  /** Returns words such as {@code `app.service` exited with status 1}; empty without a failure. */
  static Optional<String> describe(ServiceState service) {
    if (!service.status().isFailed()) {
      return Optional.empty();
    }
    String result = service.text("Result");
    String cause = OBVIOUS_RESULTS.contains(result) ? "" : ", with the result `" + result + "`";
    return findFailedCommand(service, "ExecStartPre")
        // systemd itself ends the main process after this command has failed.
        .or(() -> findFailedCommand(service, "ExecStartPost").filter(end -> wasTerminated(service)))
        .or(() -> describeMainProcess(service))
        .or(() -> findFailedCommand(service, "ExecStartPost"))
        .map(end -> end + cause);
  }

  private static boolean wasTerminated(ServiceState service) {
    boolean isSignal = SIGNAL_CODES.contains(service.number("ExecMainCode"));
    return service.number("ExecMainStatus") == (isSignal ? SIGTERM : EXIT_AFTER_SIGTERM);
  }

  private static Optional<String> describeMainProcess(ServiceState service) {
    String unit = service.status().name;
    if (SIGNAL_CODES.contains(service.number("ExecMainCode"))) {
      return Optional.of(
          "`%s` was killed by signal %d".formatted(unit, service.number("ExecMainStatus")));
    }
    return service
        .mainExitCode()
        .filter(code -> code != 0)
        .map(code -> "`%s` exited with status %d".formatted(unit, code))
        .or(() -> findFailedCommand(service, "ExecStart"));
  }

  /** The command line is left out, because it may contain a secret. */
  private static Optional<String> findFailedCommand(ServiceState service, String setting) {
    return service
        .commands(setting)
        .filter(command -> !command.ignoresFailure() && command.exitCode() != 0)
        .findFirst()
        .map(command ->
            "`%s` of `%s` ended with status %d"
                .formatted(setting, service.status().name, command.exitCode()));
  }
}
