package dev.drover.cli.starter;

import dev.drover.cli.common.CommandWithSubcommands;
import picocli.CommandLine.Command;

/** Implements {@code drover config init}, the parent of the commands that write starters. */
@Command(
    name = "init",
    description = {
      "Write a starter: a cluster file with safe settings, and a feature that tests it.",
      "With --add, a starter adds its service to a file that has others. No running cluster is needed."
    },
    subcommands = {
      ServiceStarterCommand.class,
      ProxyStarterCommand.class,
      PostgresqlStarterCommand.class,
      ValidatorStarterCommand.Icon.class,
      ValidatorStarterCommand.CometBft.class,
      EthereumStarterCommand.class
    })
public final class ConfigInitCommand extends CommandWithSubcommands {}
