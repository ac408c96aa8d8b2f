package dev.drover.executor.check;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.ResourceAgent.RunningCall;
import dev.drover.executor.process.TaskTimer;
import dev.drover.model.RoleCommand;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.SignerConflict;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs one operation of a service that has role commands. A role counts only once the query has
 * confirmed it. All steps share the operation's timeout, and run on the timer's thread.
 */
public final class RoleOperation {
  private static final Duration QUERY_INTERVAL = Duration.ofMillis(500);
  private static final String PROMOTED = "promoted";
  private static final String UNPROMOTED = "unpromoted";
  private static final String EXITED = "it exited";

  private final ResourceAgent agents;
  private final TaskTimer timer;
  private final AgentCall call;
  private final Consumer<AgentResult> whenEnded;
  private final Duration startTime;
  private RunningCall running = () -> {};
  private boolean isCancelled;
  private boolean wasSeenRunning;

  public RoleOperation(
      ResourceAgent agents, TaskTimer timer, AgentCall call, Consumer<AgentResult> whenEnded) {
    this.agents = agents;
    this.timer = timer;
    this.call = call;
    this.whenEnded = whenEnded;
    this.startTime = timer.now();
  }

  /** Starts the operation. Called on any thread. */
  public RunningCall start() {
    timer.schedule(Duration.ZERO, this::begin);
    return () -> timer.schedule(Duration.ZERO, this::cancel);
  }

  private void cancel() {
    isCancelled = true;
    running.cancel();
  }

  private void begin() {
    AgentCall monitor = call.followUp(Task.MONITOR, elapsed());
    switch (call.task().known()) {
      case MONITOR -> ifSuccessful(call, () -> run(RoleCommand.QUERY, this::handleQueryOfMonitor));
      case START -> ifSuccessful(call, () -> awaitRole(UNPROMOTED));
      case PROMOTE -> ifSuccessful(monitor, () -> changeRole(RoleCommand.PROMOTE, PROMOTED));
      case DEMOTE -> ifSuccessful(monitor, () -> changeRole(RoleCommand.DEMOTE, UNPROMOTED));
      default -> run(call, whenEnded);
    }
  }

  private void ifSuccessful(AgentCall step, Runnable then) {
    run(
        step,
        result -> {
          if (RequestAgent.findProblem(result) == null) {
            then.run();
          } else if (hasExited(result)) {
            reportExit(result);
          } else if (isInconclusiveProbe(result.operationResult())) {
            finish(OcfExitCode.FAILED_PROMOTED, result.operationResult().reason(), result);
          } else {
            whenEnded.accept(result);
          }
        });
  }

  /** Whether a monitor has found that a service which should run does not. A probe cannot tell. */
  private boolean hasExited(AgentResult monitor) {
    OperationResult result = monitor.operationResult();
    return call.task() != Task.START
        && !isProbe()
        && result.status() == OperationResult.DONE
        && result.exitCode() == OcfExitCode.NOT_RUNNING;
  }

  /** The role has ended with the service, so a demotion has nothing left to do. */
  private void reportExit(AgentResult monitor) {
    if (call.task() == Task.DEMOTE) {
      finish(OcfExitCode.OK, "", monitor);
      return;
    }
    String detail = monitor.operationResult().reason();
    finish(OcfExitCode.NOT_RUNNING, detail.isEmpty() ? EXITED : EXITED + "; " + detail, monitor);
  }

  /** If the query fails because the service has just exited, only the exit is a failure. */
  private void handleQueryOfMonitor(AgentResult answer) {
    boolean hasTime = elapsed().plus(QUERY_INTERVAL).compareTo(call.timeout()) < 0;
    if (isProbe() || !hasTime || RequestAgent.findProblem(answer) == null) {
      reportRole(answer);
      return;
    }
    run(
        call.followUp(Task.MONITOR, elapsed()),
        monitor -> {
          if (hasExited(monitor)) {
            reportExit(monitor);
          } else if (SignerConflict.isReportedBy(call.agent(), monitor.operationResult())) {
            whenEnded.accept(monitor);
          } else {
            reportRole(answer);
          }
        });
  }

  /** Without an answer, a service counts as promoted, unless it was known to be unpromoted. */
  private void reportRole(AgentResult answer) {
    int failed =
        call.interval().isZero() || call.expectsPromoted()
            ? OcfExitCode.FAILED_PROMOTED
            : OcfExitCode.GENERIC_ERROR;
    switch (roleIn(answer)) {
      case PROMOTED -> finish(OcfExitCode.PROMOTED, "", answer);
      case UNPROMOTED -> finish(OcfExitCode.OK, "", answer);
      default -> finish(failed, queryProblem(answer, "`promoted` or `unpromoted`"), answer);
    }
  }

