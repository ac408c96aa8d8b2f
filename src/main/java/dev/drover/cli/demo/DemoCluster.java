package dev.drover.cli.demo;

import dev.drover.change.Polling;
import dev.drover.cli.demo.DemoMachines.DummyServiceKiller;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.format.DaemonThreads;
import dev.drover.format.InputException;
import dev.drover.format.PackagedText;
import dev.drover.format.PrivateFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs a live demo cluster on this machine, and removes it at the end. */
public final class DemoCluster implements AutoCloseable {

  /** The name in the cluster file. */
  public static final String NAME = "validators";

  /** The nodes that run resources. */
  public static final List<String> MEMBERS = List.of("node1", "node2");

  /** The node that only votes. */
  public static final String WITNESS = "witness";

  private static final List<String> ALL_NODES =
      Stream.concat(MEMBERS.stream(), Stream.of(WITNESS)).toList();

  private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final Duration TERMINATION_GRACE = Duration.ofSeconds(1);
  private static final int MAX_PROGRAMS = 16;
  private static final int MAX_OUTPUT = 4096;

  private static final Pattern ALL_NODES_JOINED =
      Pattern.compile(
          "(?s)node1: (leader|follower).*node2: (leader|follower).*witness: (leader|witness)");

  private static final Pattern CONFIGURATION_APPLIED =
      Pattern.compile("applied, |nothing to change");

  private static final Pattern SERVICES_STARTED =
      Pattern.compile("(?s)\\* validator\\s[^\\n]*Started.*\\* follower\\s[^\\n]*Started");

  private final DemoFolder folder;
  private final boolean keepFolder;
  private final CommandRunner commandRunner;
  private final DemoTerminal terminal;
  private final LocalProgramRunner processes =
      new LocalProgramRunner(
          new ProcessLimits(MAX_PROGRAMS, MAX_PROGRAMS, MAX_OUTPUT, TERMINATION_GRACE));
  private final DemoMachines machines;
  private final EventPrinter eventPrinter;
  private volatile boolean closing;
  private boolean closed;

  /**
   * Creates a demo that is not started yet.
   *
   * @param folder contains the certificates and site files of all nodes
   * @param keepFolder whether to keep the directory at the end
   * @param daemonCommand the command that runs a node, without its site file
   * @param interactive whether a user types the commands
   */
  public DemoCluster(
      DemoFolder folder,
      boolean keepFolder,
      List<String> daemonCommand,
      CommandRunner commandRunner,
      PrintWriter out,
      boolean interactive) {
    this.folder = folder;
    this.keepFolder = keepFolder;
    this.commandRunner = commandRunner;
    terminal = new DemoTerminal(out, interactive);
    machines = new DemoMachines(folder, daemonCommand, processes, this::reportNodeEnd);
    eventPrinter = new EventPrinter(commandRunner, terminal);
  }

  /**
   * Starts the cluster, and waits until its services run.
   *
   * @throws IOException if the cluster does not start; the message contains the last output of its
   *     nodes
   */
  public void startCluster() throws IOException, InputException {
    folder.writePrograms();
    PrivateFiles.write(folder.clusterFile(), PackagedText.read(DemoCluster.class, "cluster.yaml"));
    terminal.print("Starting " + String.join(", ", ALL_NODES) + " on 127.0.0.1 …");
    machines.stopAllOnExit(keepFolder);
    for (String node : ALL_NODES) {
      folder.installAgents(node);
      machines.start(node);
    }
    // a node that is missing when the configuration is applied is fenced at once
    waitForOutput(List.of("status"), ALL_NODES_JOINED);
    waitForOutput(
        List.of("config", "apply", folder.clusterFile().toString()), CONFIGURATION_APPLIED);
    eventPrinter.start();
    String status = waitForOutput(List.of("status"), SERVICES_STARTED);
    terminal.print(status);
    terminal.print(DemoPrompt.welcome(folder, commandRunner.startConsole()));
  }

  private String waitForOutput(List<String> command, Pattern expected) throws IOException {
    long end = System.nanoTime() + STARTUP_TIMEOUT.toNanos();
    while (true) {
      StringWriter output = new StringWriter();
      commandRunner.run(command, new PrintWriter(output));
      if (expected.matcher(output.toString()).find()) {
        return output.toString();
      }
      for (String node : ALL_NODES) {
        if (!machines.isOn(node)) {
          throw new IOException("`" + node + "` exited: " + endOfLog(node));
        }
      }
      if (System.nanoTime() > end) {
        throw new IOException(
            "the cluster did not start within %d s; last output: %s%nhint: try again when this machine is less busy"
                .formatted(STARTUP_TIMEOUT.toSeconds(), output));
      }
      Polling.pause(POLL_INTERVAL);
    }
  }

