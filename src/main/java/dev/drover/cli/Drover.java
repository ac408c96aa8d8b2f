package dev.drover.cli;

import dev.drover.change.InterruptionNotice;
import dev.drover.cli.common.ClusterAccessBinding;
import dev.drover.cli.common.ColorWriter;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.MemoryShortage;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.cli.configuration.AlertCommand;
import dev.drover.cli.configuration.AttributeCommand;
import dev.drover.cli.configuration.ConfigCommand;
import dev.drover.cli.configuration.ConstraintCommand;
import dev.drover.cli.configuration.NodeCommand;
import dev.drover.cli.configuration.PacemakerArguments;
import dev.drover.cli.configuration.PropertyCommand;
import dev.drover.cli.configuration.ResourceCommand;
import dev.drover.cli.configuration.TagCommand;
import dev.drover.cli.configuration.TicketCommand;
import dev.drover.cli.daemon.DaemonCommand;
import dev.drover.cli.daemon.WorkerDaemonCommand;
import dev.drover.cli.fencing.DrbdCommand;
import dev.drover.cli.fencing.FenceCommand;
import dev.drover.cli.fencing.StonithCommand;
import dev.drover.cli.migration.MigrateCommand;
import dev.drover.cli.policy.PolicyCommand;
import dev.drover.cli.policy.RulesCommand;
import dev.drover.cli.setup.ClusterCommand;
import dev.drover.cli.simulation.ExploreCommand;
import dev.drover.cli.simulation.HistoryCommand;
import dev.drover.cli.simulation.InspectCommand;
import dev.drover.cli.simulation.SimulateCommand;
import dev.drover.cli.simulation.TestCommand;
import dev.drover.cli.simulation.WhyCommand;
import dev.drover.cli.status.EventsCommand;
import dev.drover.cli.status.MinimalStatusClient;
import dev.drover.cli.status.QuorumCommand;
import dev.drover.cli.status.StatusCommand;
import dev.drover.cli.watch.WatchingStrategy;
import dev.drover.client.ClusterAccess;
import dev.drover.format.DaemonThreads;
import dev.drover.format.InputException;
import dev.drover.protocol.MessageCodec;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Spec;

/** Starts the {@code drover} command line. */
@Command(
    name = "drover",
    description = "Keep services running on a cluster of machines, with rules that decide where.",
    subcommands = {
      WorkerDaemonCommand.class,
      AlertCommand.class,
      AttributeCommand.class,
      ClusterCommand.class,
      CompletionNamesCommand.class,
      ConfigCommand.class,
      ConsoleCommand.class,
      ConstraintCommand.class,
      DaemonCommand.class,
      DemoCommand.class,
      DrbdCommand.class,
      EventsCommand.class,
      ExplainCommand.class,
      ExploreCommand.class,
      FenceCommand.class,
      HistoryCommand.class,
      InspectCommand.class,
      MigrateCommand.class,
      NodeCommand.class,
      PolicyCommand.class,
      PropertyCommand.class,
      QuorumCommand.class,
      ResourceCommand.class,
      RulesCommand.class,
      SimulateCommand.class,
      StatusCommand.class,
      StonithCommand.class,
      TagCommand.class,
      TestCommand.class,
      TicketCommand.class,
      WhyCommand.class,
      HelpCommand.class,
      GenerateCompletion.class,
    },
    versionProvider = Drover.Version.class,
    modelTransformer = HelpLayout.class,
    mixinStandardHelpOptions = true,
    scope = CommandLine.ScopeType.INHERIT,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success",
      "1:a test or check failed, or the cluster rejected the command",
      "64:the command line is invalid",
      "65:an input file or a rule is invalid",
      "66:an input file does not exist",
      "69:Java or a tool is missing, or the cluster cannot answer",
      "70:internal error",
      "73:a file cannot be created",
      "74:a file cannot be read or written, or no member is reachable",
      "75:the time of --wait or --timeout has expired, or a change could not be checked in time",
      "78:the node of a daemon was removed"
    })
