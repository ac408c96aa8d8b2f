package dev.drover.daemon.rules;

import dev.drover.executor.process.DaemonPriority;
import dev.drover.executor.process.TimeLimitedProgram;
import dev.drover.protocol.TrialTime;
import dev.drover.rules.Cancellation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;

/** Runs the process of one {@link RulesTrial} within its limits, and explains how it has ended. */
final class TrialRunner {
  static final int ACCEPTED = 0;

  /** The exit code if the new rules work, but stop a service or fence a node. */
  static final int HARMFUL = 3;

  /** Not 1, with which Java exits if it cannot start. */
  static final int INVALID = 65;

  static final int OUT_OF_MEMORY = 75;

  /** The exit code after SIGKILL, with which the kernel frees memory. */
  private static final int KILLED = 137;

  /** Many times what a whole copy of the built-in rules needs. A busy machine does not count. */
  private static final Duration MAX_PROCESSOR_TIME = Duration.ofSeconds(100);

  /** The maximum length of an output that is shown to people. */
  private static final int MAX_TEXT_LENGTH = 64 << 10;

  private static final int MAX_OUTPUT_LENGTH =
      IsolatedChecks.MAX_STATES * IsolatedChecks.MAX_RESULT_SIZE + MAX_TEXT_LENGTH;

  private static final String JOIN_HINT =
      "hint: check for a rule that joins facts with no field in common";

  private final List<String> command;
  private final Duration maxProcessorTime;
  private final Duration maxElapsedTime;
  private Duration usedProcessorTime = Duration.ZERO;

  /**
   * Creates a runner with the usual limits.
   *
   * @param command starts the process, which calls {@link RulesTrial#runAsProcess}
   */
  TrialRunner(List<String> command) {
    this(command, MAX_PROCESSOR_TIME, TrialTime.MAX_ELAPSED);
  }

  TrialRunner(List<String> command, Duration maxProcessorTime, Duration maxElapsedTime) {
    this.command = command;
    this.maxProcessorTime = maxProcessorTime;
    this.maxElapsedTime = maxElapsedTime;
  }

  /**
   * Runs the process, and returns a result that is {@link #ACCEPTED} or {@link #HARMFUL}.
   *
   * @throws IllegalArgumentException if the rules fail
   * @throws TrialAbortedException if the process lacks time or memory
   * @throws CancellationException if this thread's {@link Cancellation} has ended the process
   */
  TimeLimitedProgram.Result run(List<String> arguments, byte[] input) {
    TimeLimitedProgram.Result result = awaitEnd(arguments, input);
    if (Cancellation.isRequested()) {
      throw new CancellationException();
    }
    if (!result.hasExited()) {
      throw new TrialAbortedException(describeLackOfTime());
    }
    return switch (result.exitCode()) {
      case ACCEPTED, HARMFUL -> result;
      case INVALID -> throw new IllegalArgumentException(textOf(result));
      default -> throw new TrialAbortedException(describeExit(result));
    };
  }

  /** Returns as much of the output as is shown to people. */
  static String textOf(TimeLimitedProgram.Result result) {
    return result.output().substring(0, Math.min(result.output().length(), MAX_TEXT_LENGTH));
  }

  private TimeLimitedProgram.Result awaitEnd(List<String> arguments, byte[] input) {
    List<String> commandLine = new ArrayList<>(DaemonPriority.resetCommand());
    commandLine.addAll(command);
    commandLine.addAll(arguments);
    try {
      return TimeLimitedProgram.run(
          commandLine, input, maxElapsedTime, MAX_OUTPUT_LENGTH, this::mustEnd);
    } catch (IOException e) {
      throw new TrialAbortedException(
          "the process that tries the rules cannot run: %s%nhint: check that this machine has free memory, and space for temporary files"
              .formatted(e.getMessage()),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TrialAbortedException("the trial of the rules was interrupted", e);
    }
  }

  private boolean mustEnd(ProcessHandle process) {
    usedProcessorTime = process.info().totalCpuDuration().orElse(usedProcessorTime);
    return hasUsedItsProcessorTime() || Cancellation.isRequested();
  }

  private boolean hasUsedItsProcessorTime() {
    return usedProcessorTime.compareTo(maxProcessorTime) >= 0;
  }

  private String describeLackOfTime() {
    return hasUsedItsProcessorTime()
        ? "the trial of the rules has used up its %d s of processor time%n%s"
            .formatted(maxProcessorTime.toSeconds(), JOIN_HINT)
        : "the trial of the rules did not end within %d s, in which it got only %d s of processor time%nhint: retry when this machine is less busy"
            .formatted(maxElapsedTime.toSeconds(), usedProcessorTime.toSeconds());
  }

  private static String describeExit(TimeLimitedProgram.Result result) {
    return switch (result.exitCode()) {
      case OUT_OF_MEMORY ->
          "the trial of the rules has used up the %d MB of memory that it may take: %s%n%s"
              .formatted(RulesTrial.MAX_HEAP_MB, textOf(result), JOIN_HINT);
      case KILLED ->
          "the process that tries the rules was killed, probably for lack of memory%nhint: a trial needs about 250 MB beside the daemon; free some memory on this machine, and retry"
              .formatted();
      default ->
          "the process that tries the rules exited with %d%s%nhint: check that this machine has about 250 MB of free memory, and retry"
              .formatted(result.exitCode(), result.output().isEmpty() ? "" : ": " + textOf(result));
    };
  }
}
