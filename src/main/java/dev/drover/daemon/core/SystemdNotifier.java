package dev.drover.daemon.core;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.SystemTimer;
import dev.drover.executor.process.TaskTimer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Notifies systemd that the daemon is ready and responds; see sd_notify(3). It calls {@code
 * systemd-notify}, because Java cannot send datagrams to a socket file.
 */
public final class SystemdNotifier {
  private static final String SOCKET_VARIABLE = "NOTIFY_SOCKET";

  /** Systemd waits for this many signals, so that one of them may be missing. */
  private static final int SIGNALS_PER_TIMEOUT = 4;

  private static final Duration NOTIFY_TIMEOUT = Duration.ofSeconds(5);

  /**
   * For so long, a daemon that is starting need not respond. On a starved machine, each new one
   * would otherwise be killed before its first decision.
   */
  static final Duration START_LIMIT = Duration.ofMinutes(5);

  private final Map<String, String> environment;
  private final ProgramRunner programRunner;
  private final TaskTimer timer;
  private final DaemonLogger daemonLogger;

  SystemdNotifier(
      Map<String, String> environment,
      ProgramRunner programRunner,
      TaskTimer timer,
      DaemonLogger daemonLogger) {
    this.environment = environment;
    this.programRunner = programRunner;
    this.timer = timer;
    this.daemonLogger = daemonLogger;
  }

  /**
   * Notifies systemd that the daemon is ready, then regularly that it responds. Does nothing if
   * systemd did not start the daemon.
   *
   * @param healthCheck creates a check whether the daemon responds within a time limit
   * @param isStarting whether the daemon's first decision is still to come
   */
  public static void notifyReady(
      DaemonLogger daemonLogger,
      Function<Duration, BooleanSupplier> healthCheck,
      BooleanSupplier isStarting) {
    if (System.getenv(SOCKET_VARIABLE) != null) {
      forThisProcess(daemonLogger).start(healthCheck, isStarting);
    }
  }

  /** Shows a line in {@code systemctl status}. Does nothing if systemd did not start the daemon. */
  public static void showStatus(String status, DaemonLogger daemonLogger) {
    if (System.getenv(SOCKET_VARIABLE) != null) {
      forThisProcess(daemonLogger).notify("--status=" + status);
    }
  }

  private static SystemdNotifier forThisProcess(DaemonLogger daemonLogger) {
    return new SystemdNotifier(
        System.getenv(),
        LocalProgramRunner.withPriority(ProcessLimits.defaults(1)),
        new SystemTimer("timer"),
        daemonLogger);
  }

  void start(Function<Duration, BooleanSupplier> healthCheck, BooleanSupplier isStarting) {
    notify("--ready");
    String microseconds = environment.getOrDefault("WATCHDOG_USEC", "");
    if (microseconds.matches("\\d{4,15}")) {
      Duration interval =
          Duration.ofNanos(Long.parseLong(microseconds) * 1000 / SIGNALS_PER_TIMEOUT);
      BooleanSupplier responds = healthCheck.apply(interval);
      Duration endOfStart = timer.now().plus(START_LIMIT);
      BooleanSupplier isHealthy =
          () ->
              responds.getAsBoolean()
                  || (isStarting.getAsBoolean() && timer.now().compareTo(endOfStart) < 0);
      timer.schedule(interval, () -> sendWatchdogSignal(interval, isHealthy, true));
    }
  }

  private void sendWatchdogSignal(
      Duration interval, BooleanSupplier isHealthy, boolean wasHealthy) {
    boolean healthy = isHealthy.getAsBoolean();
    if (healthy) {
      notify("WATCHDOG=1");
    } else if (wasHealthy) {
      daemonLogger.warn("the event loop does not respond: systemd receives no watchdog signal");
    }
    timer.schedule(interval, () -> sendWatchdogSignal(interval, isHealthy, healthy));
  }

  /** Starts {@code systemd-notify}. If that program is missing, systemd times out and logs it. */
  private void notify(String argument) {
    Map<String, String> variables =
        Map.of(
            "PATH", Program.PATH, SOCKET_VARIABLE, environment.getOrDefault(SOCKET_VARIABLE, ""));
    programRunner.start(
        new Program(List.of("/usr/bin/systemd-notify", argument), variables, "", NOTIFY_TIMEOUT),
        programResult -> {});
  }
}
