package dev.drover.executor;

import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.model.AgentId;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs LSB init scripts as resource agents.
 *
 * <p>Init scripts support {@code start}, {@code stop} and {@code status}, which is used for
 * monitors. They take no parameters. An unsupported task gives exit code 3 with status 3. A missing
 * script gives exit code 5 with status 7 (not installed).
 */
public final class LsbAgent implements ResourceAgent {
  private static final Map<TaskName, String> SCRIPT_ARGUMENTS =
      Map.of(Task.START, "start", Task.STOP, "stop", Task.MONITOR, "status", Task.STATUS, "status");

  private final Path folder;
  private final AgentScriptRunner scriptRunner;

  /**
   * Creates an agent for the scripts in a directory.
   *
   * @param folder an absolute path; {@code /etc/init.d} on most machines
   */
  public LsbAgent(Path folder, ProgramRunner programRunner) {
    this.folder = folder;
    this.scriptRunner = new AgentScriptRunner(programRunner);
  }

  @Override
  public RunningCall start(AgentCall call, Consumer<AgentResult> whenEnded) {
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
  boolean isInstalled(AgentId agent) {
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
