package dev.drover.cli.configuration;

import dev.drover.change.OutageLimit;
import dev.drover.cli.common.UsageException;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** The options that reject a change only if it leaves a service down. */
final class OutageOptions {
  @Option(
      names = "--no-outage",
      description =
          "Reject the change if a running service would be down afterwards. Services may move or restart.")
  private boolean isRequested;

  @Option(
      names = "--may-stop",
      paramLabel = "RESOURCE",
      split = ",",
      description = "Let a file omit this running service, and exempt it from `--no-outage`.")
  private List<String> exempt = List.of();

  /** Returns the limit for a whole file, for which {@code --may-stop} also counts alone. */
  OutageLimit limitForFile() {
    return new OutageLimit(
        isRequested ? OutageLimit.Source.OPTION : OutageLimit.Source.NONE, Set.copyOf(exempt));
  }

  /** Returns the limit that the options set, or else the given one. */
  OutageLimit limitOr(OutageLimit implied) {
    if (!isRequested && !exempt.isEmpty()) {
      throw new UsageException("`--may-stop` needs `--no-outage`");
    }
    return isRequested ? new OutageLimit(OutageLimit.Source.OPTION, Set.copyOf(exempt)) : implied;
  }
}
