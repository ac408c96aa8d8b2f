package dev.drover.cli;

import dev.drover.change.FailedCommandException;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.JavaProgram;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.console.Console;
import dev.drover.cli.demo.CommandRunner;
import dev.drover.cli.demo.DemoCluster;
import dev.drover.cli.demo.DemoFolder;
import dev.drover.cli.demo.FreePorts;
import dev.drover.client.CommandClient;
import dev.drover.format.InputException;
import dev.drover.loading.DefaultScheduler;
import dev.drover.protocol.OperatorRequest.ShowEvents;
import dev.drover.protocol.TypedResults;
import dev.drover.setup.ClusterFolder;
import dev.drover.setup.NewClusterNodes;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteFileReader;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Implements {@code drover demo}, which runs a live cluster on this machine. */
@Command(
    name = "demo",
    description = {
      "Try out a live cluster on this machine.",
      "Two members and a witness run as processes on 127.0.0.1, with dummy services and a fencing device that kills nodes.",
      "It prints what to try, and the address of its web console. `quit`, the end of the input or Ctrl-C stops the cluster."
    },
    footer = "  drover demo --directory try")
final class DemoCommand implements Callable<Integer> {
  private static final int CERTIFICATE_DAYS = 60;

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description =
          "A new directory for files, certificates and logs, which is kept on exit (default: a temporary directory, which is deleted).")
  private @Nullable Path requestedFolder;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException, GeneralSecurityException {
    PrintWriter out = spec.commandLine().getOut();
    DemoFolder folder = new DemoFolder(createRootFolder());
    new ClusterFolder(folder.nodesFolder())
        .create(createNodes(), Path.of("data"), CERTIFICATE_DAYS);
    CommandClient client =
        new CommandClient(SiteFileReader.read(folder.siteFile(NewClusterNodes.OPERATOR)));
    CommandRunner commandRunner =
        new CommandLineRunner(client, folder.siteFile(NewClusterNodes.OPERATOR));
    boolean terminal = System.console() != null;
    try (DemoCluster demo =
        new DemoCluster(
            folder, requestedFolder != null, daemonCommand(), commandRunner, out, terminal)) {
      Runtime.getRuntime().addShutdownHook(new Thread(demo::close, "end"));
      demo.startCluster();
      demo.runPrompt(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)));
    }
    return ExitCode.OK.number();
  }

  private Path createRootFolder() throws IOException {
    Path root =
        requestedFolder == null
            ? Files.createTempDirectory("drover-demo")
            : Files.createDirectory(requestedFolder);
    return root.toRealPath();
  }

  private static NewClusterNodes createNodes() throws IOException {
    int nodes = DemoCluster.MEMBERS.size() + 1;
    int port = FreePorts.findConsecutive(2 * nodes, new Random());
    NewClusterNodes clusterNodes = new NewClusterNodes(DemoCluster.NAME, port + nodes);
    for (String member : DemoCluster.MEMBERS) {
      clusterNodes.add(member + "=127.0.0.1:" + port++, PeerRole.MEMBER);
    }
    clusterNodes.add(DemoCluster.WITNESS + "=127.0.0.1:" + port, PeerRole.WITNESS);
    return clusterNodes;
  }

  /**
   * Returns the command that starts a daemon with the same Java and the same JVM options as this
   * process.
   */
  private static List<String> daemonCommand() {
    List<String> command = new ArrayList<>();
    command.add(JavaProgram.find());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> !option.startsWith("-agentlib") && !option.startsWith("-javaagent"))
        .forEach(command::add);
    command.add(
        "-Ddrover.home=" + DefaultScheduler.installationFolder().toAbsolutePath().normalize());
    command.addAll(List.of("-cp", absoluteClassPath(), Drover.class.getName(), "daemon"));
    return command;
  }

  /** Returns the class path with absolute paths, because daemons have another working directory. */
  private static String absoluteClassPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(entry -> Path.of(entry).toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Runs commands against the demo cluster as an operator's command line would. */
  private final class CommandLineRunner implements CommandRunner {
    private final CommandClient client;
    private final Path siteFile;

    /** Runs until this process exits. */
    private @Nullable Console console;

    CommandLineRunner(CommandClient client, Path siteFile) {
      this.client = client;
      this.siteFile = siteFile;
    }

    @Override
    public String startConsole() throws IOException {
      try {
        if (console == null) {
          console =
              ConsoleCommand.start(
                  SiteOption.of(siteFile, spec), true, 0, spec.commandLine().getErr());
        }
        return console.address();
      } catch (InputException invalid) {
        throw new IOException(invalid.getMessage(), invalid);
      }
    }

    @Override
    public int run(List<String> arguments, PrintWriter out) {
      List<String> commandLine = new ArrayList<>(arguments);
      commandLine.addAll(List.of("--site", siteFile.toString()));
      return Drover.run(out, out, commandLine.toArray(String[]::new));
    }

    @Override
    public List<Event> events(long afterIndex) throws IOException {
      var response = client.send(new ShowEvents(afterIndex, true));
      return TypedResults.eventsIn(FailedCommandException.requireSuccess(response)).stream()
          .map(event -> new Event(event.index(), Instant.ofEpochMilli(event.time()), event.text()))
          .toList();
    }
  }
}
