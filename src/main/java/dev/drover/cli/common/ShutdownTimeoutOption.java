package dev.drover.cli.common;

import dev.drover.daemon.Daemon;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.DaemonStopper;
import dev.drover.daemon.core.SystemdNotifier;
import dev.drover.daemon.core.SystemdRestartCheck;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Option;

/** The option that limits how long a node's shutdown may wait for its resources. */
public final class ShutdownTimeoutOption {
  @Option(
      names = "--stop-within",
      paramLabel = "TIME",
      converter = Seconds.class,
      defaultValue = "20min",
      description =
          "How long resources may take to move to other nodes when this node shuts down (default: ${DEFAULT-VALUE}). 0 leaves them running here. Before a restart by systemd, operations in progress get the same time to complete.")
  private int timeoutSeconds;

  public Duration timeout() {
    return Duration.ofSeconds(timeoutSeconds);
  }

  /**
   * Reports to systemd that the node is ready, and waits until the process is shut down.
   *
   * @param runsResources false for a witness
   * @return the exit code
   */
  public int runUntilShutdown(Daemon daemon, boolean runsResources, DaemonLogger daemonLogger)
      throws InterruptedException {
    // Resources keep running, as after a crash.
    var unusedExit =
        daemon
            .internalError()
            .thenRun(() -> Runtime.getRuntime().halt(ExitCode.INTERNAL_ERROR.number()));
    SystemdNotifier.notifyReady(daemonLogger, daemon::healthCheck, daemon::isStarting);
    CountDownLatch ended = new CountDownLatch(1);
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  if (timeoutSeconds > 0 && SystemdRestartCheck.isRestarting()) {
                    daemonLogger.log("systemd restarts this daemon: resources keep running here");
                    await(daemon.prepareRestart(), "restart", "operations", daemonLogger);
                  } else if (runsResources && timeoutSeconds > 0) {
                    await(
                        daemon.shutDownGracefully(Duration.ofSeconds(timeoutSeconds)),
                        "shutdown",
                        "resources",
                        daemonLogger);
                  }
                  daemon.close();
                  ended.countDown();
                },
                "stop"));
    var unused = daemon.stopRequested().thenRun(() -> DaemonStopper.stop(daemonLogger));
    ended.await();
    return ExitCode.OK.number();
  }

  private void await(CompletableFuture<Void> ready, String purpose, String what, DaemonLogger log) {
    try {
      ready.get(timeoutSeconds, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      log.warn("%s: %s still run here after %s s".formatted(purpose, what, timeoutSeconds));
    } catch (ExecutionException | InterruptedException e) {
      log.warn(purpose + ": could not be prepared: " + e.getMessage());
    }
  }
}
