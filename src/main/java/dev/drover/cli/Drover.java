package dev.drover.cli;

import dev.drover.cli.common.ColorWriter;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.cli.configuration.AlertCommand;
import dev.drover.cli.configuration.AttributeCommand;
import dev.drover.cli.configuration.ConfigCommand;
import dev.drover.cli.configuration.ConstraintCommand;
import dev.drover.cli.configuration.GroupCommand;
import dev.drover.cli.configuration.NodeCommand;
import dev.drover.cli.configuration.OperationCommand;
import dev.drover.cli.configuration.PacemakerArguments;
import dev.drover.cli.configuration.PropertyCommand;
import dev.drover.cli.configuration.ResourceCommand;
import dev.drover.cli.configuration.TagCommand;
import dev.drover.cli.configuration.TicketCommand;
import dev.drover.cli.daemon.DaemonCommand;
import dev.drover.cli.daemon.WorkerDaemonCommand;
import dev.drover.cli.fencing.FenceCommand;
import dev.drover.cli.fencing.StonithCommand;
import dev.drover.cli.policy.PolicyCommand;
import dev.drover.cli.policy.RulesCommand;
import dev.drover.cli.setup.ClusterCommand;
import dev.drover.cli.simulation.SimulateCommand;
import dev.drover.cli.simulation.TestCommand;
import dev.drover.cli.simulation.WhyCommand;
import dev.drover.cli.status.EventsCommand;
import dev.drover.cli.status.QuorumCommand;
import dev.drover.cli.status.StatusCommand;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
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
      ConstraintCommand.class,
      DaemonCommand.class,
      DemoCommand.class,
      EventsCommand.class,
      FenceCommand.class,
      GroupCommand.class,
      NodeCommand.class,
      OperationCommand.class,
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
    mixinStandardHelpOptions = true,
    scope = CommandLine.ScopeType.INHERIT,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success",
      "1:a test or check failed, or the cluster rejected the command",
      "64:the command line is invalid",
      "65:an input file or a rule is invalid",
      "66:an input file does not exist",
      "69:Java or a tool is missing, or no member can answer",
      "70:internal error",
      "73:a file cannot be created",
      "74:a file cannot be read or written",
      "75:--wait timed out"
    })
public final class Drover implements Runnable {
  private static final Set<Class<?>> COMMANDS_ABOUT_OTHERS =
      Set.of(HelpCommand.class, GenerateCompletion.class, CompletionNamesCommand.class);

  @Spec private CommandSpec spec;

  /** Runs one command, and exits with its exit code. */
  public static void main(String[] args) {
    SchedulerLoader.preloadIfSimulating(args);
    PrintWriter out = ColorWriter.open(System.out, 1);
    PrintWriter err = ColorWriter.open(System.err, 2);
    System.exit(run(out, err, args));
  }

  /** Runs one command, and returns its exit code. */
  public static int run(PrintWriter out, PrintWriter err, String... givenArgs) {
    boolean isSimulation = givenArgs.length > 0 && givenArgs[0].equals("simulate");
    String[] args = isSimulation ? givenArgs : PacemakerArguments.normalize(givenArgs);
    Object onlyCommand = needsAllCommands(args) ? null : findCommand(args[0]);
    CommandLine command =
        (onlyCommand == null
                ? CommandGroup.install(new CommandLine(new Drover()))
                : new CommandLine(onlyCommand).setCommandName("drover " + args[0]))
            .setOut(out)
            .setErr(err)
            .setColorScheme(
                Help.defaultColorScheme(out instanceof ColorWriter ? Help.Ansi.ON : Help.Ansi.OFF))
            .setExecutionExceptionHandler(new ErrorReporter())
            .setParameterExceptionHandler(
                (error, parsedArgs) -> ErrorReporter.reportUsageError(error, args))
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setUnmatchedOptionsArePositionalParams(
                !isSimulation && PacemakerArguments.containNegativeScore(args))
            .setUsageHelpAutoWidth(true);
    try {
      return command.execute(onlyCommand == null ? args : Arrays.copyOfRange(args, 1, args.length));
    } catch (Error error) {
      return ErrorReporter.report(error, command.getErr());
    }
  }

  /** Returns whether the commands that are not run are needed, too: for help and version. */
  private static boolean needsAllCommands(String... args) {
    return args.length == 0
        || Stream.of(args).anyMatch(Set.of("-h", "--help", "-V", "--version")::contains);
  }

  /**
   * Finds the class of a command. Creating only one takes much less time than creating all.
   *
   * @return null if there is none with this name, or if it is about other commands
   */
  private static @Nullable Object findCommand(String name) {
    if (name.equals("simulate")) {
      return new SimulateCommand();
    }
    return Stream.of(Drover.class.getAnnotation(Command.class).subcommands())
        .filter(type -> type.getAnnotation(Command.class).name().equals(name))
        .filter(type -> !COMMANDS_ABOUT_OTHERS.contains(type))
        .findFirst()
        .orElse(null);
  }

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "expected a command such as `drover status`");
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
