package dev.drover.cli.setup;

import dev.drover.cli.common.UsageException;
import picocli.CommandLine.Option;

/** The {@code --days} option of commands that issue the certificates of operators. */
public final class DaysOption {
  private static final int MAX_DAYS = 3650;

  @Option(
      names = "--days",
      paramLabel = "DAYS",
      defaultValue = "730",
      description =
          "How many days an operator's certificate is valid, from 1 to 3650 (default: ${DEFAULT-VALUE}). Those of nodes do not expire.")
  private int days;

  /**
   * Returns the number of days.
   *
   * @throws UsageException if no certificate can be issued for that time
   */
  public int get() {
    if (days < 1 || days > MAX_DAYS) {
      throw new UsageException("found `" + days + "`, expected 1 to " + MAX_DAYS + " days");
    }
    return days;
  }
}
