package dev.drover.cli.watch;

import dev.drover.cli.common.ExitCode;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Runs a command, or repeats it if it was given {@code --watch}. */
public final class WatchingStrategy implements IExecutionStrategy {
  /** Port: runs a command line, and returns its exit code. */
  @FunctionalInterface
  public interface Program {
    int run(PrintWriter out, PrintWriter err, String... arguments);
  }

  /** These write files that could be watched, or have no result that could be compared. */
  private static final List<String> EXCLUDED_OPTIONS =
      List.of("--profile", "--save-output", "--save-scenario");

  private final Program program;
  private final List<String> commandWords;

  /**
   * Creates a strategy.
   *
   * @param commandWords the arguments that have selected the command, which picocli does not see
   */
  public WatchingStrategy(Program program, List<String> commandWords) {
    this.program = program;
    this.commandWords = commandWords;
  }

  @Override
  public int execute(ParseResult parsed) {
    List<CommandLine> path = parsed.asCommandLineList();
    CommandLine line = path.get(path.size() - 1);
    if (!(line.getCommand() instanceof Watchable command)
        || !line.getParseResult().matchedOptionValue(WatchOption.NAME, false)
        || line.isUsageHelpRequested()) {
      return new CommandLine.RunLast().execute(parsed);
    }
    List<Path> inputs = command.watchedInputs();
    checkOptions(line);
    checkFiles(line, command, inputs);
    String[] arguments = withoutWatch(parsed.expandedArgs());
    new CommandWatch(
            command,
            inputs,
            (out, err) -> program.run(out, err, arguments),
            line.getOut(),
            line.getErr())
        .run();
    return ExitCode.OK.number();
  }

  private static void checkOptions(CommandLine line) {
    ParseResult parsed = line.getParseResult();
    for (String option : EXCLUDED_OPTIONS) {
      if (parsed.hasMatchedOption(option)) {
        throw new ParameterException(line, "`--watch` cannot be used with `" + option + "`");
      }
    }
    OptionSpec format = parsed.matchedOption("--output-as");
    if (format != null && !format.stringValues().stream().allMatch("text"::equalsIgnoreCase)) {
      throw new ParameterException(line, "`--watch` requires `--output-as=text`");
    }
  }

  private static void checkFiles(CommandLine line, Watchable command, List<Path> inputs) {
    for (Path input : inputs) {
      boolean isPipe =
          Files.exists(input) && !Files.isRegularFile(input) && !Files.isDirectory(input);
      if (isPipe || input.toString().equals("-")) {
        throw new ParameterException(
            line,
            "found `%s` with `--watch`, expected a file that can be read again".formatted(input));
      }
    }
    if (inputs.isEmpty() && command.watchedRules().isEmpty()) {
      throw new ParameterException(
          line,
          "`--watch` requires a file or `--rules`%nhint: `drover status --watch` follows the running cluster"
              .formatted());
    }
  }

  private String[] withoutWatch(List<String> given) {
    List<String> arguments = new ArrayList<>(commandWords);
    boolean hasOptionsEnded = false;
    for (String argument : given) {
      hasOptionsEnded |= argument.equals("--");
      boolean isWatch =
          argument.equals(WatchOption.NAME) || argument.startsWith(WatchOption.NAME + "=");
      if (hasOptionsEnded || !isWatch) {
        arguments.add(argument);
      }
    }
    return arguments.toArray(String[]::new);
  }
}