  private String endOfLog(String node) throws IOException {
    byte[] bytes = Files.readAllBytes(folder.nodeFolder(node).resolve("daemon.log"));
    String log = new String(bytes, StandardCharsets.UTF_8);
    return log.substring(Math.max(0, log.length() - MAX_OUTPUT));
  }

  private void reportNodeEnd(String node) {
    if (!closing) {
      terminal.print("  " + node + " is off: its daemon exited");
    }
  }

  /** Reads and runs commands until the user quits. */
  public void runPrompt(BufferedReader in) throws IOException {
    DemoPrompt prompt = new DemoPrompt(in, terminal, commandRunner);
    DummyServiceKiller services = new DummyServiceKiller(folder, MEMBERS);
    prompt.addCommand("kill", ALL_NODES, machines::powerOff);
    prompt.addCommand("freeze", ALL_NODES, this::freezeNode);
    prompt.addCommand("start", ALL_NODES, this::startNode);
    prompt.addCommand("stop-service", name -> terminal.print(services.killService(name)));
    prompt.addCommand(
        "standby", MEMBERS, node -> prompt.forwardToCluster(List.of("node", "standby", node)));
    prompt.addCommand(
        "unstandby", MEMBERS, node -> prompt.forwardToCluster(List.of("node", "unstandby", node)));
    prompt.addCommand("break-fencing", unused -> setFencingWorks(false));
    prompt.addCommand("fix-fencing", unused -> setFencingWorks(true));
    prompt.addCommand(
        "console",
        unused -> terminal.print(DemoPrompt.describeConsole(commandRunner.startConsole())));
    prompt.addCommand("help", unused -> terminal.print(DemoPrompt.help()));
    prompt.run();
  }

  private void freezeNode(String node) throws IOException {
    machines.freeze(node);
    terminal.print("  " + node + " is frozen: all its processes are stopped");
  }

  private void startNode(String node) throws IOException {
    machines.start(node);
    terminal.print("  " + node + " is on: its daemon is starting");
  }

  private void setFencingWorks(boolean works) throws IOException {
    if (works) {
      Files.deleteIfExists(folder.brokenFencingMarker());
    } else if (!Files.exists(folder.brokenFencingMarker())) {
      Files.createFile(folder.brokenFencingMarker());
    }
    terminal.print("the fencing device " + (works ? "works" : "fails from now on"));
  }

  /** Stops all nodes, and deletes the directory unless it is kept. Further calls have no effect. */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    closing = true;
    eventPrinter.close();
    for (String node : ALL_NODES) {
      try {
        machines.powerOff(node);
      } catch (IOException failed) {
        terminal.printError(failed);
      }
    }
    processes.close();
    if (!keepFolder) {
      try {
        folder.remove();
      } catch (IOException failed) {
        terminal.print("could not delete the demo directory: " + failed.getMessage());
      }
    }
  }

  /** Prints new cluster events while the demo runs. */
  private static final class EventPrinter implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(1000);
    private static final DateTimeFormatter TIME_FORMAT =
        DateTimeFormatter.ofPattern("HH:mm:ss.S'Z'").withZone(ZoneOffset.UTC);

    private final CommandRunner commandRunner;
    private final DemoTerminal terminal;
    private final ScheduledExecutorService executor =
        Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("feed"));
    private long lastIndex;

    EventPrinter(CommandRunner commandRunner, DemoTerminal terminal) {
      this.commandRunner = commandRunner;
      this.terminal = terminal;
    }

    /** Starts printing new events. */
    void start() {
      var unused =
          executor.scheduleWithFixedDelay(
              this::printNewEvents, 0, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void printNewEvents() {
      try {
        commandRunner.events(lastIndex).forEach(this::printEvent);
      } catch (IOException noLeader) {
        // the next leader returns all events since the last one
      }
    }

    private void printEvent(CommandRunner.Event event) {
      lastIndex = event.index();
      if (isShown(event.text())) {
        terminal.print("  " + TIME_FORMAT.format(event.time()) + "  " + event.text());
      }
    }

    /** Returns whether an event is shown. Successful probes and monitors are left out. */
    private static boolean isShown(String line) {
      return !line.matches("\\S+ on \\S+: (probe|monitor) (requested|succeeded|cancelled).*");
    }

    @Override
    public void close() {
      executor.shutdownNow();
    }
  }
}
