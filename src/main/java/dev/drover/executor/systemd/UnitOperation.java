package dev.drover.executor.systemd;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.systemd.UnitLaunches.Launched;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.config.StopWaiver;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.guard.GuardedUnits;
import dev.drover.model.guard.StartGuard;
import dev.drover.model.signer.OtherSignerCodes;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.OcfExitCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An operation on one systemd unit, which continues over a new D-Bus connection if the current one
 * is lost.
 *
 * <p>Only the agent's thread uses this class.
 */
abstract class UnitOperation {
  /** The pause between two checks of a unit that changes state. It doubles each time. */
  private static final long MIN_PAUSE_MILLIS = 20;

  private static final long MAX_PAUSE_MILLIS = 1000;

  final AgentCall call;
  final String unit;

  final SharedState shared;
  private final Consumer<AgentResult> whenEnded;
  private final long startNanos = System.nanoTime();

  private long pause = MIN_PAUSE_MILLIS;
  private @Nullable Future<?> timeout;
  private @Nullable Future<?> nextTask;
  private long unreachableSince = -1;
  private String lastStatus = "";
  private int step;
  private boolean hasEnded;

  UnitOperation(
      SharedState sharedState, AgentCall call, String unit, Consumer<AgentResult> whenEnded) {
    this.call = call;
    this.unit = unit;
    this.shared = sharedState;
    this.whenEnded = whenEnded;
  }

  /**
   * The objects that all operations of an agent share.
   *
   * @param reconnectTimeout how long the bus may be unreachable before an operation fails
   * @param strays the {@link StrayContainers} that the latest search has found, by their unit
   * @param agent runs operations on other units
   * @param removeOperation is called once for each operation, before its result is reported
   */
  record SharedState(
      BusConnector bus,
      PendingJobs jobs,
      ScheduledExecutorService agentThread,
      Duration reconnectTimeout,
      UnitDropIns dropIns,
      StartPermits permits,
      Path guardFolder,
      OperatorRestarts restarts,
      UnitRuns runs,
      ContainerMonitor containers,
      Map<String, List<Launched>> strays,
      ResourceAgent agent,
      Consumer<UnitOperation> removeOperation) {}

  final void start() {
    prepare();
    long milliseconds = call.timeout().toMillis();
    timeout = shared.agentThread.schedule(this::handleTimeout, milliseconds, TimeUnit.MILLISECONDS);
    connect();
  }

  final void cancel() {
    if (!hasEnded) {
      cancelJob();
      finish(AgentResult.cancelled(call, elapsed()));
    }
  }

  /** Continues the operation over a new connection. */
  abstract void handleConnection(SystemdConnection connection);

  /** Handles the current state of the unit. */
  abstract void handleStatus(SystemdConnection connection, UnitStatus status);

  /** Cancels the operation's job, because its result is not needed any more. */
  abstract void cancelJob();

  /** Does what must not depend on an answer of systemd. */
  void prepare() {}

  /** Frees what the operation holds, before its result is reported. */
  void release() {}

  /** The guard's file may not be written yet, and the options of a monitor may be outdated. */
  final Optional<StartGuard> findGuard() {
    Map<String, String> options = call.metaAttributes();
    String option = options.getOrDefault(GuardedUnits.OPTION, "");
    if (isGuardStated()) {
      return Optional.of(StartGuard.STATED);
    }
    boolean signsOnceStarted =
        !options.getOrDefault(SignerConfig.MARGIN, "").isEmpty()
            && !ResourceConfig.isPromotable(options);
    return UnitGuards.find(shared.guardFolder(), unit)
        .or(() ->
            Optional.of(StartGuard.SIGNER)
                .filter(guard -> signsOnceStarted && !ValueParser.isFalse(option)));
  }

  /** Only the option tells a stated guard from that of a signer, which has the same file. */
  final boolean isGuardStated() {
    return ValueParser.isTrue(call.metaAttributes().getOrDefault(GuardedUnits.OPTION, ""));
  }

  final boolean isGuarded() {
    return findGuard().isPresent();
  }

  /** The first probe of a new resource comes before its default guard. */
  final boolean mayBeGuarded() {
    Map<String, String> options = call.metaAttributes();
    return isGuarded()
        || !(options.containsKey("clone")
            || ValueParser.isFalse(options.getOrDefault(GuardedUnits.OPTION, ""))
            || ValueParser.isTrue(options.getOrDefault(SafeToRunTwice.OPTION, "")));
  }

  final boolean hasGuard(StartGuard kind) {
    return findGuard().equals(Optional.of(kind));
  }

  final boolean isWaived(StopWaiver waiver) {
    return waiver.isGrantedBy(call.metaAttributes());
  }

  final boolean allowsLeftovers() {
    return isWaived(StopWaiver.LEFTOVER_PROCESSES);
  }

