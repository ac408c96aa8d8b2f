package dev.drover.executor;

import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.model.config.Secrets;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The result of an agent call, with the agent's output and run time.
 *
 * @param operationResult the status, the exit code and the reason of a failure
 * @param output the standard output of the agent, truncated to the supervisor's limit; metadata
 *     arrive here
 * @param errorOutput the beginning of the agent's standard error, with passwords masked; empty if
 *     there was none
 * @param duration how long the agent ran, without the time in a queue
 * @param nonReloadableParameters the parameters that take effect only after a restart; null if the
 *     agent cannot reload, or if this does not matter
 * @param startRecord how the resource was started, if a probe found it running with other
 *     parameters than requested; else null
 * @param wasRestarted whether a monitor has found that someone restarted the service since its last
 *     run
 */
public record AgentResult(
    OperationResult operationResult,
    String output,
    String errorOutput,
    Duration duration,
    @Nullable NonReloadableParameters nonReloadableParameters,
    @Nullable StartRecord startRecord,
    boolean wasRestarted) {
  /** Precedes the reason of a failure on standard error. */
  static final String REASON_PREFIX = "ocf-exit-reason:";

  /** Matches an error that an agent wrote with {@code ocf_log}, after an optional date. */
  private static final Pattern LOGGED_ERROR =
      Pattern.compile("(?m)^.{0,40}\\b(?:ERROR|CRIT): (.+)$");

  private static final int SIGNAL_OFFSET = 128;
  private static final int MAX_SIGNAL = 31;
  private static final int MAX_REASON_LENGTH = 1000;

  /** Creates a result that reports no restart. */
  public AgentResult(
      OperationResult operationResult,
      String output,
      String errorOutput,
      Duration duration,
      @Nullable NonReloadableParameters nonReloadableParameters,
      @Nullable StartRecord startRecord) {
    this(
        operationResult,
        output,
        errorOutput,
        duration,
        nonReloadableParameters,
        startRecord,
        false);
  }

  /** Creates a result without information about reloads. */
  public AgentResult(OperationResult operationResult, String output, Duration duration) {
    this(operationResult, output, "", duration, null, null);
  }

  /** Returns this output with the result of a further step, which took some more time. */
  AgentResult followedBy(OperationResult result, Duration time) {
    return new AgentResult(result, output, errorOutput, duration.plus(time), null, null);
  }

  /** Returns this output and duration with another result. */
  public AgentResult withResult(OperationResult result) {
    return new AgentResult(
        result, output, errorOutput, duration, nonReloadableParameters, startRecord);
  }

  /** Returns this result without some secrets in its reason and error output. */
  AgentResult masking(Secrets secrets) {
    return withOutput(output, secrets.maskKnown(errorOutput))
        .withResult(
            new OperationResult(
                operationResult.status(),
                operationResult.exitCode(),
                secrets.maskKnown(operationResult.reason())));
  }

  /** Returns this result of a monitor, which may have found that the service was restarted. */
  public AgentResult withRestart(boolean isFound) {
    return new AgentResult(
        operationResult,
        output,
        errorOutput,
        duration,
        nonReloadableParameters,
        startRecord,
        isFound);
  }

  /** Returns this result with other output. */
  public AgentResult withOutput(String newOutput, String newErrorOutput) {
    return new AgentResult(
        operationResult, newOutput, newErrorOutput, duration, nonReloadableParameters, startRecord);
  }

  /** Returns this result with the parameters that take effect only after a restart. */
  AgentResult withNonReloadable(NonReloadableParameters parameters) {
    return new AgentResult(operationResult, output, errorOutput, duration, parameters, startRecord);
  }

  /** Returns this result for a resource that still runs as it was started before. */
  public AgentResult withStartRecord(StartRecord previousStart) {
    return new AgentResult(
        operationResult, output, errorOutput, duration, nonReloadableParameters, previousStart);
  }

  /** Converts the end of an agent that uses OCF exit codes. */
  public static AgentResult fromProgramResult(AgentCall call, ProgramResult programResult) {
    String errorOutput = Secrets.of(call.parameters()).maskText(programResult.errorOutput());
    String errors = programResult.endKind() == ProgramResult.EndKind.NOT_STARTED ? "" : errorOutput;
    OperationResult result = fromEndKind(call, programResult, errorOutput);
    return new AgentResult(
        result, programResult.output(), errors, programResult.duration(), null, null);
  }

  private static OperationResult fromEndKind(
      AgentCall call, ProgramResult programResult, String maskedErrors) {
    return switch (programResult.endKind()) {
      case EXITED -> fromExitCode(call, programResult.exitCode(), maskedErrors);
      case TIMED_OUT ->
          withoutExitCode(
              OperationResult.TIMEOUT,
              "%s did not complete within %d ms".formatted(call.task(), call.timeout().toMillis()));
      case CANCELLED -> withoutExitCode(OperationResult.CANCELLED, call.task() + " was cancelled");
      case NOT_STARTED -> withoutExitCode(OperationResult.ERROR, maskedErrors);
    };
  }

  /** Creates the result for an agent that is missing on this machine. */
  public static AgentResult notInstalled(String reason) {
    return createWithoutRunning(OperationResult.NOT_INSTALLED, OcfExitCode.NOT_INSTALLED, reason);
  }

  /** Creates the result for an agent whose file is not executable. */
  static AgentResult notPermitted(String reason) {
    return createWithoutRunning(OperationResult.ERROR, OcfExitCode.NO_PERMISSION, reason);
  }

  /** Creates the result for a task that no agent of this standard supports. */
  public static AgentResult notSupported(String reason) {
    return createWithoutRunning(OperationResult.NOT_SUPPORTED, OcfExitCode.NOT_SUPPORTED, reason);
  }

  /** Creates the result for parameters that are invalid on every machine. */
  public static AgentResult notConfigured(String reason) {
    return createWithoutRunning(OperationResult.ERROR, OcfExitCode.NOT_CONFIGURED, reason);
  }

  /** Creates the result of an operation that ended with an exit code. */
  public static AgentResult completed(int exitCode, String reason, Duration duration) {
    return new AgentResult(
        new OperationResult(OperationResult.DONE, exitCode, truncate(reason)), "", duration);
  }

  /** Creates the result of an operation that could not be carried out. */
  public static AgentResult error(String reason, Duration duration) {
    return new AgentResult(withoutExitCode(OperationResult.ERROR, reason), "", duration);
  }

  /**
   * Creates the result of a call that lacks a secret file. Rules can tell such a probe from one
   * that has run.
   */
  public static AgentResult missingSecret(AgentCall call, String reason) {
    boolean isProbe = call.task() == Task.MONITOR && call.interval().isZero();
    int status = isProbe ? OperationResult.NO_SECRETS : OperationResult.ERROR;
    return new AgentResult(withoutExitCode(status, reason), "", Duration.ZERO);
  }

  /** Creates the result of an operation that exceeded its timeout. */
  public static AgentResult timedOut(String reason, Duration duration) {
    return new AgentResult(withoutExitCode(OperationResult.TIMEOUT, reason), "", duration);
  }

  /** Creates the result of an operation that was cancelled. */
  public static AgentResult cancelled(AgentCall call, Duration duration) {
    String reason = call.task() + " was cancelled";
    return new AgentResult(withoutExitCode(OperationResult.CANCELLED, reason), "", duration);
  }

  /** Checks whether a monitor found the resource running, in any role. */
  public static boolean isRunning(OperationResult monitorResult) {
    return monitorResult.status() == OperationResult.DONE
        && OcfExitCode.isRunning(monitorResult.exitCode());
  }

  /** Checks whether a signal ended the program, or the last command of a shell script. */
  static boolean isSignal(int code) {
    return code > SIGNAL_OFFSET && code <= SIGNAL_OFFSET + MAX_SIGNAL;
  }

  private static AgentResult createWithoutRunning(int status, int exitCode, String reason) {
    return new AgentResult(new OperationResult(status, exitCode, reason), "", Duration.ZERO);
  }

  private static OperationResult fromExitCode(AgentCall call, int exitCode, String errors) {
    if (isSignal(exitCode)) {
      int signal = exitCode - SIGNAL_OFFSET;
      return withoutExitCode(
          OperationResult.ERROR, call.task() + " was interrupted by signal " + signal);
    }
    return new OperationResult(OperationResult.DONE, exitCode, findReason(exitCode, errors));
  }

  private static OperationResult withoutExitCode(int status, String reason) {
    return new OperationResult(status, OcfExitCode.GENERIC_ERROR, truncate(reason));
  }

  /**
   * Returns the last reason, because agents write the cause first and then its consequence. Many
   * agents give none when they fail, and only log an error.
   */
  private static String findReason(int exitCode, String errors) {
    int start = errors.lastIndexOf(REASON_PREFIX);
    if (start >= 0) {
      return truncate(
          errors.substring(start + REASON_PREFIX.length()).lines().findFirst().orElse(""));
    }
    boolean isFailure = exitCode != OcfExitCode.OK && exitCode != OcfExitCode.PROMOTED;
    return isFailure
        ? LOGGED_ERROR
            .matcher(errors)
            .results()
            .reduce((earlier, later) -> later)
            .map(error -> truncate(error.group(1)))
            .orElse("")
        : "";
  }

  private static String truncate(String reason) {
    String stripped = reason.strip();
    return stripped.length() <= MAX_REASON_LENGTH
        ? stripped
        : stripped.substring(0, MAX_REASON_LENGTH);
  }
}