  /** Hides the command's exit code, which could read as "not running" or "not installed". */
  private void changeRole(RoleCommand command, String role) {
    run(
        command,
        result -> {
          String problem = RequestAgent.findProblem(result);
          if (problem == null) {
            awaitRole(role);
          } else {
            fail("the %s command failed: %s".formatted(command.key(), problem), result);
          }
        });
  }

  private void awaitRole(String role) {
    run(RoleCommand.QUERY, answer -> confirmRole(role, answer));
  }

  private void confirmRole(String role, AgentResult answer) {
    if (roleIn(answer).equals(role)) {
      finish(OcfExitCode.OK, "", answer);
    } else if (call.task() == Task.START && roleIn(answer).equals(PROMOTED)) {
      // Another node may be promoted, so this cannot wait for a leader.
      AgentCall stop = call.followUp(Task.STOP, Duration.ZERO);
      run(stop, this::reportPromotedStart);
    } else if (elapsed().plus(QUERY_INTERVAL.multipliedBy(2)).compareTo(call.timeout()) < 0) {
      run(call.followUp(Task.MONITOR, elapsed()), state -> awaitRoleUnlessExited(role, state));
    } else {
      fail(queryProblem(answer, "`" + role + "`"), answer);
    }
  }

  /** A service that has exited never answers, and another node may be waiting to take over. */
  private void awaitRoleUnlessExited(String role, AgentResult state) {
    OperationResult result = state.operationResult();
    wasSeenRunning |= RequestAgent.findProblem(state) == null;
    // An init script can return from its start before its status finds the service.
    if ((wasSeenRunning || call.task() != Task.START)
        && result.status() == OperationResult.DONE
        && result.exitCode() == OcfExitCode.NOT_RUNNING) {
      reportExit(state);
    } else if (SignerConflict.isReportedBy(call.agent(), result)) {
      whenEnded.accept(state);
    } else {
      timer.schedule(QUERY_INTERVAL, () -> awaitRole(role));
    }
  }

  private void reportPromotedStart(AgentResult stop) {
    boolean isStopped = RequestAgent.findProblem(stop) == null;
    int code = isStopped ? OcfExitCode.GENERIC_ERROR : OcfExitCode.FAILED_PROMOTED;
    finish(code, "the service started promoted; it must start unpromoted", stop);
  }

  /** A probe that cannot tell whether the service runs cannot tell its role either. */
  private boolean isInconclusiveProbe(OperationResult result) {
    return isProbe()
        && (result.status() == OperationResult.TIMEOUT
            || result.exitCode() == OcfExitCode.GENERIC_ERROR);
  }

  private boolean isProbe() {
    return call.task() == Task.MONITOR && call.interval().isZero();
  }

  private static String roleIn(AgentResult answer) {
    return RequestAgent.findProblem(answer) == null
        ? answer.output().strip().toLowerCase(Locale.ROOT)
        : "";
  }

  private static String queryProblem(AgentResult answer, String expected) {
    String problem = RequestAgent.findProblem(answer);
    return "the role query "
        + (problem == null ? "did not print " + expected : "failed: " + problem);
  }

  private void run(RoleCommand command, Consumer<AgentResult> then) {
    // A CIB may lack a command.
    var settings = Map.of("command", call.metaAttributes().getOrDefault(command.option(), "false"));
    AgentCall step = RequestAgent.call(call.resource(), call.task(), call.timeout(), settings);
    run(step.followUp(call.task(), elapsed()), then);
  }

  private void run(AgentCall step, Consumer<AgentResult> then) {
    if (isCancelled) {
      whenEnded.accept(AgentResult.cancelled(call, elapsed()));
    } else {
      running = agents.start(step, end -> timer.schedule(Duration.ZERO, () -> then.accept(end)));
    }
  }

  private void fail(String reason, AgentResult lastStep) {
    finish(OcfExitCode.GENERIC_ERROR, reason, lastStep);
  }

  private void finish(int exitCode, String reason, AgentResult lastStep) {
    OperationResult result = new OperationResult(OperationResult.DONE, exitCode, reason);
    whenEnded.accept(
        isCancelled
            ? AgentResult.cancelled(call, elapsed())
            : new AgentResult(result, "", lastStep.errorOutput(), elapsed(), null, null));
  }

  private Duration elapsed() {
    return timer.now().minus(startTime);
  }
}
