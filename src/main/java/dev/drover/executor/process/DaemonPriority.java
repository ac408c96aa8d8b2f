package dev.drover.executor.process;

import dev.drover.format.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps services and long computations from inheriting the priority for processor and disk that the
 * daemon's unit grants. Linux keeps both priorities for each thread.
 */
public final class DaemonPriority {
  private static final Path THIS_THREAD = Path.of("/proc/thread-self");

  /** The position of the nice value among the fields after the name; see proc(5). */
  private static final int NICE_FIELD = 16;

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The unit raises the priority for the disk even where it may not lower the nice value. */
  private static final boolean RUNS_IN_UNIT = System.getenv("DROVER_SYSTEMD_UNIT") != null;

  private DaemonPriority() {}

  /** Returns the beginning of a command that this thread starts with ordinary priorities. */
  public static List<String> resetCommand() {
    int nice = readNiceValue();
    List<String> command = new ArrayList<>();
    if (nice < 0 || RUNS_IN_UNIT) {
      command.addAll(commandOf("ionice", "-t", "-c", "0", "--"));
    }
    if (nice < 0) {
      command.addAll(commandOf("nice", "-n", Integer.toString(-nice), "--"));
    }
    return command;
  }

  /** Computes a value with ordinary priorities, on another thread if this one has higher ones. */
  public static <T> T computeWithout(Supplier<T> computation) {
    if (readNiceValue() >= 0) {
      return computation.get();
    }
    try {
      return CompletableFuture.supplyAsync(
              () -> {
                resetThisThread();
                return computation.get();
              },
              task -> DaemonThreads.start("ordinary priority", task))
          .join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private static void resetThisThread() {
    try {
      String id = String.valueOf(Files.readSymbolicLink(THIS_THREAD).getFileName());
      run(commandOf("ionice", "-t", "-c", "0", "-p", id));
      run(commandOf("renice", "0", "-p", id));
    } catch (IOException e) {
      // The computation matters more than its priority.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void run(List<String> command) throws IOException, InterruptedException {
    if (!command.isEmpty()) {
      TimeLimitedProgram.run(command, new byte[0], TIMEOUT);
    }
  }

  /** Returns nothing if the program is not installed. */
  private static List<String> commandOf(String program, String... arguments) {
    return Stream.of("/usr/bin/" + program, "/bin/" + program)
        .filter(path -> Files.isExecutable(Path.of(path)))
        .limit(1)
        .flatMap(path -> Stream.concat(Stream.of(path), Stream.of(arguments)))
        .toList();
  }

  /** Returns the nice value of this thread; 0 if it is unknown. */
  private static int readNiceValue() {
    try {
      String line = Files.readString(THIS_THREAD.resolve("stat"));
      return Integer.parseInt(line.substring(line.lastIndexOf(')') + 2).split(" ", -1)[NICE_FIELD]);
    } catch (IOException e) {
      return 0;
    }
  }
}
