package dev.drover.executor.systemd;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.UnitName;
import dev.drover.executor.container.ProgramLaunch;
import dev.drover.executor.container.ServiceQueries;
import dev.drover.executor.systemd.SystemdConnection.UnitJobType;
import dev.drover.format.Await;
import dev.drover.format.DaemonThreads;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs systemd units as resources, such as {@code systemd:nginx} for {@code nginx.service}.
 *
 * <p>Units support {@code start}, {@code stop}, {@code reload}, {@code monitor} and {@code status},
 * and take no parameters. Another task gives exit code 3 with status 3 (not supported). While
 * Drover runs a unit, systemd does not restart it, and stops it only after Drover at shutdown.
 *
 * <p>A start, stop or reload is a systemd job. When systemd signals its end, the unit's state
 * decides the result. A monitor gives exit code 0 if the unit is active or reloading, and 7 if it
 * is inactive or failed, but 1 if its {@link UnitStopCheck} leaves a doubt. It waits while the unit
 * is activating or deactivating, or has a queued start that no guard will refuse, and for a while
 * after {@linkplain OperatorRestarts an operator's stop}. A missing unit gives exit code 5 with
 * status 7 (not installed), but can be stopped.
 *
 * <p>A timer includes its {@link TimerJob}. After a failed run, its monitor gives exit code 190.
 *
 * <p>If D-Bus or systemd is unreachable for too long, the result is exit code 1 with status 4
 * (error). A timeout or a cancellation cancels the job, but does not revert its effects.
 *
 * <p>Results are reported on the agent's only thread, so {@code whenEnded} must not block.
 */
public final class SystemdAgent implements ResourceAgent, AutoCloseable {
  private static final Path BUS_SOCKET = Path.of("/run/dbus/system_bus_socket");

  /** The address of the system bus on a machine with systemd. */
  public static final String SYSTEM_BUS = "unix:path=" + BUS_SOCKET;

  /** How long D-Bus may be unreachable, such as during a restart, before operations fail. */
  public static final Duration DEFAULT_RECONNECT_TIMEOUT = Duration.ofSeconds(2);

  /** The directory for drop-ins that a reboot removes. */
  public static final Path DROP_IN_FOLDER = Path.of("/run/systemd/system");

  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(5);

  /** The maximum number of operations at a time. */
  private static final int MAX_OPERATIONS = 1000;

  private final ScheduledThreadPoolExecutor agentThread;
  private final BusConnector bus;
  private final UnitOperation.SharedState sharedState;
  private final StoppedUnitWatch stoppedUnits;

  /** Only the agent's thread uses this field. */
  private final Set<UnitOperation> runningOperations = new HashSet<>();

  private boolean isClosed;

  /**
   * Creates an agent without connecting to the bus.
   *
   * @param address the D-Bus address of the bus, such as {@link #SYSTEM_BUS}
   * @param reconnectTimeout how long the bus may be unreachable before an operation fails; zero or
   *     more
   * @param dropInFolder such as {@link #DROP_IN_FOLDER}; null if units must not be changed
   */
  public SystemdAgent(String address, Duration reconnectTimeout, @Nullable Path dropInFolder) {
    this(address, reconnectTimeout, dropInFolder, UnitGuards.FOLDER);
  }

  SystemdAgent(
      String address, Duration reconnectTimeout, @Nullable Path dropInFolder, Path guardFolder) {
    agentThread = new ScheduledThreadPoolExecutor(1, DaemonThreads.named("systemd"));
    agentThread.setRemoveOnCancelPolicy(true);
    PendingJobs jobs = new PendingJobs();
    bus = new BusConnector(address, task -> onAgentThread(task), jobs::jobRemoved);
    stoppedUnits = new StoppedUnitWatch(bus, agentThread);
    OperatorRestarts restarts = new OperatorRestarts();
    bus.onJobChange(unit -> {
      stoppedUnits.jobChanged(unit);
      restarts.jobChanged(unit);
    });
    UnitDropIns dropIns = new UnitDropIns(dropInFolder);
    sharedState =
        new UnitOperation.SharedState(
            bus,
            jobs,
            agentThread,
            reconnectTimeout,
            dropIns,
            new StartPermits(dropInFolder),
            guardFolder,
            restarts,
            new UnitRuns(dropIns),
            new ContainerMonitor(),
            new HashMap<>(),
            this,
            runningOperations::remove);
  }

  /** Checks whether this machine was booted with systemd, and has a system bus. */
  public static boolean isAvailable() {
    return Files.isDirectory(DROP_IN_FOLDER) && Files.exists(BUS_SOCKET);
  }

  @Override
  public RunningCall start(AgentCall call, Consumer<AgentResult> whenEnded) {
    String unit = UnitName.complete(call.agent().type());
    UnitOperation operation = createOperation(call, unit, whenEnded);
    String problem = UnitName.findProblem(unit);
    if (operation == null || problem != null) {
      return ResourceAgent.completeWithoutRunning(resultWithoutSystemd(call, problem), whenEnded);
    }
    if (!onAgentThread(() -> startOperation(operation))) {
      whenEnded.accept(
          AgentResult.error("operations cannot start after the shutdown", Duration.ZERO));
    }
    return () -> onAgentThread(operation::cancel);
  }

  /**
   * Watches a stopped unit until it, a member, job or container of it starts, or the result is
   * cancelled.
   *
   * @param unit a full and valid name
   * @param metaAttributes those of its last call
   * @param whenStarted runs at most once, and must not block
   */
  public RunningCall watch(String unit, Map<String, String> metaAttributes, Runnable whenStarted) {
    UmbrellaWatch watch =
        new UmbrellaWatch(sharedState, stoppedUnits, unit, metaAttributes, whenStarted);
    onAgentThread(watch::start);
    return () -> onAgentThread(watch::cancel);
  }

  /**
   * Gives a standing permit to those of some units that run here and are not being stopped. That
   * must precede their guards, or a restart would leave them stopped.
   *
   * @param units full and valid names
   * @return fails if systemd does not answer
   */
  public CompletableFuture<Void> permitRunning(List<String> units) {
    if (units.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    return query(connection -> connection.requestStatuses(units))
        .thenAcceptAsync(
            states -> {
              for (int i = 0; i < states.size(); i++) {
                if (states.get(i).isRunning() && !isBeingStopped(units.get(i))) {
                  sharedState.permits().grantStanding(units.get(i));
                }
              }
            },
            agentThread);
  }

  /**
   * Lets anyone start a stopped unit under the default guard, or takes that back. It takes effect
   * before any operation that starts after this call.
   *
   * @param unit a full and valid name
   */
  public void leaveToOperator(String unit, boolean isLeft) {
    StartPermits permits = sharedState.permits();
    onAgentThread(() -> {
      if (isLeft && !isBeingStopped(unit)) {
        permits.lendStanding(unit);
      } else if (permits.isStandingLent(unit)) {
        permits.revokeStanding(unit);
      }
    });
  }

  private boolean isBeingStopped(String unit) {
    return runningOperations.stream()
        .anyMatch(each -> each instanceof UnitStopOperation && each.unit.equals(unit));
  }

  /**
   * Returns the time that systemd allows a task of a unit.
   *
   * @param unit a full and valid name
   * @param unlimited replaces a time without a limit
   * @return empty if the unit does not say; fails if systemd does not answer
   */
  public CompletableFuture<Optional<Duration>> findTimeout(
      String unit, TaskName task, Duration unlimited) {
    return query(
            connection -> connection.requestStatus(unit).thenCompose(connection::requestSettings))
        .thenApply(service -> new UnitTimeouts(service, unlimited).of(task));
  }

  /**
   * Returns the time that systemd allows the stop of the unit that a timer starts.
   *
   * @param call the stop of the timer
   * @return empty if the timer has no such unit of its own; fails if systemd does not answer
   */
  public CompletableFuture<Optional<Duration>> findJobStopTime(AgentCall call, Duration unlimited) {
    String timer = call.agent().type();
    TimerJob job = new TimerJob(sharedState, timer, call.metaAttributes());
    return query(connection ->
            connection
                .requestStatus(timer)
                .thenCompose(connection::requestServiceState)
                .thenCompose(state -> job.find(connection, state)))
        .thenApply(found -> found.map(each -> new UnitTimeouts(each.unit(), unlimited).ofStop()));
  }

  /** See {@link ServiceQueries#findContainers}; the unit's name must be full and valid. */
  public CompletableFuture<List<String>> findContainers(AgentCall call, String unit) {
    return ask(call, unit, UnitQueries::findContainers).thenApply(ids -> ids.orElse(List.of()));
  }

  /** See {@link ServiceQueries#findLaunches}; the unit's name must be full and valid. */
  public CompletableFuture<List<ProgramLaunch>> findLaunches(AgentCall call, String unit) {
    return ask(call, unit, UnitQueries::findLaunches).thenApply(all -> all.orElse(List.of()));
  }

  /** See {@link ServiceQueries#findRestartPolicies}; the unit's name must be full and valid. */
  public CompletableFuture<Optional<List<String>>> findRestartPolicies(
      AgentCall call, String unit) {
    return ask(call, unit, UnitQueries::findRestartPolicies);
  }

  private <T> CompletableFuture<Optional<T>> ask(
      AgentCall call, String unit, Function<UnitQueries, CompletableFuture<T>> question) {
    CompletableFuture<Optional<T>> answer = new CompletableFuture<>();
    var operation = new UnitQueryOperation<>(sharedState, call, unit, question, answer);
    if (!onAgentThread(() -> startOperation(operation))) {
      answer.complete(Optional.empty());
    }
    return answer;
  }

  private <T> CompletableFuture<T> query(
      Function<SystemdConnection, CompletableFuture<T>> request) {
    CompletableFuture<CompletableFuture<SystemdConnection>> connecting = new CompletableFuture<>();
    onAgentThread(() -> connecting.complete(bus.connection()));
    return connecting
        .thenCompose(connection -> connection.thenComposeAsync(request, agentThread))
        .orTimeout(QUERY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Keeps the engines from starting the containers of guarded units at boot, and reports the
   * containers of stopped ones to their {@linkplain #watch watches}.
   *
   * @param units full and valid names
   * @param fileThread reads the scripts of the units
   */
  public void guardContainers(
      Set<String> units, Executor fileThread, Consumer<GuardedContainers> whenEnded) {
    if (units.isEmpty()) {
      whenEnded.accept(GuardedContainers.NONE);
      return;
    }
    ContainerGuards guards = new ContainerGuards(units, stoppedUnits, whenEnded);
    onAgentThread(() ->
        units.forEach(
            unit -> startOperation(guards.createOperation(unit, sharedState, fileThread))));
  }

  /** Cancels all operations, reports their results and closes the connection. */
  @Override
  public void close() {
    onAgentThread(() -> {
      isClosed = true;
      List.copyOf(runningOperations).forEach(UnitOperation::cancel);
      bus.close();
    });
    agentThread.shutdown();
    if (!Await.termination(agentThread, Duration.ofSeconds(5))) {
      agentThread.shutdownNow();
    }
  }

  /** Returns the result for a call that is invalid. */
  private static AgentResult resultWithoutSystemd(AgentCall call, @Nullable String problem) {
    if (problem == null) {
      return AgentResult.notSupported("systemd units do not support `%s`".formatted(call.task()));
    }
    // A unit that cannot exist is not running.
    return call.task() == Task.STOP
        ? AgentResult.completed(OcfExitCode.OK, "", Duration.ZERO)
        : AgentResult.notInstalled(problem);
  }

  private void startOperation(UnitOperation operation) {
    runningOperations.add(operation);
    if (isClosed) {
      operation.cancel();
    } else if (runningOperations.size() > MAX_OPERATIONS) {
      operation.finish(
          AgentResult.error(MAX_OPERATIONS + " operations are already running", Duration.ZERO));
    } else {
      operation.start();
    }
  }

  /** Runs a task on the agent's thread. Returns false if the agent was closed. */
  private boolean onAgentThread(Runnable task) {
    try {
      agentThread.execute(task);
      return true;
    } catch (RejectedExecutionException e) {
      return false;
    }
  }

  private @Nullable UnitOperation createOperation(
      AgentCall call, String unit, Consumer<AgentResult> whenEnded) {
    return switch (call.task().known()) {
      case START -> new UnitStartOperation(sharedState, call, unit, whenEnded);
      case STOP -> new UnitStopOperation(sharedState, call, unit, whenEnded);
      case RELOAD -> new UnitJobOperation(sharedState, call, UnitJobType.RELOAD, unit, whenEnded);
      case MONITOR, STATUS -> new UnitMonitorOperation(sharedState, call, unit, whenEnded);
      default -> null;
    };
  }
}
