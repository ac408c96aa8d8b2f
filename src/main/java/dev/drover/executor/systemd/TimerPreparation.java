package dev.drover.executor.systemd;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.drover.model.plan.TimerVariables;
import java.util.concurrent.CompletableFuture;

/** Removes what this node remembers of an earlier time with a timer, before that starts again. */
final class TimerPreparation {
  private final UnitOperation operation;
  private final SystemdConnection connection;

  TimerPreparation(UnitOperation operation, SystemdConnection connection) {
    this.operation = operation;
    this.connection = connection;
  }

  /** Fails if the timer might repeat a run. */
  CompletableFuture<Void> run() {
    return connection
        .requestStatus(operation.unit)
        .thenCompose(connection::requestServiceState)
        .thenCompose(this::prepare);
  }

  private CompletableFuture<Void> prepare(ServiceState timer) {
    TimerJob.of(operation).adopt(timer);
    if (timer.status().isRunning()) {
      return completedFuture(null);
    }
    return forgetFailedRun(timer).thenCompose(done -> forgetLastRun(timer));
  }

  /** The first monitor would report it as new, even if the last stop has caused it. */
  private CompletableFuture<Void> forgetFailedRun(ServiceState timer) {
    return TimerJob.of(operation)
        .find(connection, timer)
        .thenCompose(found ->
            found.map(job -> resetIfFailed(job.unit())).orElseGet(() -> completedFuture(null)));
  }

  /**
   * The stamp of a persistent timer knows nothing of the runs on other nodes, so systemd would make
   * them up. Without a stamp, it waits for the next time.
   */
  private CompletableFuture<Void> forgetLastRun(ServiceState timer) {
    if (!timer.isOn("Persistent") || operation.call.isSet(TimerVariables.CATCHES_UP)) {
      return completedFuture(null);
    }
    // systemd cleans only an inactive unit.
    return resetIfFailed(timer).thenCompose(done -> connection.cleanState(operation.unit));
  }

  private CompletableFuture<Void> resetIfFailed(ServiceState unit) {
    return unit.status().isFailed()
        ? connection.resetFailed(unit.status().name)
        : completedFuture(null);
  }
}
