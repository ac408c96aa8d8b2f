package dev.drover.executor.local;

import dev.drover.executor.ProcFsProcessTable;
import dev.drover.executor.ProcessWatch.ProcessId;
import dev.drover.executor.ResourceProcessTag;
import dev.drover.executor.process.ProcessGroup;
import dev.drover.executor.process.ProgramRegistry;
import dev.drover.executor.process.ProgramRegistry.Registration;
import dev.drover.executor.process.ProgramRunner.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps a file for each agent that is changing a resource, so that the next daemon can end it. The
 * lines of a file are the boot id, the resource's tag, and the process with its start time.
 *
 * <p>The files are not synced, because the agents end with the machine.
 */
public final class RunningAgentFiles implements ProgramRegistry {
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final Pattern PROCESS = Pattern.compile("(\\d{1,10}) (\\d{1,18})");

  private final Path folder;
  private final String bootId;
  private final Consumer<String> logger;
  private final ProcFsProcessTable processes =
      new ProcFsProcessTable(ProcFsProcessTable.PROC_FOLDER, ProcessHandle.current().pid());
  private final AtomicLong lastNumber = new AtomicLong();

  /**
   * Creates an instance for a directory that only one daemon uses.
   *
   * @param bootId another id after each boot of the machine
   * @param logger receives warnings
   */
  public RunningAgentFiles(Path folder, String bootId, Consumer<String> logger) {
    this.folder = folder;
    this.bootId = bootId;
    this.logger = logger;
  }

  @Override
  public Registration register(Program program) {
    Path file = folder.resolve(Long.toString(lastNumber.incrementAndGet()));
    String tag = program.environment().getOrDefault(ResourceProcessTag.VARIABLE, "");
    append(file, bootId + "\n" + tag + "\n");
    return new Registration() {
      @Override
      public void started(long pid) {
        ProcessId process = processes.identify(pid);
        append(file, pid + " " + (process == null ? 0 : process.started()) + "\n");
      }

      @Override
      public void ended() {
        delete(file);
      }
    };
  }

  private void append(Path file, String lines) {
    try {
      if (!Files.isDirectory(folder)) {
        Files.createDirectories(folder);
      }
      Files.writeString(file, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      logger.accept(
          "%s cannot be written (%s): if Drover is killed now, the agent continues"
              .formatted(file, e.getMessage()));
    }
  }

  private void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      logger.accept(file + " cannot be deleted: " + e.getMessage());
    }
  }

  /**
   * Terminates the agents of an earlier daemon as after a timeout, and waits until they have ended.
   */
  public void endAll() {
    if (!Files.isDirectory(folder)) {
      return;
    }
    try (Stream<Path> listed = Files.list(folder)) {
      List<Path> files = listed.toList();
      List<ProcessId> agents = files.stream().flatMap(file -> findAgents(file).stream()).toList();
      for (String signal : List.of("TERM", "KILL")) {
        for (ProcessId agent : agents) {
          ProcessGroup.signalGroup(agent.pid(), signal);
        }
        awaitEnd(agents);
      }
      files.forEach(this::delete);
    } catch (IOException e) {
      logger.accept(folder + " cannot be read: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private List<ProcessId> findAgents(Path file) {
    List<String> lines;
    try {
      lines = Files.readAllLines(file);
    } catch (IOException e) {
      logger.accept(file + " cannot be read: " + e.getMessage());
      return List.of();
    }
    if (lines.size() < 2 || !lines.get(0).equals(bootId)) {
      return List.of();
    }
    Matcher process = PROCESS.matcher(lines.size() > 2 ? lines.get(2) : "");
    // Without a process, the daemon was killed at the moment when it started the agent.
    ResourceProcessTag tag = new ResourceProcessTag(lines.get(1), null);
    List<ProcessId> candidates =
        process.matches()
            ? List.of(
                new ProcessId(Long.parseLong(process.group(1)), Long.parseLong(process.group(2))))
            : processes.find(Set.of(tag)).getOrDefault(tag, List.of());
    List<ProcessId> running = candidates.stream().filter(processes::isRunning).toList();
    running.forEach(agent ->
        logger.accept(
            "an agent of the previous daemon is still running, and is terminated: %s (process %d)"
                .formatted(tag.value(), agent.pid())));
    return running;
  }

  private void awaitEnd(List<ProcessId> agents) throws InterruptedException {
    long end = System.nanoTime() + GRACE_PERIOD.toNanos();
    while (agents.stream().anyMatch(processes::isRunning) && System.nanoTime() - end < 0) {
      Thread.sleep(POLL_INTERVAL.toMillis());
    }
  }
}
