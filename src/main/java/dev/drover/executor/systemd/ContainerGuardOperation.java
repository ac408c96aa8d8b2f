package dev.drover.executor.systemd;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.container.RestartPolicies;
import dev.drover.executor.systemd.UnitLaunches.Launched;
import dev.drover.model.status.OcfExitCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Removes the restart policies from the containers of a guarded unit, whether it runs or not. Fails
 * with the cause and the remedy if their engine may still start them at boot. Also looks for {@link
 * StrayContainers}.
 */
final class ContainerGuardOperation extends UnitOperation {
  /** A query also fails if a container is removed just then. */
  private static final int MAX_ATTEMPTS = 2;

  private static final long RETRY_MILLIS = 1000;

  private final Executor fileThread;
  private final Runnable whenStrayRuns;
  private int attempts;
  private boolean hasFoundLaunch;

  ContainerGuardOperation(
      SharedState sharedState,
      AgentCall call,
      Executor fileThread,
      Runnable whenStrayRuns,
      Consumer<AgentResult> whenEnded) {
    super(sharedState, call, call.agent().type(), whenEnded);
    this.fileThread = fileThread;
    this.whenStrayRuns = whenStrayRuns;
  }

  @Override
  void handleConnection(SystemdConnection connection) {
    requestStatus(connection);
  }

  @Override
  void handleStatus(SystemdConnection connection, UnitStatus status) {
    handleResponse(
        connection,
        connection.requestServiceState(status),
        service ->
            handleOnAgentThread(
                secure(connection, service),
                (gaps, cause) -> {
                  if (cause == null) {
                    report(service, gaps);
                  } else if (++attempts < MAX_ATTEMPTS) {
                    schedule(RETRY_MILLIS, this::checkNow);
                  } else {
                    fail(SystemdConnection.errorMessage(cause));
                  }
                }));
  }

  private CompletableFuture<List<String>> secure(
      SystemdConnection connection, ServiceState service) {
    if (!UnitLaunches.existIn(service)) {
      return CompletableFuture.completedFuture(List.of());
    }
    hasFoundLaunch = true;
    UnitLaunches launches = new UnitLaunches(this, connection, service);
    return launches
        .list()
        .thenCompose(all ->
            launches
                .removePolicies(all)
                .thenCombine(reportStrays(all, connection, service), (same, done) -> same))
        .thenApply(UnitLaunches::findGaps)
        .exceptionallyCompose(failure -> excuse(failure, connection, service));
  }

  /** Whether the unit's commands visibly start containers. */
  boolean hasFoundLaunch() {
    return hasFoundLaunch;
  }

  /** The files of a stopped unit may be on a disk that only the active node mounts. */
  private CompletableFuture<List<String>> excuse(
      Throwable failure, SystemdConnection connection, ServiceState service) {
    CompletableFuture<List<String>> failed = CompletableFuture.failedFuture(failure);
    if (service.status().isRunning()) {
      return failed;
    }
    return new UnitLaunches(this, connection, service.withoutEnvironmentFiles())
        .mayPolicyRemain()
        .thenCompose(
            mayRemain -> mayRemain ? failed : CompletableFuture.completedFuture(List.of()));
  }

  private CompletableFuture<?> reportStrays(
      List<Launched> all, SystemdConnection connection, ServiceState service) {
    boolean isStopped = service.status().isInactive() || service.status().isFailed();
    return new StrayContainers(this, connection, service)
        .findAmong(isStopped ? all : List.of())
        .thenAccept(strays -> {
          if (!strays.isEmpty()) {
            whenStrayRuns.run();
          }
        });
  }

  private void report(ServiceState service, List<String> gaps) {
    if (!gaps.isEmpty()) {
      fail(gaps.get(0));
    } else if (service.startCommands().equals(List.of(UnitDropIns.EMPTY_COMMAND))) {
      finishWithExitCode(OcfExitCode.OK, "");
    } else {
      handleOnAgentThread(
          CompletableFuture.supplyAsync(() -> HiddenLaunch.isSuspected(service), fileThread),
          (isSuspected, cause) -> {
            if (cause != null || isSuspected) {
              fail(RestartPolicies.UNKNOWN_LAUNCH);
            } else {
              finishWithExitCode(OcfExitCode.OK, "");
            }
          });
    }
  }

  private void fail(String cause) {
    finish(
        AgentResult.error(
            "the containers of `%s` may start at boot and run twice: %s".formatted(unit, cause),
            elapsed()));
  }

  @Override
  void cancelJob() {
    // Its queries end by themselves.
  }
}