public final class Drover implements Runnable {
  private static final Set<Class<?>> COMMANDS_ABOUT_OTHERS =
      Set.of(HelpCommand.class, GenerateCompletion.class, CompletionNamesCommand.class);

  private static final Set<String> HELP_OPTIONS = Set.of("-h", "--help", "-V", "--version");
  private static final Set<String> CHANGING_COMMANDS =
      Set.of("resource", "node", "constraint", "property");

  /** These are found without loading all other commands. */
  private static final Map<String, Class<?>> COMMON_COMMANDS =
      Map.of(
          "simulate", SimulateCommand.class,
          "status", StatusCommand.class,
          "resource", ResourceCommand.class,
          "node", NodeCommand.class);

  @Spec private CommandSpec spec;

  /** Runs one command, and exits with its exit code. */
  public static void main(String[] args) {
    if (args.length == 1 && args[0].equals("--version")) {
      System.out.println(new Version().getVersion()[0]);
      return;
    }
    PrintWriter out = ColorWriter.open(System.out, 1);
    PrintWriter err = ColorWriter.open(System.err, 2);
    if (MinimalStatusClient.accepts(args)) {
      String cache = System.getProperty("drover.cache");
      System.exit(
          run(
              new MinimalStatusClient(
                  new SiteOption(), cache == null ? null : Path.of(cache), args),
              out,
              err));
    }
    SchedulerLoader.preloadIfSimulating(args);
    preloadIfChangingCluster(List.of(args));
    // Otherwise picocli searches all libraries for Groovy, and loads converters that no option
    // needs.
    System.setProperty("picocli.disable.closures", "true");
    System.setProperty("picocli.converters.excludes", "java\\.(sql|time)\\..*");
    boolean isServer = args.length > 0 && JsonEnvelope.SERVERS.contains(args[0]);
    if (!isServer) {
      MemoryShortage.watchLargeInputs(err);
    }
    AtomicBoolean isEndExpected = new AtomicBoolean(isServer);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> reportEnd(isEndExpected.get(), err)));
    int exitCode = run(out, err, args);
    isEndExpected.set(true);
    System.exit(exitCode);
  }

  /** Loads the decoder of the daemon's responses while the command line is parsed. */
  private static void preloadIfChangingCluster(List<String> args) {
    if (args.size() > 1 && CHANGING_COMMANDS.contains(args.get(0)) && !args.contains("-f")) {
      DaemonThreads.start("preload-codec", MessageCodec::prepareForResponseData);
    }
  }

  private static void reportEnd(boolean isExpected, PrintWriter err) {
    if (!isExpected) {
      InterruptionNotice.find().ifPresent(text -> Diagnostics.error(err, "interrupted: " + text));
    }
  }

  /** Prints the status or an error, and returns the exit code. */
  public static int run(MinimalStatusClient client, PrintWriter out, PrintWriter err) {
    try {
      return client.run(out, err);
    } catch (IOException | InputException | RuntimeException | Error failure) {
      return ErrorReporter.report(failure, err);
    }
  }

  /** Runs one command, and returns its exit code. */
  public static int run(PrintWriter out, PrintWriter err, String... args) {
    return run(ClusterAccess.NETWORK, out, err, args);
  }

  /** Runs one command that reaches its cluster in a given way, and returns its exit code. */
  public static int run(
      ClusterAccess access, PrintWriter out, PrintWriter err, String... givenArgs) {
    boolean isSimulation = givenArgs.length > 0 && givenArgs[0].equals("simulate");
    String[] args = isSimulation ? givenArgs : PacemakerArguments.normalize(givenArgs);
    Class<?> named = args.length == 0 ? null : findCommand(args[0]);
    boolean showsHelp = Stream.of(args).anyMatch(HELP_OPTIONS::contains);
    if (named != null && !showsHelp) {
      CommandLine branch = CommandBranch.create(named, List.of(args).subList(1, args.length));
      ClusterAccessBinding.bind(branch, access);
      return execute(branch.setCommandName("drover " + args[0]), out, err, args, 1);
    }
    boolean needsOutline = named != null || (showsHelp && args.length == 1);
    CommandLine command = needsOutline ? outline(named) : new CommandLine(new Drover());
    ClusterAccessBinding.bind(command, access);
    return execute(command, out, err, args, 0);
  }

  /**
   * Runs a command with normalized arguments, and returns its exit code.
   *
   * @param skipped how many arguments have selected the command
   */
  static int execute(
      CommandLine command, PrintWriter out, PrintWriter err, String[] args, int skipped) {
    boolean isSimulation = args.length > 0 && args[0].equals("simulate");
    JsonEnvelope.addOption(command);
    WatchingStrategy.Program repetition =
        (nextOut, nextErr, words) ->
            run(ClusterAccessBinding.find(command), nextOut, nextErr, words);
    command
        .setOut(out)
        .setErr(err)
        .setColorScheme(
            Help.defaultColorScheme(out instanceof ColorWriter ? Help.Ansi.ON : Help.Ansi.OFF))
        .setExecutionStrategy(new WatchingStrategy(repetition, List.of(args).subList(0, skipped)))
        .setExecutionExceptionHandler(new ErrorReporter(args))
        .setParameterExceptionHandler(
            (error, parsedArgs) -> ErrorReporter.reportUsageError(error, args))
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setUnmatchedOptionsArePositionalParams(
            !isSimulation && PacemakerArguments.containNegativeScore(args))
        .setUsageHelpAutoWidth(System.console() != null);
    try {
      String[] own = Arrays.copyOfRange(args, skipped, args.length);
      return JsonEnvelope.isRequested(own)
          ? new JsonEnvelope().execute(command, own)
          : command.execute(own);
    } catch (Error error) {
      return ErrorReporter.report(error, command.getErr());
    } finally {
      out.flush();
      err.flush();
    }
  }

  /**
   * Creates the top command for help, in a fraction of the time that all commands take.
   *
   * @param complete the only command of which more than the name and the description is needed
   */
  private static CommandLine outline(@Nullable Class<?> complete) {
    Command drover = Drover.class.getAnnotation(Command.class);
    CommandSpec top =
        describe(drover).versionProvider(new Version()).mixinStandardHelpOptions(true);
    top.usageMessage()
        .exitCodeListHeading(drover.exitCodeListHeading())
        .exitCodeList(UsageMessageSpec.keyValuesMap(drover.exitCodeList()));
    CommandLine command = new CommandLine(top);
    if (complete != null) {
      top.scopeType(drover.scope());
      command.addSubcommand(complete);
    } else {
      for (Class<?> type : drover.subcommands()) {
        command.addSubcommand(describe(type.getAnnotation(Command.class)));
      }
    }
    return new HelpLayout().transform(top).commandLine();
  }

  private static CommandSpec describe(Command command) {
    CommandSpec spec = CommandSpec.create().name(command.name());
    spec.usageMessage().header(command.header()).description(command.description());
    return spec;
  }

  /**
   * Finds the class of a command. Creating only one takes much less time than creating all.
   *
   * @return null if there is none with this name, or if it is about other commands
   */
  private static @Nullable Class<?> findCommand(String name) {
    Class<?> common = COMMON_COMMANDS.get(name);
    if (common != null) {
      return common;
    }
    for (Class<?> type : Drover.class.getAnnotation(Command.class).subcommands()) {
      if (CommandBranch.hasName(type.getAnnotation(Command.class), name)) {
        return COMMANDS_ABOUT_OTHERS.contains(type) ? null : type;
      }
    }
    return null;
  }

  @Override
  public void run() {
    throw new UsageException("expected a command such as `drover status`");
  }

  /** Provides the version of the jar. */
  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = Drover.class.getPackage().getImplementationVersion();
      return new String[] {"drover " + (version == null ? "(not packaged)" : version)};
    }
  }
}
