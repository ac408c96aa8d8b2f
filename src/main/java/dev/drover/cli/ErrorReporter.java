package dev.drover.cli;

import static dev.drover.format.SpellingSuggestion.hintLine;

import dev.drover.change.edit.InvalidWordsException;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.MemoryShortage;
import dev.drover.cli.common.UsageException;
import dev.drover.cli.configuration.PcsAlternatives;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints errors for users, and writes a crash file for internal errors. */
final class ErrorReporter implements IExecutionExceptionHandler {
  private final String[] arguments;

  ErrorReporter(String[] arguments) {
    this.arguments = arguments;
  }

  @Override
  public int handleExecutionException(Exception failure, CommandLine command, ParseResult parsed) {
    if (failure instanceof UsageException || failure instanceof InvalidWordsException) {
      return reportUsageError(new ParameterException(command, failure.getMessage()), arguments);
    }
    return report(failure, command.getErr());
  }

  /**
   * Prints the error that aborted a command, including any {@link Error} such as a lack of memory.
   *
   * @return the exit code for the error
   */
  static int report(Throwable failure, PrintWriter err) {
    ExitCode code = ExitCode.forFailure(failure);
    if (code == ExitCode.INTERNAL_ERROR && !MemoryShortage.explains(failure)) {
      Diagnostics.error(err, "internal error: " + failure + crashFileNote(failure));
    } else {
      Diagnostics.error(err, failure);
    }
    return code.number();
  }

  /** Prints an error in the command line, and returns the exit code for it. */
  static int reportUsageError(ParameterException error, String[] args) {
    CommandSpec command = error.getCommandLine().getCommandSpec();
    Diagnostics.error(
        error.getCommandLine().getErr(),
        PcsAlternatives.explain(args)
            .orElse(
                describe(error, command) + "\nhint: see `" + command.qualifiedName() + " --help`"));
    return ExitCode.USAGE.number();
  }

  /** Gives the messages of picocli the form of Drover's own. */
  private static String describe(ParameterException error, CommandSpec command) {
    if (error instanceof UnmatchedArgumentException unmatched
        && !unmatched.getUnmatched().isEmpty()) {
      String word = unmatched.getUnmatched().get(0);
      if (word.startsWith("-")) {
        String name = word.split("=", 2)[0];
        return "unknown option `" + name + "`" + hintForOption(name, command);
      }
      return command.subcommands().isEmpty()
          ? "unexpected argument `" + word + "`"
          : "unknown command `" + word + "`" + hintForCommand(word, command);
    }
    String message = String.valueOf(error.getMessage());
    boolean isFromPicocli =
        error.getClass() != ParameterException.class
            || error.getArgSpec() != null
            || error.getValue() != null;
    return isFromPicocli
        ? Character.toLowerCase(message.charAt(0)) + message.substring(1)
        : message;
  }

  /** Names an option with a similar name, or else those that begin with the same word. */
  private static String hintForOption(String name, CommandSpec command) {
    String similar = hintLine(name, command.optionsMap().keySet());
    List<String> related =
        command.options().stream()
            .filter(option -> !option.hidden())
            .map(OptionSpec::longestName)
            .filter(other -> firstWordOf(other).equals(firstWordOf(name)))
            .sorted()
            .toList();
    return similar.isEmpty() && !related.isEmpty() ? suggest(related) : similar;
  }

  private static String firstWordOf(String option) {
    return option.replaceFirst("^-+", "").split("-", 2)[0];
  }

  private static String suggest(List<String> names) {
    return "\nhint: did you mean `" + String.join("` or `", names) + "`?";
  }

  /** Names the commands of this name at a deeper level, or else one with a similar name. */
  private static String hintForCommand(String word, CommandSpec parent) {
    List<String> nested =
        descendantsOf(parent)
            .filter(command -> command.name().equals(word))
            .map(CommandSpec::qualifiedName)
            .distinct()
            .sorted()
            .toList();
    return nested.isEmpty() ? hintLine(word, parent.subcommands().keySet()) : suggest(nested);
  }

  private static Stream<CommandSpec> descendantsOf(CommandSpec parent) {
    return parent.subcommands().values().stream()
        .map(CommandLine::getCommandSpec)
        .flatMap(command -> Stream.concat(Stream.of(command), descendantsOf(command)));
  }

  private static String crashFileNote(Throwable failure) {
    try {
      return " (details in " + CrashFile.write(failure) + ")";
    } catch (IOException notWritten) {
      StackTraceElement[] frames = failure.getStackTrace();
      return frames.length == 0 ? "" : " at " + frames[0];
    }
  }

  /**
   * Writes the stack trace of an internal error to a file that users can attach to a report.
   * Exception messages are left out, because they may quote a secret such as a password.
   */
  private static final class CrashFile {
    private static final int MAX_FRAMES = 200;

    private CrashFile() {}

    /**
     * Writes the file to the system's directory for temporary files. Only its owner can read it.
     *
     * @throws IOException if the file cannot be written
     */
    static Path write(Throwable failure) throws IOException {
      Path file = Files.createTempFile("drover-crash-", ".txt");
      List<String> lines = new ArrayList<>();
      lines.add(new Drover.Version().getVersion()[0]);
      lines.add(
          "java "
              + Runtime.version()
              + ", "
              + System.getProperty("os.name")
              + " "
              + System.getProperty("os.arch"));
      Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
      for (Throwable cause = failure; cause != null && seen.add(cause); cause = cause.getCause()) {
        describe(cause, lines);
      }
      Files.write(file, lines);
      return file;
    }

    private static void describe(Throwable failure, List<String> lines) {
      lines.add(failure.getClass().getName());
      StackTraceElement[] frames = failure.getStackTrace();
      for (int i = 0; i < Math.min(frames.length, MAX_FRAMES); i++) {
        lines.add("    at " + frames[i]);
      }
    }
  }
}
