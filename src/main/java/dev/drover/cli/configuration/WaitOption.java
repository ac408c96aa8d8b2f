package dev.drover.cli.configuration;

import dev.drover.cli.common.UsageException;
import dev.drover.model.DurationParser;
import java.time.Duration;
import java.util.Map;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The {@code --wait} option, which lets a command wait until the cluster has carried it out. */
final class WaitOption {
  static final Duration DEFAULT = Duration.ofMinutes(60);

  @Option(
      names = "--wait",
      paramLabel = "TIME",
      arity = "0..1",
      preprocessor = DefaultTime.class,
      description =
          "Wait until the cluster has completed the change, for at most this time (default: 60min). The exit code is 75 if it takes longer.")
  private @Nullable String time;

  /** Adds the default time if none follows {@code --wait} and an equals sign. */
  static final class DefaultTime implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> arguments, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      if (" ".equals(info.get("separator"))) {
        arguments.push(DEFAULT.toMinutes() + "min");
      }
      return false;
    }
  }

  /**
   * Returns the longest time to wait; null if the option is not given.
   *
   * @param command the command that has the option, for a usage error
   */
  @Nullable Duration timeout() {
    String text = time;
    return text == null ? null : parse(text);
  }

  /** Parses a time to wait, and reports an invalid one as a usage error. */
  static Duration parse(String text) {
    return DurationParser.parseTyped(text)
        .orElseThrow(
            () -> new UsageException("found `" + text + "`, expected a duration such as `30s`"));
  }
}
