package dev.drover.cli.fencing;

import dev.drover.cli.common.CommandWithSubcommands;
import picocli.CommandLine.Command;

/** Implements {@code drover fence}, with which an operator confirms that a node is off. */
@Command(
    name = "fence",
    description = "Confirm manually that a node is powered off.",
    subcommands = FenceConfirmCommand.class)
public final class FenceCommand extends CommandWithSubcommands {}
