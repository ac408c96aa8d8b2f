package dev.drover.cli.common;

import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that needs one of its subcommands. */
public abstract class CommandWithSubcommands implements Runnable {
  @Spec protected CommandSpec spec;

  @Override
  public final void run() {
    String names =
        spec.subcommands().values().stream()
            .map(command -> command.getCommandName())
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    throw new UsageException("expected a command: " + names);
  }
}
