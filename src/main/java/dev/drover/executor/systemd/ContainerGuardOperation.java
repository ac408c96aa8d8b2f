package dev.drover.executor.systemd;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.container.Container;
import dev.drover.executor.container.ContainerClient;
import dev.drover.executor.container.RestartPolicies;
import dev.drover.executor.systemd.UnitLaunches.Launched;
import dev.drover.model.status.OcfExitCode;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Removes the restart policies from the containers of a guarded unit, whether it runs or not. Fails
 * with the cause and the remedy if their engine may still start them at boot.
 */
final class ContainerGuardOperation extends UnitOperation {
  /** A container that runs, and whether its unit was stopped both before and after the query. */
  record RunningContainer(String unit, Container container, boolean isUnitStopped) {}

  /** A query also fails if a container is removed just then. */
  private static final int MAX_ATTEMPTS = 2;

  private static final long RETRY_MILLIS = 1000;

  private final Executor fileThread;
  private final Consumer<RunningContainer> whenRunning;
  private int attempts;

  ContainerGuardOperation(
      SharedState sharedState,
      AgentCall call,
      Executor fileThread,
      Consumer<RunningContainer> whenRunning,
      Consumer<AgentResult> whenEnded) {
    super(sharedState, call, call.agent().type(), whenEnded);
    this.fileThread = fileThread;
    this.whenRunning = whenRunning;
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
    UnitLaunches launches = new UnitLaunches(this, connection, service);
    return launches
        .list()
        .thenCompose(launches::removePolicies)
        .thenCompose(
            all ->
                connection
                    .requestStatus(unit)
                    .thenAccept(now -> reportRunning(all, service.status(), now))
                    .thenApply(done -> UnitLaunches.findGaps(all)))
        .exceptionallyCompose(failure -> excuse(failure, connection, service));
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

  private void reportRunning(List<Launched> all, UnitStatus before, UnitStatus after) {
    boolean isStopped = before.isInactive() && after.isInactive();
    // An earlier launch may start a dependency that should outlast the unit.
    all.stream()
        .skip(isStopped ? Math.max(0, all.size() - 1) : 0)
        .flatMap(ContainerGuardOperation::selectRunning)
        .forEach(each -> whenRunning.accept(new RunningContainer(unit, each, isStopped)));
  }

  private static Stream<Container> selectRunning(Launched launched) {
    ContainerClient client = launched.launch().client();
    return launched.containers().stream()
        .filter(each -> each.isActive() && !each.isOneOff() && launched.starts(each))
        .filter(each -> client.isIdentified() && client.selector().matches(each, Instant.EPOCH));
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
