package dev.drover.executor.systemd;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.UnitName;
import dev.drover.executor.systemd.SystemdConnection.UnitJobType;
import dev.drover.executor.systemd.UnitLaunches.Launched;
import dev.drover.model.guard.StartGuard;
import dev.drover.model.status.OcfExitCode;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts a unit, and records in its {@link UnitRun} what the start has done. */
final class UnitStartOperation extends UnitJobOperation {
  private static final long STOP_POLL_MILLIS = 200;

  /** A query also fails if a container is removed just then. */
  private static final int MAX_ATTEMPTS = 3;

  private static final long RETRY_MILLIS = 1000;

  /** The connection that keeps systemd from forgetting why it has skipped the start. */
  private @Nullable SystemdConnection referrer;

  /** The result of a failed job, which is reported when the state of the unit is recorded. */
  private @Nullable AgentResult failure;

  UnitStartOperation(
      SharedState sharedState, AgentCall call, String unit, Consumer<AgentResult> whenEnded) {
    super(sharedState, call, UnitJobType.START, unit, whenEnded);
  }

  @Override
  void queueJob(SystemdConnection connection) {
    if (UnitName.isTimer(unit)) {
      handleResponse(
          connection,
          new TimerPreparation(this, connection).run(),
          done -> queueStart(connection),
          cause -> finish(AgentResult.error(describeUnpreparedTimer(cause), elapsed())));
    } else if (isGuarded()) {
      handleResponse(
          connection,
          connection.requestStatus(unit).thenCompose(connection::requestServiceState),
          service -> prepareContainers(connection, service));
    } else {
      queueStart(connection);
    }
  }

  /** An active unit is left alone, because Compose would replace its outdated containers. */
  private void prepareContainers(SystemdConnection connection, ServiceState service) {
    UnitStatus status = service.status();
    if (!UnitLaunches.existIn(service)
        || status.isRunning()
        || status.activeState.equals("activating")) {
      queueStart(connection);
    } else if (status.isChanging()) {
      noteProgress(status.describe());
      schedule(STOP_POLL_MILLIS, this::beginNextStep);
    } else {
      noteProgress("its containers are being created");
      handleOnAgentThread(
          new UnitLaunches(this, connection, service).prepare(),
          (done, cause) -> {
            // `ContainerGuards` reports a policy that remains under the default guard.
            if (cause == null || hasGuard(StartGuard.DEFAULT)) {
              queueStart(connection);
            } else {
              finish(AgentResult.error(describeUnprepared(cause), elapsed()));
            }
          });
    }
  }

  private String describeUnpreparedTimer(Throwable cause) {
    return "`%s` was not started, because systemd did not forget its last run here, and might repeat one of another node: %s; hint: try `systemctl clean --what=state %s`"
        .formatted(unit, SystemdConnection.errorMessage(cause), unit);
  }

  private String describeUnprepared(Throwable cause) {
    return "`%s` was not started, because its containers could not be created without a restart policy (set `restart: \"no\"` to skip that step): %s"
        .formatted(unit, SystemdConnection.errorMessage(cause));
  }

  private void queueStart(SystemdConnection connection) {
    shared.permits().grant(unit);
    shared.strays().remove(unit);
    shared.runs().prepareStart(unit);
    referrer = connection;
    connection.keepUnit(unit);
    super.queueJob(connection);
  }

  @Override
  void release() {
    shared.permits().revoke(unit);
    if (referrer != null) {
      referrer.releaseUnit(unit);
    }
  }

  @Override
  void handleFailedJob(AgentResult result) {
    failure = result;
    beginNextStep();
  }

  @Override
  void handleConnection(SystemdConnection connection) {
    AgentResult result = failure;
    if (result == null) {
      super.handleConnection(connection);
    } else {
      handleOnAgentThread(
          connection.requestStatus(unit).thenCompose(connection::requestServiceState),
          (service, cause) -> finish(cause == null ? explain(result, service) : result));
    }
  }

  private AgentResult explain(AgentResult result, ServiceState service) {
    shared.runs().observe(unit, service);
    return service
        .findFailedCondition()
        .map(condition -> AgentResult.error(describeSkip(condition), elapsed()))
        .or(() -> findSignerConflict(service))
        .or(() -> findExit(result, service))
        .orElse(result);
  }

  /** After a start that has timed out or has not run, the exit would not be its cause. */
  private Optional<AgentResult> findExit(AgentResult result, ServiceState service) {
    return UnitExit.describe(service)
        .filter(exit -> hasJobFailed())
        .map(exit -> AgentResult.error(exit, result.duration()));
  }

  @Override
  void handleFinalState(SystemdConnection connection, UnitStatus status) {
    handleResponse(
        connection,
        connection.requestServiceState(status),
        service -> checkService(connection, service));
  }

  private void checkService(SystemdConnection connection, ServiceState service) {
    Optional<String> condition = service.findFailedCondition();
    if (condition.isPresent()) {
      finish(AgentResult.error(describeSkip(condition.get()), elapsed()));
      return;
    }
    shared.runs().observeStart(unit, service);
    UnitStatus status = service.status();
    if (status.isRunning()) {
      // Even without a guard, which may be on its way to this node.
      shared.permits().grantStanding(unit);
    }
    if (status.isRunning() && isGuarded() && UnitLaunches.existIn(service)) {
      confirmNoPolicy(new UnitLaunches(this, connection, service), MAX_ATTEMPTS);
    } else if (status.isRunning()) {
      finishWithExitCode(OcfExitCode.OK, "");
    } else {
      String hint =
          status.isInactive() && service.isService()
              ? "; hint: set `RemainAfterExit=yes` if its process exits after the start"
              : "";
      String reason = service.describe() + " after its start" + hint;
      finish(findSignerConflict(service).orElse(AgentResult.error(reason, elapsed())));
    }
  }

  /**
   * The unit's commands may have replaced the containers. Under the default guard, {@link
   * ContainerGuards} only reports an engine that does not answer, and Podman, whose policies have
   * no effect without its unit for restarts.
   */
  private void confirmNoPolicy(UnitLaunches launches, int attempts) {
    boolean isStrict = !hasGuard(StartGuard.DEFAULT);
    Runnable succeed = () -> finishWithExitCode(OcfExitCode.OK, "");
    if (!isStrict) {
      schedule(remainingTime().toMillis() / 2, succeed);
    }
    noteProgress("its engine has not confirmed that its containers have no restart policy");
    handleOnAgentThread(
        launches.findRemainingPolicies(),
        (remaining, cause) -> {
          Optional<String> problem =
              cause == null
                  ? describeRemaining(remaining, isStrict)
                  : Optional.of(SystemdConnection.errorMessage(cause)).filter(any -> isStrict);
          if (problem.isEmpty()) {
            succeed.run();
          } else if (attempts > 1) {
            schedule(RETRY_MILLIS, () -> confirmNoPolicy(launches, attempts - 1));
          } else {
            String reason =
                "`%s` has started, but its containers may have a restart policy: %s"
                    .formatted(unit, problem.get());
            finish(AgentResult.error(reason, elapsed()));
          }
        });
  }

  private static Optional<String> describeRemaining(List<Launched> remaining, boolean isStrict) {
    return remaining.stream()
        .filter(each -> isStrict || !each.usesPodman())
        .flatMap(each -> each.containers().stream())
        .map(each -> "`%s` still has one; set `restart: \"no\"`".formatted(each.name()))
        .findFirst();
  }

  private String describeSkip(String condition) {
    return "systemd did not start `%s`, because `%s` is not met; hint: see `systemctl status %s`"
        .formatted(unit, condition, unit);
  }
}
