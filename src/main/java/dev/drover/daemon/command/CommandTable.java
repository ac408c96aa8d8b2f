package dev.drover.daemon.command;

import dev.drover.controller.protocol.ClusterMessage.CommandRequest;
import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.daemon.command.CommandRouter.LeaderCommandDispatcher;
import dev.drover.daemon.command.ExplanationHandler.ExplainSubject;
import dev.drover.daemon.command.ParsedOperatorCommands.ApplyConfiguration;
import dev.drover.daemon.command.ParsedOperatorCommands.ApplyRules;
import dev.drover.daemon.command.ParsedOperatorCommands.ChangeLocation;
import dev.drover.daemon.command.ParsedOperatorCommands.CleanUpResource;
import dev.drover.daemon.command.ParsedOperatorCommands.CommandArguments;
import dev.drover.daemon.command.ParsedOperatorCommands.ConfirmPoweredOff;
import dev.drover.daemon.command.ParsedOperatorCommands.ListAgents;
import dev.drover.daemon.command.ParsedOperatorCommands.OverrideConfiguration;
import dev.drover.daemon.command.ParsedOperatorCommands.PreviewConfiguration;
import dev.drover.daemon.command.ParsedOperatorCommands.PreviewRules;
import dev.drover.daemon.command.ParsedOperatorCommands.SetAttribute;
import dev.drover.daemon.command.ParsedOperatorCommands.SetTicket;
import dev.drover.daemon.command.ParsedOperatorCommands.ShowAgentMetadata;
import dev.drover.daemon.command.ParsedOperatorCommands.ShowAttributes;
import dev.drover.daemon.command.ParsedOperatorCommands.ShowConfiguration;
import dev.drover.daemon.command.ParsedOperatorCommands.ShowConfigurationIndex;
import dev.drover.daemon.command.ParsedOperatorCommands.ShowEvents;
import dev.drover.daemon.command.ParsedOperatorCommands.ShowStatus;
import dev.drover.daemon.command.ParsedOperatorCommands.StopNodes;
import dev.drover.daemon.command.check.LocationRequest;
import dev.drover.daemon.diagnosis.NodeCondition;
import dev.drover.daemon.execution.AgentQuestionHandler;
import dev.drover.daemon.execution.StopRequestHandler;
import dev.drover.transport.peer.OperatorRole;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lists each command with the role that it needs, the node that carries it out, and its handler.
 */
final class CommandTable {
  /** Returns the role that an operator needs for a command with these arguments. */
  @FunctionalInterface
  interface Permission {
    OperatorRole requiredRole(Map<String, String> arguments);
  }

  /** A row of the table. */
  sealed interface Command {
    Permission permission();
  }

  /** A command that the leader carries out. */
  record LeaderCommand(
      Permission permission,
      Function<CommandHandlers, LeaderCommandDispatcher.Handler<CommandArguments>> handler)
      implements Command {}

  /** A command that the member carries out which receives it. */
  record LocalCommand(
      Permission permission,
      Function<CommandHandlers, BiConsumer<CommandRequest, Consumer<CommandResponse>>> handler)
      implements Command {}

  private static final Permission READ = arguments -> OperatorRole.READ;
  private static final Permission OPERATE = arguments -> OperatorRole.OPERATE;
  private static final Permission ADMINISTER = arguments -> OperatorRole.ADMINISTER;
  private static final Map<String, Command> COMMANDS = new HashMap<>();

