package dev.drover.executor;

import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.format.DaemonThreads;
import dev.drover.model.AgentId;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Runs LSB init scripts as resource agents.
 *
 * <p>Init scripts support {@code start}, {@code stop} and {@code status}, which is used for
 * monitors. They take no parameters. An unsupported task gives exit code 3 with status 3. A missing
 * script gives exit code 5 with status 7 (not installed).
 *
 * <p>A script that passes its tasks to {@code systemctl} reports a stop whatever the unit's stop
 * commands did. So the unit of the same name must confirm each stop and each "not running".
 */
public final class LsbAgent implements ResourceAgent {
  private static final Map<TaskName, String> SCRIPT_ARGUMENTS =
      Map.of(Task.START, "start", Task.STOP, "stop", Task.MONITOR, "status", Task.STATUS, "status");

  private static final long POLL_MILLIS = 250;
  private static final Executor AFTER_PAUSE =
      CompletableFuture.delayedExecutor(
          POLL_MILLIS, TimeUnit.MILLISECONDS, task -> DaemonThreads.start("lsb-status", task));
  private static final OperationResult STILL_RUNNING =
      new OperationResult(
          OperationResult.ERROR,
          OcfExitCode.GENERIC_ERROR,
          "the script's `stop` succeeded, but its `status` does not report a stopped service");

  private final Path folder;
  private final AgentScriptRunner scriptRunner;
  private final ResourceAgent systemdUnits;

  /**
   * Creates an agent for the scripts in a directory.
   *
   * @param folder an absolute path; {@code /etc/init.d} on most machines
   * @param systemdUnits runs the units of these scripts; succeeds at once if there is no systemd
   */
  public LsbAgent(Path folder, ProgramRunner programRunner, ResourceAgent systemdUnits) {
    this.systemdUnits = systemdUnits;
    this.folder = folder;
    this.scriptRunner = new AgentScriptRunner(programRunner);
  }

  @Override
  public RunningCall start(AgentCall call, Consumer<AgentResult> whenEnded) {
    ResourceAgent agent = this::runScript;
    if (call.task() == Task.STOP) {
      agent = new Confirmed(agent, OcfExitCode.OK, this::runUnit, Task.STOP, result -> result);
      agent =
          new Confirmed(
              agent, OcfExitCode.OK, this::runScript, Task.STATUS, LsbAgent::toStopResult);
    } else if (call.task() != Task.START) {
      agent =
          new Confirmed(
              agent, OcfExitCode.NOT_RUNNING, this::runUnit, Task.STATUS, LsbAgent::toStatusResult);
    }
    return agent.start(call, whenEnded);
  }

  /**
   * Has one exit code of an agent confirmed, within the same timeout. While a service is still
   * running after its stop, the check is repeated.
   */
  private static final class Confirmed implements ResourceAgent {

    private final ResourceAgent agent;
    private final int exitCode;
    private final ResourceAgent checker;
    private final Task task;
    private final UnaryOperator<OperationResult> convert;

    Confirmed(
        ResourceAgent agent,
        int exitCode,
        ResourceAgent checker,
        Task task,
        UnaryOperator<OperationResult> convert) {
      this.agent = agent;
      this.exitCode = exitCode;
      this.checker = checker;
      this.task = task;
      this.convert = convert;
    }

    @Override
    public RunningCall start(AgentCall call, Consumer<AgentResult> end) {
      CompletableFuture<Void> cancel = new CompletableFuture<>();
      var unused =
          cancel.thenRun(agent.start(call, first -> check(call, first, cancel, end))::cancel);
      return () -> cancel.complete(null);
    }

    private void check(
        AgentCall call,
        AgentResult first,
        CompletableFuture<Void> cancel,
        Consumer<AgentResult> end) {
      if (first.operationResult().exitCode() != exitCode) {
        end.accept(first);
        return;
      }
      AgentCall rest = call.followUp(task, first.duration());
      Consumer<AgentResult> finish =
          second -> {
            OperationResult result = convert.apply(second.operationResult());
            Duration round = second.duration().plusMillis(POLL_MILLIS);
            if (result.equals(STILL_RUNNING)
                && round.multipliedBy(2).compareTo(rest.timeout()) < 0) {
              AgentResult later = first.followedBy(first.operationResult(), round);
              AFTER_PAUSE.execute(() -> check(call, later, cancel, end));
            } else {
              end.accept(first.followedBy(result, second.duration()));
            }
          };
      var unused = cancel.thenRun(checker.start(rest, finish)::cancel);
    }
  }

