package dev.drover.cli.fencing;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Implements {@code drover fence}, with which an operator confirms that a node is off. */
@Command(
    name = "fence",
    description = "Confirm manually that a node is powered off.",
    subcommands = FenceConfirmCommand.class)
public final class FenceCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "expected a command such as `drover fence confirm`");
  }
}
