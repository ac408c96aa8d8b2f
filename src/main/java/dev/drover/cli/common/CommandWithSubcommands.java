package dev.drover.cli.common;

import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that needs one of its subcommands, and has no options or parameters of its own. */
public abstract class CommandWithSubcommands implements Runnable {
  @Spec protected CommandSpec spec;

  /** Describes this command without reading its annotations, which would create all subcommands. */
  public final CommandSpec createSpecWithoutSubcommands() {
    spec = CommandSpec.wrapWithoutInspection(this);
    return spec;
  }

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
