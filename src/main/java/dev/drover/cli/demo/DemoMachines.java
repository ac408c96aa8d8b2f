package dev.drover.cli.demo;

import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Starts, freezes and kills the demo's nodes as if they were machines. A node consists of a daemon
 * and all processes that it started.
 */
final class DemoMachines {
  private static final Duration UNLIMITED = Duration.ofDays(365);
  private static final Duration POWER_TIMEOUT = Duration.ofSeconds(30);

  private static final long RETRY_INTERVAL_MS = 200;

  private final DemoFolder folder;
  private final List<String> daemonCommand;
  private final ProgramRunner programRunner;
  private final Consumer<String> nodeEndListener;
  private final Map<String, CompletableFuture<Void>> runningNodes = new HashMap<>();

  /**
   * Creates machines that are off.
   *
   * @param daemonCommand the command that runs a node, without its site file
   * @param nodeEndListener receives the name of each node whose daemon exited, on any thread
   */
  DemoMachines(
      DemoFolder folder,
      List<String> daemonCommand,
      ProgramRunner programRunner,
      Consumer<String> nodeEndListener) {
    this.folder = folder;
    this.daemonCommand = List.copyOf(daemonCommand);
    this.programRunner = programRunner;
    this.nodeEndListener = nodeEndListener;
  }

  /**
   * Starts a node.
   *
   * @throws IOException if the node runs already
   */
  void start(String node) throws IOException {
    CompletableFuture<Void> nodeEnded = new CompletableFuture<>();
    synchronized (runningNodes) {
      if (runningNodes.putIfAbsent(node, nodeEnded) != null) {
        throw new IOException("`" + node + "` is already running");
      }
    }
    List<String> command =
        new ArrayList<>(List.of(programPath("boot"), folder.nodeFolder(node).toString()));
    command.addAll(daemonCommand);
    command.addAll(List.of("--site", folder.siteFile(node).toString()));
    Map<String, String> environment = new HashMap<>(System.getenv());
    environment.put("DROVER_DEMO_NODE", folder.nodeFolder(node).toString());
    programRunner.start(
        new Program(command, environment, "", UNLIMITED), end -> markOff(node, nodeEnded));
  }

  private void markOff(String node, CompletableFuture<Void> nodeEnded) {
    synchronized (runningNodes) {
      runningNodes.remove(node);
    }
    nodeEnded.complete(null);
    nodeEndListener.accept(node);
  }

  boolean isOn(String node) {
    synchronized (runningNodes) {
      return runningNodes.containsKey(node);
    }
  }

  /**
   * Kills all processes of a node, and waits until they have exited.
   *
   * @throws IOException if a process does not exit
   */
  void powerOff(String node) throws IOException {
    CompletableFuture<Void> nodeEnded;
    synchronized (runningNodes) {
      nodeEnded = runningNodes.getOrDefault(node, CompletableFuture.completedFuture(null));
    }
    long end = System.nanoTime() + POWER_TIMEOUT.toNanos();
    do {
      // repeat it: a node that has just been started may not have a process yet
      runPowerCommand("off", node);
      if (isDone(nodeEnded)) {
        return;
      }
    } while (System.nanoTime() < end);
    throw new IOException("`" + node + "` still has running processes");
  }

  private static boolean isDone(CompletableFuture<Void> nodeEnded) throws IOException {
    try {
      nodeEnded.get(RETRY_INTERVAL_MS, TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException | ExecutionException stillRunning) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /**
   * Stops all processes of a node with SIGSTOP. Only {@link #powerOff} kills them.
   *
   * @throws IOException if the node has no processes
   */
  void freeze(String node) throws IOException {
    runPowerCommand("freeze", node);
  }

  private void runPowerCommand(String action, String node) throws IOException {
    ProgramResult end =
        programRunner.resultOf(createProgram(POWER_TIMEOUT, "power", action, node)).join();
    if (end.endKind() != ProgramResult.EndKind.EXITED || end.exitCode() != 0) {
      throw new IOException("%s %s: %s".formatted(action, node, end.errorOutput().strip()));
    }
  }

  /** Starts a program that stops all nodes if this process is killed. */
  void stopAllOnExit(boolean keep) {
    String self = Long.toString(ProcessHandle.current().pid());
    programRunner.start(createProgram(UNLIMITED, "guard", self, keep ? "keep" : ""), end -> {});
  }

  private Program createProgram(Duration timeout, String name, String... arguments) {
    List<String> command = new ArrayList<>(List.of(programPath(name)));
    command.addAll(List.of(arguments));
    return Program.of(command, timeout);
  }

  private String programPath(String program) {
    return folder.programFile(program).toString();
  }

  /**
   * Finds and kills the processes of the demo's dummy services. Their agents write the process ids
   * to files.
   */
  static final class DummyServiceKiller {
    private final DemoFolder folder;
    private final List<String> nodes;

    DummyServiceKiller(DemoFolder folder, List<String> nodes) {
      this.folder = folder;
      this.nodes = nodes;
    }

    /**
     * Kills the process of a service without the cluster's knowledge.
     *
     * @return a message that names the killed process
     * @throws IOException if the service runs on no node
     */
    String killService(String service) throws IOException {
      for (String node : nodes) {
        Path file = folder.nodeFolder(node).resolve("run").resolve(service + ".pid");
        if (Files.exists(file)) {
          Optional<ProcessHandle> process = findProcess(Files.readString(file).strip());
          if (process.isPresent() && process.get().destroyForcibly()) {
            return "killed process %d of %s on %s".formatted(process.get().pid(), service, node);
          }
        }
      }
      throw new IOException(
          "found no process of `%s`, expected a running service%nhint: run `status` to list the services"
              .formatted(service));
    }

    /** Finds a process by its id, unless the id now belongs to a process of another program. */
    private static Optional<ProcessHandle> findProcess(String id) {
      return id.matches("\\d{1,10}")
          ? ProcessHandle.of(Long.parseLong(id))
              .filter(each -> each.info().command().orElse("").endsWith("sleep"))
          : Optional.empty();
    }
  }
}
