package dev.drover.executor.process;

import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Waits until one program ends, and terminates it after a timeout or a cancellation. */
final class ProcessWaiter {
  /** The longest time between two checks for output and cancellation. */
  private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final Process process;
  private final ProcessLimits limits;
  private final BooleanSupplier isCancelled;
  private final CapturedOutput output;
  private final CapturedOutput errors;
  private final long startNanos = System.nanoTime();

  private EndKind endKind = EndKind.EXITED;
  private boolean isKilled;

  /** When the next step is due: the termination, the kill, and then the end of the wait. */
  private long nextDeadline;

  ProcessWaiter(
      Process process, Program program, ProcessLimits limits, BooleanSupplier isCancelled) {
    this.process = process;
    this.limits = limits;
    this.isCancelled = isCancelled;
    this.output =
        new CapturedOutput(
            process.getInputStream(), limits.maxOutputBytes(), program.outputReader());
    this.errors = new CapturedOutput(process.getErrorStream(), limits.maxOutputBytes(), null);
    Duration timeout = Collections.min(List.of(program.timeout(), ProcessLimits.MAX_TIMEOUT));
    this.nextDeadline = startNanos + timeout.toNanos();
    // This does not block, because the pipe is empty and can hold it all.
    TimeLimitedProgram.writeInput(process, program.input().getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Waits for the result, and terminates the program if necessary. Gives up a process that cannot
   * be killed.
   */
  ProgramResult awaitResult() {
    try {
      waitForExit();
    } catch (InterruptedException e) {
      process.destroyForcibly();
      endKind = EndKind.CANCELLED;
      Thread.currentThread().interrupt();
    }
    output.finish();
    errors.finish();
    Duration duration = Duration.ofNanos(System.nanoTime() - startNanos);
    int exitCode = endKind == EndKind.EXITED ? process.exitValue() : -1;
    if (ProcessGroup.hasFailedToStart(exitCode, errors.text())) {
      return new ProgramResult(EndKind.NOT_STARTED, -1, "", errors.text().strip(), duration);
    }
    String errorOutput = SiteVariables.OF_THIS_PROCESS.mask(errors.text());
    return new ProgramResult(endKind, exitCode, output.text(), errorOutput, duration);
  }

  private void waitForExit() throws InterruptedException {
    long pause = MIN_PAUSE_NANOS;
    boolean hasGivenUp = false;
    while (!hasGivenUp && !process.waitFor(pause, TimeUnit.NANOSECONDS)) {
      boolean printed = output.drain() | errors.readAvailable();
      hasGivenUp = terminateIfDue();
      long nextPause = printed ? MIN_PAUSE_NANOS : Math.min(MAX_PAUSE_NANOS, pause * 2);
      pause = Math.max(1, Math.min(nextPause, nextDeadline - System.nanoTime()));
    }
    if (endKind != EndKind.EXITED && !isKilled) {
      // The program has exited after its termination, but its children may not have. They must not
      // act after the result.
      ProcessGroup.sendSignal(process, "KILL");
    }
  }

  /** Terminates or kills the program if this is due. Returns true if it could not be killed. */
  private boolean terminateIfDue() throws InterruptedException {
    boolean isDue = System.nanoTime() - nextDeadline >= 0;
    if (endKind == EndKind.EXITED && (isDue || isCancelled.getAsBoolean())) {
      endKind = isDue ? EndKind.TIMED_OUT : EndKind.CANCELLED;
      ProcessGroup.sendSignal(process, "TERM");
    } else if (isDue && !isKilled) {
      isKilled = true;
      ProcessGroup.sendSignal(process, "KILL");
    } else {
      return isDue;
    }
    nextDeadline = System.nanoTime() + limits.gracePeriod().toNanos();
    return false;
  }

  /** Captures the beginning of a program's output, and never waits for it. */
  private static final class CapturedOutput {
    private static final int BUFFER_BYTES = 16 * 1024;

    /** Enough reads to empty the largest pipe. */
    private static final int MAX_READS = 128;

    private final InputStream stream;
    private final int maxBytes;
    private final @Nullable Consumer<ByteBuffer> reader;
    private final ByteArrayOutputStream captured = new ByteArrayOutputStream();
    private final byte[] buffer = new byte[BUFFER_BYTES];

    CapturedOutput(InputStream stream, int maxBytes, @Nullable Consumer<ByteBuffer> reader) {
      this.reader = reader;
      this.stream = stream;
      this.maxBytes = maxBytes;
    }

    /** Empties the pipe, unless it is refilled as quickly. Returns false if it was empty. */
    boolean drain() {
      int reads = 0;
      while (reads < MAX_READS && readAvailable()) {
        reads++;
      }
      return reads > 0;
    }

    /** Reads what is available now. Returns false if there was nothing. */
    boolean readAvailable() {
      // When the program ends, the JDK empties and replaces the pipe under this monitor. Without
      // the monitor, the bytes could vanish between the two calls, and the read would wait for a
      // grandchild.
      synchronized (stream) {
        try {
          int available = stream.available();
          if (available <= 0) {
            return false;
          }
          int count = stream.read(buffer, 0, Math.min(available, BUFFER_BYTES));
          captured.write(buffer, 0, Math.max(0, Math.min(count, maxBytes - captured.size())));
          if (reader != null && count > 0) {
            reader.accept(ByteBuffer.wrap(buffer, 0, count));
          }
          return count > 0;
        } catch (IOException closed) {
          return false;
        }
      }
    }

    /**
     * Reads the remaining output up to the limit and closes the pipe. A grandchild may print for
     * ever.
     */
    void finish() {
      drain();
      try {
        stream.close();
      } catch (IOException closed) {
        // Everything that is needed was read.
      }
    }

    String text() {
      return captured.toString(StandardCharsets.UTF_8);
    }
  }
}
