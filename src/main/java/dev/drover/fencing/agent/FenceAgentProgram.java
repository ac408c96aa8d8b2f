package dev.drover.fencing.agent;

import dev.drover.executor.SecretFiles;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.fencing.agent.FenceAgent.FenceAgentCall;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.model.config.Secrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs fence agents that are installed as {@code fence_*} programs.
 *
 * <p>The agent reads its action and parameters from standard input, because every user can read the
 * arguments of a process. Exit code 0 means success. Exit code 2 of a status means that the power
 * is off.
 */
public final class FenceAgentProgram implements FenceAgent {
  private static final int MAX_REASON_LENGTH = 1000;
  private static final int SIGNAL_OFFSET = 128;

  private static final Pattern PARAMETER_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_.:-]{0,127}");
  private static final Pattern LINE_BREAK = Pattern.compile("[\\r\\n\\x00]");

  /** The directories in which distributions install fence agents. */
  public static final List<Path> DEFAULT_FOLDERS = List.of(Path.of("/usr/sbin"));

  private static final Pattern AGENT_NAME = Pattern.compile("fence_[A-Za-z0-9_.+-]{1,64}");

  /**
   * With {@code PCMK_service}, agents drop their own timeouts of a few seconds for login, commands
   * and power changes. Only the timeout of the call applies then, as under Pacemaker.
   */
  private static final Map<String, String> ENVIRONMENT =
      Map.of(
          "PATH",
          Program.PATH,
          "PCMK_service",
          "pacemaker-fenced",
          // Python's warnings about an agent's own code would hide why it has failed.
          "PYTHONWARNINGS",
          "ignore");

  private final List<Path> folders;
  private final ProgramRunner programRunner;

  /**
   * Creates an instance that searches some directories.
   *
   * @param directories absolute paths, in the order of the search
   * @param programRunner should run fence agents only, so that fencing does not wait for other
   *     programs
   */
  public FenceAgentProgram(List<Path> folders, ProgramRunner programRunner) {
    this.folders = List.copyOf(folders);
    this.programRunner = programRunner;
  }

  @Override
  public CompletableFuture<FenceAgentResult> run(FenceAgentCall configured) {
    SecretFiles secrets = SecretFiles.read(configured.parameters());
    FenceAgentCall call =
        new FenceAgentCall(
            configured.agent(),
            configured.actionName(),
            secrets.parameters(),
            configured.timeout());
    if (!AGENT_NAME.matcher(call.agent()).matches()) {
      return notStarted(
          "`%s` is not a fence agent: expected a name `fence_…`".formatted(call.agent()));
    }
    String problem = secrets.problem() != null ? secrets.problem() : findProblem(call);
    if (problem != null) {
      return notStarted(problem);
    }
    List<Path> files =
        folders.stream()
            .map(folder -> folder.resolve(call.agent()))
            .filter(Files::isRegularFile)
            .toList();
    if (files.isEmpty()) {
      String searchedFolders =
          folders.stream().map(Path::toString).collect(Collectors.joining("`, `"));
      return notStarted(
          "`%s` is not installed: searched in `%s`".formatted(call.agent(), searchedFolders));
    }
    Path agent = files.get(0);
    AgentInput input = AgentInput.of(agent, call.parameters());
    Map<String, String> environment = new HashMap<>(ENVIRONMENT);
    environment.putAll(input.environment());
    Program program =
        new Program(
            List.of(agent.toString()), environment, formatInput(call, input), call.timeout());
    CompletableFuture<FenceAgentResult> result = new CompletableFuture<>();
    ProgramRunner.RunningProgram running =
        programRunner.start(
            program,
            programResult -> {
              input.cleanUp();
              result.complete(toResult(call, programResult));
            });
    var unused =
        result.whenComplete((ended, failure) -> {
          if (result.isCancelled()) {
            running.cancel();
          }
        });
    return result;
  }

  private static CompletableFuture<FenceAgentResult> notStarted(String reason) {
    return CompletableFuture.completedFuture(FenceAgentResult.notStarted(reason));
  }

  /** Returns the lines for a call without a {@link #findProblem problem}. */
  private static String formatInput(FenceAgentCall call, AgentInput input) {
    StringBuilder lines = new StringBuilder("action=").append(call.actionName()).append('\n');
    input
        .parameters()
        .forEach((name, value) -> lines.append(name).append('=').append(value).append('\n'));
    return lines.toString();
  }

  /**
   * Returns why a call is invalid, or null if it is valid. The reason never contains a value, which
   * may be a password. A value with a line break would add another parameter.
   */
  private static @Nullable String findProblem(FenceAgentCall call) {
    if (LINE_BREAK.matcher(call.actionName()).find()) {
      return "the action contains a line break: expected one word";
    }
    for (Map.Entry<String, String> parameter : call.parameters().entrySet()) {
      if (!PARAMETER_NAME.matcher(parameter.getKey()).matches()) {
        return "`%s` is not a valid parameter name: expected letters, digits, _, ., : and -"
            .formatted(parameter.getKey());
      }
      if (LINE_BREAK.matcher(parameter.getValue()).find()) {
        return "the parameter `%s` contains a line break: expected one line"
            .formatted(parameter.getKey());
      }
    }
    return null;
  }

  /** Returns why the agent failed, or an empty text if its exit code is 0. */
  private static String findReason(FenceAgentCall call, ProgramResult programResult) {
    String lastOutput = lastErrorOutput(call, programResult.errorOutput());
    String suffix = lastOutput.isEmpty() ? "" : ": " + lastOutput;
    return switch (programResult.endKind()) {
      case TIMED_OUT ->
          "%s of `%s` exceeded its timeout of %d ms and was killed%s"
              .formatted(call.actionName(), call.agent(), call.timeout().toMillis(), suffix);
      case CANCELLED -> "%s of `%s` was cancelled".formatted(call.actionName(), call.agent());
      case NOT_STARTED -> lastOutput;
      case EXITED -> {
        if (programResult.exitCode() == 0) {
          yield "";
        }
        yield lastOutput.isEmpty() ? describeExitCode(call, programResult.exitCode()) : lastOutput;
      }
    };
  }

  /** Converts the end of a program to a result. */
  private static FenceAgentResult toResult(FenceAgentCall call, ProgramResult programResult) {
    int exitCode = programResult.endKind() == EndKind.EXITED ? programResult.exitCode() : -1;
    return new FenceAgentResult(
        programResult.endKind(),
        exitCode,
        findReason(call, programResult),
        programResult.output(),
        programResult.duration());
  }

  private static String describeExitCode(FenceAgentCall call, int exitCode) {
    return exitCode > SIGNAL_OFFSET
        ? "`%s` was terminated by signal %d".formatted(call.agent(), exitCode - SIGNAL_OFFSET)
        : "`%s` failed with exit code %d and without an error message"
            .formatted(call.agent(), exitCode);
  }

  /** Returns the last part of the error output in one line. The last messages explain most. */
  private static String lastErrorOutput(FenceAgentCall call, String errorOutput) {
    List<String> lines =
        Secrets.of(call.parameters())
            .maskText(errorOutput)
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty())
            .distinct()
            .toList();
    String text = String.join("; ", lines).replaceAll("\\p{Cntrl}", " ");
    return text.length() <= MAX_REASON_LENGTH
        ? text
        : "…" + text.substring(text.length() - MAX_REASON_LENGTH);
  }
}
