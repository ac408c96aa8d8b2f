package dev.drover.cli.simulation;

import dev.drover.cli.common.CommandWithSubcommands;
import picocli.CommandLine.Command;

/** Implements {@code drover inspect}, which shows the inside of one decision. */
@Command(
    name = "inspect",
    description = "Show the facts of a decision, or why a rule did or did not match.",
    subcommands = {InspectFactsCommand.class, InspectRuleCommand.class})
public final class InspectCommand extends CommandWithSubcommands {}