  /**
   * Returns the failure of a service that has exited because it detected another signer. systemd
   * keeps the exit code until the next start, so it counts only until a stop is confirmed.
   */
  final Optional<AgentResult> findSignerConflict(ServiceState service) {
    return service
        .mainExitCode()
        .filter(code -> OtherSignerCodes.include(call.metaAttributes(), code))
        .filter(code -> !shared.runs().observe(unit, service).isStopped())
        .map(code -> "`%s` has detected another signer (exit code %d)".formatted(unit, code))
        .map(reason -> AgentResult.completed(OcfExitCode.OTHER_SIGNER, reason, elapsed()));
  }

  final void requestStatus(SystemdConnection connection) {
    handleResponse(
        connection,
        connection.requestStatus(unit),
        status -> {
          noteProgress(status.describe());
          handleStatus(connection, status);
        });
  }

  /** Sets what a timeout reports as the last known state. */
  final void noteProgress(String state) {
    lastStatus = ": " + state;
  }

  /** Begins again at {@link #handleConnection}, and ignores responses to earlier requests. */
  final void beginNextStep() {
    step++;
    pause = MIN_PAUSE_MILLIS;
    schedule(0, this::connect);
  }

  /** Handles a response, or continues over a new connection if the current one is lost. */
  final <T> void handleResponse(
      SystemdConnection connection, CompletableFuture<T> response, Consumer<T> whenSucceeded) {
    handleResponse(
        connection, response, whenSucceeded, cause -> handleLostConnection(connection, cause));
  }

  /** Handles a response that may also be a rejection by systemd. */
  final <T> void handleResponse(
      SystemdConnection connection,
      CompletableFuture<T> response,
      Consumer<T> whenSucceeded,
      Consumer<Throwable> whenRejected) {
    handleOnAgentThread(
        response,
        (value, cause) -> {
          if (cause == null) {
            unreachableSince = -1;
            whenSucceeded.accept(value);
          } else if (SystemdConnection.isRejection(cause)) {
            whenRejected.accept(cause);
          } else {
            handleLostConnection(connection, cause);
          }
        });
  }

  /** Checks the unit after a pause. */
  final void checkLater() {
    schedule(pause, this::checkNow);
    pause = Math.min(MAX_PAUSE_MILLIS, pause * 2);
  }

  final void checkNow() {
    withConnection(this::requestStatus);
  }

  /** Schedules the next task, and cancels the previous one. */
  final void schedule(long milliseconds, Runnable task) {
    if (nextTask != null) {
      nextTask.cancel(false);
    }
    nextTask = shared.agentThread.schedule(task, milliseconds, TimeUnit.MILLISECONDS);
  }

  /** Whether the result was reported. */
  final boolean hasEnded() {
    return hasEnded;
  }

  final Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  final Duration remainingTime() {
    return Duration.ofMillis(Math.max(1, call.timeout().minus(elapsed()).toMillis()));
  }

  final void finishWithExitCode(int exitCode, String reason) {
    finish(AgentResult.completed(exitCode, reason, elapsed()));
  }

  final void finish(AgentResult result) {
    if (hasEnded) {
      return;
    }
    hasEnded = true;
    if (timeout != null) {
      timeout.cancel(false);
    }
    if (nextTask != null) {
      nextTask.cancel(false);
    }
    release();
    shared.removeOperation.accept(this);
    whenEnded.accept(toReportedResult(result));
  }

  /** Returns what the cluster is told of a result, which may be a timeout. */
  AgentResult toReportedResult(AgentResult result) {
    return result;
  }

  private void connect() {
    withConnection(this::handleConnection);
  }

  private void withConnection(Consumer<SystemdConnection> action) {
    handleOnAgentThread(
        shared.bus.connection(),
        (connection, cause) -> {
          if (cause == null) {
            action.accept(connection);
          } else {
            handleUnreachableBus(cause);
          }
        });
  }

  /** Handles a result or a failure, unless the operation has ended or begun another step. */
  final <T> void handleOnAgentThread(
      CompletableFuture<T> future, BiConsumer<T, @Nullable Throwable> whenSucceeded) {
    int requestStep = step;
    future.whenCompleteAsync(
        (value, failure) -> {
          if (!hasEnded && step == requestStep) {
            whenSucceeded.accept(value, failure == null ? null : SystemdConnection.unwrap(failure));
          }
        },
        shared.agentThread);
  }

  private void handleLostConnection(SystemdConnection connection, Throwable cause) {
    shared.bus.discard(connection);
    handleUnreachableBus(cause);
  }

  private void handleUnreachableBus(Throwable cause) {
    long now = System.nanoTime();
    if (unreachableSince < 0) {
      unreachableSince = now;
    }
    if (now - unreachableSince >= shared.reconnectTimeout.toNanos()) {
      finish(AgentResult.error(SystemdConnection.errorMessage(cause), elapsed()));
      return;
    }
    noteProgress(SystemdConnection.errorMessage(cause));
    schedule(MIN_PAUSE_MILLIS * 5, this::connect);
  }

  private void handleTimeout() {
    cancelJob();
    finish(
        AgentResult.timedOut(
            "%s of `%s` did not complete within %d ms%s"
                .formatted(call.task(), unit, call.timeout().toMillis(), lastStatus),
            elapsed()));
  }
}
