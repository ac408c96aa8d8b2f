package dev.drover.executor.process;

import dev.drover.format.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Runs a program with a large input, waits until it ends, and kills it after a timeout. */
public final class TimeLimitedProgram {
  private static final int MAX_OUTPUT_CHARACTERS = 64 * 1024;
  private static final int MAX_CHARACTER_BYTES = 3;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private TimeLimitedProgram() {}

  /**
   * The result of a program.
   *
   * @param hasExited whether the program ended before it was killed
   * @param exitCode −1 if it did not
   * @param output the standard output and standard error, truncated to a limit
   */
  public record Result(boolean hasExited, int exitCode, String output) {}

  /**
   * Runs a program and waits for its result.
   *
   * @param command the path and the arguments, without secrets
   * @throws IOException if the program cannot start, or its output cannot be stored
   */
  public static Result run(List<String> command, byte[] input, Duration timeout)
      throws IOException, InterruptedException {
    return run(command, input, timeout, MAX_OUTPUT_CHARACTERS, process -> false);
  }

  /**
   * Runs a program with further limits.
   *
   * @param mustEnd is asked several times a second, on this thread, whether to kill the program
   */
  public static Result run(
      List<String> command,
      byte[] input,
      Duration timeout,
      int maxCharacters,
      Predicate<ProcessHandle> mustEnd)
      throws IOException, InterruptedException {
    Path outputFile = Files.createTempFile("drover-run", ".txt");
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(outputFile.toFile())
              .start();
      try {
        // On another thread, because writing blocks if the program does not read.
        DaemonThreads.start("program-input", () -> writeInput(process, input));
        boolean hasExited = awaitExit(process, timeout, mustEnd);
        String output = readBeginning(outputFile, maxCharacters).strip();
        return new Result(
            hasExited,
            hasExited ? process.exitValue() : -1,
            output.substring(0, Math.min(output.length(), maxCharacters)));
      } finally {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
      }
    } finally {
      Files.deleteIfExists(outputFile);
    }
  }

  private static boolean awaitExit(
      Process process, Duration timeout, Predicate<ProcessHandle> mustEnd)
      throws InterruptedException {
    long end = System.nanoTime() + timeout.toNanos();
    for (long left = timeout.toNanos(); left > 0; left = end - System.nanoTime()) {
      if (process.waitFor(Math.min(left, POLL_INTERVAL.toNanos()), TimeUnit.NANOSECONDS)) {
        return true;
      }
      if (mustEnd.test(process.toHandle())) {
        return false;
      }
    }
    return false;
  }

  /** Reads at least a number of characters, and replaces bytes that are not UTF-8. */
  private static String readBeginning(Path file, int characters) throws IOException {
    try (InputStream output = Files.newInputStream(file)) {
      return new String(
          output.readNBytes(MAX_CHARACTER_BYTES * characters), StandardCharsets.UTF_8);
    }
  }

  static void writeInput(Process process, byte[] input) {
    try (OutputStream stdin = process.getOutputStream()) {
      stdin.write(input);
    } catch (IOException endedEarly) {
      // The exit code shows why the program ended early.
    }
  }
}
