package dev.drover.executor.process;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Port: runs programs, each in its own process group, with a limit on how many run at a time.
 *
 * <p>{@code start} returns at once and throws no exception. Each program gives exactly one {@link
 * ProgramResult}, on any thread, as soon as it has ended, even if a child still holds its output
 * open.
 */
@FunctionalInterface
public interface ProgramRunner {
  /** A program that runs or waits. */
  interface RunningProgram {
    /** Kills the whole process group. Has no effect if the program has exited. */
    void cancel();
  }

  /** Runs a program, or queues it if too many are running. */
  RunningProgram start(Program program, Consumer<ProgramResult> whenEnded);

  /** Starts a program that need not be cancelled, and returns its future result. */
  default CompletableFuture<ProgramResult> resultOf(Program program) {
    CompletableFuture<ProgramResult> result = new CompletableFuture<>();
    start(program, result::complete);
    return result;
  }

  /**
   * A command with its environment, input and timeout.
   *
   * @param command the absolute path and the arguments, without secrets
   * @param environment the variables of the program; it inherits only the {@link SiteVariables}
   * @param input the standard input
   * @param timeout after this time, all processes of the program are terminated
   * @param outputReader receives all standard output in parts, also what the result does not keep
   */
  record Program(
      List<String> command,
      Map<String, String> environment,
      String input,
      Duration timeout,
      @Nullable Consumer<ByteBuffer> outputReader) {
    /** The search path for the programs that agents call; the same as that of systemd's units. */
    public static final String PATH =
        "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    public Program(
        List<String> command, Map<String, String> environment, String input, Duration timeout) {
      this(command, environment, input, timeout, null);
    }

    /** Returns a program without input whose only variable is the search path. */
    public static Program of(List<String> command, Duration timeout) {
      return new Program(command, Map.of("PATH", PATH), "", timeout);
    }
  }

  /**
   * The exit code, output and duration of a program.
   *
   * @param endKind how the program ended
   * @param exitCode the exit code if the program {@link EndKind#EXITED}, or 128 plus the number of
   *     the signal that ended it; else −1
   * @param output the standard output, truncated to the supervisor's limit
   * @param errorOutput the standard error, truncated likewise
   */
  record ProgramResult(
      EndKind endKind, int exitCode, String output, String errorOutput, Duration duration) {
    /** How a program ended. */
    public enum EndKind {
      EXITED,
      TIMED_OUT,
      CANCELLED,
      /** The program is missing or not executable; the error output contains the reason. */
      NOT_STARTED
    }
  }
}
