package dev.drover.cli.configuration;

import dev.drover.cli.agents.ResourceAgentCommands;
import dev.drover.cli.agents.ResourceDebugCommand;
import dev.drover.cli.agents.ResourceUnguardCommand;
import dev.drover.cli.signer.SkipWaitCommand;
import picocli.CommandLine.Command;

/** Implements {@code drover resource}, which changes, lists, moves and bans resources. */
@Command(
    name = "resource",
    description = "Move, restart, clean up, debug or edit resources.",
    subcommands = {
      ResourceCheckCommand.class,
      ResourceDebugCommand.class,
      ResourceUnguardCommand.class,
      SwitchoverCommand.class,
      LocationCommands.MoveCommand.class,
      LocationCommands.BanCommand.class,
      LocationCommands.ClearCommand.class,
      CleanupCommands.FailureCleanupCommand.class,
      CleanupCommands.RefreshCommand.class,
      SkipWaitCommand.class,
      EligibilityCommands.ContinueAloneCommand.class,
      EligibilityCommands.AcceptDataCommand.class,
      FailCountCommand.class,
      GroupCommand.class,
      OperationCommand.class,
      ResourceAgentCommands.StandardsCommand.class,
      ResourceAgentCommands.ProvidersCommand.class,
      ResourceAgentCommands.AgentsCommand.class,
      ResourceAgentCommands.DescribeCommand.class
    })
public final class ResourceCommand extends ResourceConfigurationCommands {}