  private static OperationResult toStopResult(OperationResult status) {
    if (status.status() != OperationResult.DONE) {
      return status;
    }
    return status.exitCode() == OcfExitCode.NOT_RUNNING
            || status.exitCode() == OcfExitCode.NOT_INSTALLED
        ? OperationResult.exited(OcfExitCode.OK)
        : STILL_RUNNING;
  }

  /** Only a doubt counts: a unit stays active if its script was stopped without systemd. */
  private static OperationResult toStatusResult(OperationResult unit) {
    return unit.exitCode() == OcfExitCode.GENERIC_ERROR
        ? unit
        : OperationResult.exited(OcfExitCode.NOT_RUNNING);
  }

  private RunningCall runUnit(AgentCall call, Consumer<AgentResult> whenEnded) {
    String unit = call.agent().type().replaceFirst("\\.sh$", "") + ".service";
    return systemdUnits.start(call.withAgent(new AgentId("systemd", null, unit)), whenEnded);
  }

  private RunningCall runScript(AgentCall call, Consumer<AgentResult> whenEnded) {
    String argument = SCRIPT_ARGUMENTS.get(call.task());
    if (argument == null) {
      return ResourceAgent.completeWithoutRunning(
          AgentResult.notSupported("init scripts do not support `%s`".formatted(call.task())),
          whenEnded);
    }
    Path file = AgentScriptRunner.resolveSafely(folder, call.agent().type());
    if (file == null) {
      return ResourceAgent.completeWithoutRunning(
          AgentResult.notInstalled(
              "`%s` is not a valid script name: expected a file name".formatted(call.agent())),
          whenEnded);
    }
    boolean isStatus = argument.equals("status");
    return scriptRunner.run(
        file,
        argument,
        call,
        Map.of(
            "PATH", Program.PATH, ResourceProcessTag.VARIABLE, ResourceProcessTag.valueFor(call)),
        programResult -> AgentResult.fromProgramResult(call, toOcfResult(isStatus, programResult)),
        whenEnded);
  }

  /** Checks whether there is a script with the agent's name, even if it is not executable. */
  public boolean isInstalled(AgentId agent) {
    Path file = AgentScriptRunner.resolveSafely(folder, agent.type());
    return file != null && Files.isRegularFile(file);
  }

  private static ProgramResult toOcfResult(boolean isStatus, ProgramResult programResult) {
    if (programResult.endKind() != ProgramResult.EndKind.EXITED) {
      return programResult;
    }
    int code =
        isStatus
            ? fromStatusCode(programResult.exitCode())
            : fromActionCode(programResult.exitCode());
    return new ProgramResult(
        programResult.endKind(),
        code,
        programResult.output(),
        programResult.errorOutput(),
        programResult.duration());
  }

  /**
   * Converts the exit code of {@code status} as Pacemaker does. A dead service that left its PID
   * file or lock file is not running. If the script does not know the state, the monitor has
   * failed.
   */
  private static int fromStatusCode(int code) {
    return switch (code) {
      case 0 -> OcfExitCode.OK;
      case 1, 2, 3 -> OcfExitCode.NOT_RUNNING;
      case 150 -> OcfExitCode.NOT_INSTALLED;
      case 151 -> OcfExitCode.NO_PERMISSION;
      default -> signalOrGenericError(code);
    };
  }

  /** Converts the exit code of an action. LSB and OCF define the same codes up to 7. */
  private static int fromActionCode(int code) {
    return code <= OcfExitCode.NOT_RUNNING ? code : signalOrGenericError(code);
  }

  private static int signalOrGenericError(int code) {
    return AgentResult.isSignal(code) ? code : OcfExitCode.GENERIC_ERROR;
  }
}
