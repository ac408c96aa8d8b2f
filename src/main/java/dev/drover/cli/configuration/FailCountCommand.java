package dev.drover.cli.configuration;

import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.configuration.CleanupCommands.CleanupOptions;
import dev.drover.format.InputException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code failcount} of {@code drover resource} and {@code drover stonith}. */
@Command(name = "failcount", description = "Show or reset the fail counts of resources.")
public final class FailCountCommand extends CommandWithSubcommands {

  @Command(
      name = "show",
      description =
          "Show how often a resource and its members have failed on each node. Without a resource, show that for all. `drover resource failcount` does the same.",
      footer = {
        "  drover resource failcount show web",
        "  drover resource failcount show node=node1"
      })
  int show(
      @Mixin ListOptions options,
      @Parameters(
              index = "0",
              arity = "0..1",
              paramLabel = "RESOURCE",
              description = "The name of the resource (default: all).")
          @Nullable String resource,
      @Parameters(
              index = "1..*",
              paramLabel = "node=NODE",
              description = "Only the failures on this node.")
          @Nullable List<String> words)
      throws IOException, InputException {
    return options.printFailCounts(resource, words);
  }

  @Command(
      name = "reset",
      description =
          "Reset the fail count of a resource, and probe it again, as `drover resource cleanup` does. Without a resource, do so for all that have failed.",
      footer = "  drover resource failcount reset web node=node1")
  int reset(@Mixin CleanupOptions options) throws IOException, InputException {
    return options.cleanUp(CleanupCommands::failedResources);
  }
}
