package dev.drover.executor.process;

import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.executor.process.ProgramRunner.RunningProgram;
import dev.drover.format.Await;
import dev.drover.format.DaemonThreads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs programs on this machine, each in its own session and with its own thread.
 *
 * <p>If a program exceeds its timeout or is cancelled, all its processes are terminated, and killed
 * after a grace period. Then the result follows, with the exit code −1. A program that ends by
 * itself may leave processes behind, such as an agent that starts a daemon. Their output is
 * ignored.
 *
 * <p>If too many programs wait, or after {@link #close}, {@link #start} reports {@link
 * EndKind#NOT_STARTED} before it returns. If a waiting program is cancelled, {@link
 * ProgramRunner.RunningProgram#cancel} reports the result before it returns.
 *
 * <p>Needs {@code /bin/sh}, and {@code setsid} of util-linux on the path.
 */
public final class LocalProgramRunner implements ProgramRunner, AutoCloseable {
  /**
   * The limits for the number, output and termination time of programs.
   *
   * @param maxConcurrent how many programs run at a time; 1 or more
   * @param maxWaiting how many more programs may wait; 1 or more
   * @param maxOutputBytes how much of the standard output is kept, and how much of the standard
   *     error
   * @param gracePeriod the time between the signals {@code TERM} and {@code KILL}
   */
  public record ProcessLimits(
      int maxConcurrent, int maxWaiting, int maxOutputBytes, Duration gracePeriod) {
    /** The capacity of a pipe, so that writing the input never blocks. */
    static final int MAX_INPUT_BYTES = 64 * 1024;

    /** Replaces longer timeouts. */
    static final Duration MAX_TIMEOUT = Duration.ofDays(365);

    /** Returns the usual limits for a machine that runs so many programs at a time. */
    public static ProcessLimits defaults(int maxConcurrent) {
      return new ProcessLimits(maxConcurrent, 1000, 64 * 1024, Duration.ofSeconds(2));
    }
  }

  private final ProcessLimits limits;
  private final ProgramRegistry registry;
  private final boolean keepsPriority;
  private final ThreadPoolExecutor threads;
  private final Set<SupervisedProgram> programs = ConcurrentHashMap.newKeySet();

  /** Creates a supervisor without programs. */
  public LocalProgramRunner(ProcessLimits limits) {
    this(limits, ProgramRegistry.NONE);
  }

  /** Creates a supervisor that registers its programs while they run. */
  public LocalProgramRunner(ProcessLimits limits, ProgramRegistry registry) {
    this(limits, registry, false);
  }

  private LocalProgramRunner(
      ProcessLimits limits, ProgramRegistry registry, boolean keepsPriority) {
    this.keepsPriority = keepsPriority;
    this.registry = registry;
    this.limits = limits;
    this.threads =
        new ThreadPoolExecutor(
            limits.maxConcurrent(),
            limits.maxConcurrent(),
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(limits.maxWaiting()),
            DaemonThreads.named("program"));
    threads.allowCoreThreadTimeOut(true);
  }

  /** Creates a supervisor whose programs keep the {@link DaemonPriority}. They start no service. */
  public static LocalProgramRunner withPriority(ProcessLimits limits) {
    return new LocalProgramRunner(limits, ProgramRegistry.NONE, true);
  }

  @Override
  public RunningProgram start(Program program, Consumer<ProgramResult> whenEnded) {
    SupervisedProgram supervisedProgram = new SupervisedProgram(program, whenEnded);
    programs.add(supervisedProgram);
    try {
      threads.execute(supervisedProgram);
    } catch (RejectedExecutionException e) {
      supervisedProgram.completeWithoutRunning(
          EndKind.NOT_STARTED,
          threads.isShutdown()
              ? "programs cannot start after the shutdown"
              : limits.maxWaiting() + " programs are already queued");
    }
    return () -> cancel(supervisedProgram);
  }

  private void cancel(SupervisedProgram supervisedProgram) {
    supervisedProgram.cancel();
    if (threads.remove(supervisedProgram)) {
      supervisedProgram.completeWithoutRunning(EndKind.CANCELLED, "");
    }
  }

  /** Cancels all programs, and rejects new ones. */
  public void cancelAll() {
    threads.shutdown();
    programs.forEach(this::cancel);
  }

  /**
   * Cancels all programs and waits until they have ended. The wait is limited, because a process
   * that hangs in the kernel cannot be killed.
   */
  @Override
  public void close() {
    cancelAll();
    if (!Await.termination(threads, limits.gracePeriod().multipliedBy(3).plusSeconds(1))) {
      threads.shutdownNow();
    }
  }

  /** A program that waits or runs, and returns its result exactly once. */
  private final class SupervisedProgram implements Runnable {
    private final Program program;
    private final Consumer<ProgramResult> whenEnded;

    private final AtomicBoolean hasResult = new AtomicBoolean();
    private volatile boolean cancelled;

    SupervisedProgram(Program program, Consumer<ProgramResult> whenEnded) {
      this.program = program;
      this.whenEnded = whenEnded;
    }

    /** Runs the program. The supervisor calls this when the program's turn has come. */
    @Override
    public void run() {
      if (cancelled) {
        completeWithoutRunning(EndKind.CANCELLED, "");
        return;
      }
      ProgramRegistry.Registration registration = registry.register(program);
      ProgramResult result = launchAndWait(registration);
      registration.ended();
      complete(result);
    }

    private ProgramResult launchAndWait(ProgramRegistry.Registration registration) {
      Process process;
      try {
        String problem = findProblem();
        if (problem != null) {
          return withoutRunning(EndKind.NOT_STARTED, problem);
        }
        process = ProcessGroup.launch(program, keepsPriority);
      } catch (IOException | IllegalArgumentException e) {
        return withoutRunning(EndKind.NOT_STARTED, String.valueOf(e.getMessage()));
      }
      registration.started(process.pid());
      return new ProcessWaiter(process, program, limits, () -> cancelled).awaitResult();
    }

    /** Terminates the program, or prevents its start. */
    void cancel() {
      cancelled = true;
    }

    /** Reports the result of a program that did not run. */
    void completeWithoutRunning(EndKind endKind, String reason) {
      complete(withoutRunning(endKind, reason));
    }

    private static ProgramResult withoutRunning(EndKind endKind, String reason) {
      return new ProgramResult(endKind, -1, "", reason, Duration.ZERO);
    }

    private void complete(ProgramResult programResult) {
      if (hasResult.compareAndSet(false, true)) {
        programs.remove(this);
        whenEnded.accept(programResult);
      }
    }

    /** Returns why the program cannot run, or null if it can. */
    private @Nullable String findProblem() {
      if (program.command().isEmpty() || !program.command().get(0).startsWith("/")) {
        return "expected the absolute path of a program, found " + program.command();
      }
      Path path = Path.of(program.command().get(0));
      if (!Files.isRegularFile(path)) {
        return "the program `" + path + "` does not exist";
      }
      if (!Files.isExecutable(path)) {
        return "`" + path + "` is not executable";
      }
      if (program.input().getBytes(StandardCharsets.UTF_8).length > ProcessLimits.MAX_INPUT_BYTES) {
        return "the input of `%s` is longer than %s bytes"
            .formatted(path, ProcessLimits.MAX_INPUT_BYTES);
      }
      return null;
    }
  }
}
