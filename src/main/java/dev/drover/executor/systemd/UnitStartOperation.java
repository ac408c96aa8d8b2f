package dev.drover.executor.systemd;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.systemd.SystemdConnection.UnitJobType;
import dev.drover.model.status.OcfExitCode;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts a unit, and records in its {@link UnitRun} what the start has done. */
final class UnitStartOperation extends UnitJobOperation {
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
    shared.runs().prepareStart(unit);
    referrer = connection;
    connection.keepUnit(unit);
    super.queueJob(connection);
  }

  @Override
  void release() {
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
        .orElse(result);
  }

  @Override
  void handleFinalState(SystemdConnection connection, UnitStatus status) {
    handleResponse(connection, connection.requestServiceState(status), this::checkService);
  }

  private void checkService(ServiceState service) {
    Optional<String> condition = service.findFailedCondition();
    if (condition.isPresent()) {
      finish(AgentResult.error(describeSkip(condition.get()), elapsed()));
      return;
    }
    shared.runs().observeStart(unit, service);
    UnitStatus status = service.status();
    if (status.isRunning()) {
      finishWithExitCode(OcfExitCode.OK, "");
    } else {
      String hint =
          status.isInactive() && service.isService()
              ? "; hint: set `RemainAfterExit=yes` if its process exits after the start"
              : "";
      String reason = status.describe() + " after its start" + hint;
      finish(findSignerConflict(service).orElse(AgentResult.error(reason, elapsed())));
    }
  }

  private String describeSkip(String condition) {
    return "systemd did not start `%s`, because `%s` is not met; hint: see `systemctl status %s`"
        .formatted(unit, condition, unit);
  }
}