  static {
    onLeader(StatusReporter.VERB, READ, ShowStatus::read, all -> all.status::show);
    onLeader(ExplanationHandler.VERB, READ, ExplainSubject::read, all -> all.explanations::explain);
    onLeader("events", READ, ShowEvents::read, all -> all::showEvents);
    onLeader(
        "config-show", READ, arguments -> new ShowConfiguration(), all -> all.configuration::show);
    onLeader(
        CommandPermissions.SHOW_MASKED_CONFIGURATION,
        READ,
        arguments -> new ShowConfiguration(),
        all -> all.configuration::showMasked);
    onLeader(
        "config-index",
        READ,
        arguments -> new ShowConfigurationIndex(),
        all -> all.configuration::showIndex);
    onLeader("attribute-show", READ, ShowAttributes::read, all -> all.attributes::show);
    onLeader("agent-list", READ, arguments -> new ListAgents(), all -> all.agentCatalogue::list);
    onLeader(
        "agent-metadata", READ, ShowAgentMetadata::read, all -> all.agentCatalogue::showMetadata);
    // With masked passwords, a preview would contain restarts because of them.
    onLeader("config-plan", OPERATE, PreviewConfiguration::read, all -> all.configuration::preview);
    onLeader(
        "config-plan-without",
        OPERATE,
        PreviewConfiguration::readWithRemovals,
        all -> all.configuration::preview);
    onLeader("config-apply", OPERATE, ApplyConfiguration::read, all -> all.configuration::apply);
    onLeader(
        CommandPermissions.APPLY_RESOURCE_STATES,
        OPERATE,
        ApplyConfiguration::read,
        all -> all.configuration::applyStates);
    onLeader(
        "amend",
        CommandPermissions::roleForOverride,
        OverrideConfiguration::read,
        all -> all.configuration::override);
    onLeader(
        "amend-for",
        CommandPermissions::roleForOverride,
        ChangeLocation::read,
        all -> all.locations::change);
    onLeader(LocationRequest.VERB, OPERATE, ChangeLocation::read, all -> all.locations::change);
    onLeader("clear", OPERATE, ChangeLocation::readClear, all -> all.locations::change);
    onLeader("cleanup", OPERATE, CleanUpResource::read, all -> all.cleanup::cleanUp);
    onLeader(
        "attribute-set",
        CommandPermissions::roleForAttribute,
        SetAttribute::read,
        all -> all.attributes::set);
    onLeader(
        FencingConfirmationHandler.VERB,
        ADMINISTER,
        ConfirmPoweredOff::read,
        all -> all.fencingConfirmation::confirm);
    onLeader(NodeStopHandler.VERB, ADMINISTER, StopNodes::read, all -> all.nodeStops::stop);
    onLeader("ticket-set", ADMINISTER, SetTicket::read, all -> all.tickets::set);
    onLeader("policy-plan", ADMINISTER, PreviewRules::read, all -> all.rulesUpdate::preview);
    onLeader("policy-apply", ADMINISTER, ApplyRules::read, all -> all.rulesUpdate::apply);
    onLeader(
        StateExporter.VERB,
        ADMINISTER,
        arguments -> new StateExporter.ExportState(),
        all -> all.exporter::export);
    onLeader(
        AgentToolHandler.VERB, ADMINISTER, AgentToolRequests::check, all -> all.agentTools::handle);

    onReceiver(FencingDeviceTester.VERB, OPERATE, all -> all::testDevice);
    onReceiver(RulesUpdateHandler.CHECK_VERB, ADMINISTER, all -> all::checkRules);
    onReceiver(NodeCondition.COMMAND, ADMINISTER, all -> all::showCondition);
    onReceiver(StopRequestHandler.COMMAND, ADMINISTER, all -> all.localNode.stopRequests()::handle);
    for (String question : AgentQuestionHandler.COMMANDS) {
      onReceiver(question, ADMINISTER, all -> all.localNode.agentQuestions()::handle);
    }
  }

  private CommandTable() {}

  private static <C> void onLeader(
      String verb,
      Permission permission,
      Function<CommandArguments, C> reader,
      Function<CommandHandlers, LeaderCommandDispatcher.Handler<C>> handler) {
    COMMANDS.put(
        verb,
        new LeaderCommand(
            permission,
            all ->
                (arguments, request) ->
                    handler.apply(all).handle(reader.apply(arguments), request)));
  }

  private static void onReceiver(
      String verb,
      Permission permission,
      Function<CommandHandlers, BiConsumer<CommandRequest, Consumer<CommandResponse>>> handler) {
    COMMANDS.put(verb, new LocalCommand(permission, handler));
  }

  /** Returns a command; null if it is unknown here, although a newer leader may know it. */
  static @Nullable Command find(String verb) {
    return COMMANDS.get(verb);
  }

  /** Returns the role that a request needs. Unknown commands are for administrators. */
  static OperatorRole requiredRole(CommandRequest request) {
    Command command = find(request.command());
    return command == null
        ? OperatorRole.ADMINISTER
        : command.permission().requiredRole(request.arguments());
  }
}
