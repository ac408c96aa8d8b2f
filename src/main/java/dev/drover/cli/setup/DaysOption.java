package dev.drover.cli.setup;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code --days} option of commands that issue certificates. */
public final class DaysOption {
  private static final int MAX_DAYS = 3650;

  @Option(
      names = "--days",
      paramLabel = "DAYS",
      defaultValue = "730",
      description =
          "How many days certificates are valid, from 1 to 3650 (default: ${DEFAULT-VALUE}).")
  private int days;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  /**
   * Returns the number of days.
   *
   * @throws ParameterException if no certificate can be issued for that time
   */
  public int get() {
    if (days < 1 || days > MAX_DAYS) {
      throw new ParameterException(
          spec.commandLine(), "found `" + days + "`, expected 1 to " + MAX_DAYS + " days");
    }
    return days;
  }
}
