package dev.drover.daemon.command.routing;

import dev.drover.daemon.command.LeaderHandler;
import dev.drover.daemon.command.RequiredRoles;
import dev.drover.daemon.command.agents.AgentToolHandler;
import dev.drover.daemon.command.agents.AgentToolRequests;
import dev.drover.protocol.ArgumentBinding;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.CommandArguments;
import dev.drover.protocol.MemberRequests;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.AcceptData;
import dev.drover.protocol.OperatorRequest.ApplyConfiguration;
import dev.drover.protocol.OperatorRequest.ApplyRules;
import dev.drover.protocol.OperatorRequest.BeginRestart;
import dev.drover.protocol.OperatorRequest.BeginSwitchover;
import dev.drover.protocol.OperatorRequest.CancelNodeChange;
import dev.drover.protocol.OperatorRequest.ChangeLocation;
import dev.drover.protocol.OperatorRequest.ChangeNodes;
import dev.drover.protocol.OperatorRequest.CheckStoredRules;
import dev.drover.protocol.OperatorRequest.CleanUpResource;
import dev.drover.protocol.OperatorRequest.ConfirmConfigurationIndex;
import dev.drover.protocol.OperatorRequest.ConfirmPoweredOff;
import dev.drover.protocol.OperatorRequest.ContinueAlone;
import dev.drover.protocol.OperatorRequest.ExplainSubject;
import dev.drover.protocol.OperatorRequest.ExportMigrationState;
import dev.drover.protocol.OperatorRequest.ExportState;
import dev.drover.protocol.OperatorRequest.FenceNode;
import dev.drover.protocol.OperatorRequest.FinishMigration;
import dev.drover.protocol.OperatorRequest.ListAgents;
import dev.drover.protocol.OperatorRequest.ListAttributes;
import dev.drover.protocol.OperatorRequest.ListRecordings;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.protocol.OperatorRequest.PredictOutages;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.protocol.OperatorRequest.PreviewRules;
import dev.drover.protocol.OperatorRequest.PreviewTicket;
import dev.drover.protocol.OperatorRequest.RestoreRevision;
import dev.drover.protocol.OperatorRequest.RestoreRules;
import dev.drover.protocol.OperatorRequest.RunChecks;
import dev.drover.protocol.OperatorRequest.SalvageLog;
import dev.drover.protocol.OperatorRequest.SetAttribute;
import dev.drover.protocol.OperatorRequest.SetTicket;
import dev.drover.protocol.OperatorRequest.ShowActivity;
import dev.drover.protocol.OperatorRequest.ShowAgentMetadata;
import dev.drover.protocol.OperatorRequest.ShowAttributes;
import dev.drover.protocol.OperatorRequest.ShowConfiguration;
import dev.drover.protocol.OperatorRequest.ShowConfigurationIndex;
import dev.drover.protocol.OperatorRequest.ShowEvents;
import dev.drover.protocol.OperatorRequest.ShowFencingResult;
import dev.drover.protocol.OperatorRequest.ShowJournal;
import dev.drover.protocol.OperatorRequest.ShowMaskedConfiguration;
import dev.drover.protocol.OperatorRequest.ShowNodes;
import dev.drover.protocol.OperatorRequest.ShowReadiness;
import dev.drover.protocol.OperatorRequest.ShowRecordedRules;
import dev.drover.protocol.OperatorRequest.ShowRecording;
import dev.drover.protocol.OperatorRequest.ShowRestart;
import dev.drover.protocol.OperatorRequest.ShowState;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import dev.drover.protocol.OperatorRequest.ShowSwitchover;
import dev.drover.protocol.OperatorRequest.SkipWaits;
import dev.drover.protocol.OperatorRequest.StopNodes;
import dev.drover.protocol.OperatorRequest.TestDevice;
import dev.drover.protocol.OperatorRequest.TryChangedChecks;
import dev.drover.protocol.OperatorRequest.VerifyConfiguration;
import dev.drover.transport.peer.OperatorRole;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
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
      Permission permission, Function<CommandHandlers, LeaderHandler<CommandArguments>> handler)
      implements Command {}

  /** A command that the member carries out which receives it. */
  record LocalCommand(Permission permission, Function<CommandHandlers, LocalHandler> handler)
      implements Command {}

  /** Carries out a {@link LocalCommand}. */
  @FunctionalInterface
  interface LocalHandler {
    /**
     * Handles a command.
     *
     * @param disconnection is done once the sender has left
     */
    void handle(CommandRequest command, Consumer<CommandResponse> respond, Future<?> disconnection);
  }

  private static final Permission READ = arguments -> OperatorRole.READ;
  private static final Permission OPERATE = arguments -> OperatorRole.OPERATE;
  private static final Permission ADMINISTER = arguments -> OperatorRole.ADMINISTER;
  static final Map<String, Command> COMMANDS = new HashMap<>();

  static {
    onLeader(ShowStatus.VERB, READ, ShowStatus::read, all -> all.status::show);
    onLeader(ExplainSubject.VERB, READ, ExplainSubject::read, all -> all.explanations::explain);
    onLeader(ShowEvents.VERB, READ, ShowEvents::read, all -> all::showEvents);
    onLeader(
        ShowReadiness.class, READ, all -> all.examinations.beforeReadiness(all.readiness::show));
    onLeader(
        PredictOutages.VERB,
        OPERATE,
        PredictOutages::read,
        all -> all.examinations.beforePrediction(all.readiness::predictOutages));
    onLeader(ShowConfiguration.class, READ, all -> all.configuration::show);
    onLeader(ShowMaskedConfiguration.class, READ, all -> all.configuration::showMasked);
    onLeader(ShowConfigurationIndex.class, READ, all -> all.configuration::showIndex);
    onLeader(ConfirmConfigurationIndex.class, OPERATE, all -> all.configuration::confirmIndex);
    onLeader(ShowAttributes.class, READ, all -> all.attributes::show);
    onLeader(ListAttributes.class, READ, all -> all.attributes::list);
    onLeader(ListAgents.class, READ, all -> all.agentCatalogue::list);
    onLeader(ShowAgentMetadata.class, READ, all -> all.agentCatalogue::showMetadata);
    // With masked passwords, a preview would contain restarts because of them.
    onLeader(
        PreviewConfiguration.VERB,
        OPERATE,
        PreviewConfiguration::read,
        all -> all.configuration::preview);
    onLeader(
        PreviewConfiguration.VERB_WITH_REMOVALS,
        OPERATE,
        PreviewConfiguration::read,
        all -> all.configuration::preview);
    // Positions and findings come from the configuration with its secrets.
    onLeader(
        VerifyConfiguration.VERB,
        OPERATE,
        VerifyConfiguration::read,
        all -> all.verification::verify);
    onLeader(
        ApplyConfiguration.VERB,
        ADMINISTER,
        ApplyConfiguration::read,
        all -> all.configuration::apply);
    onLeader(
        CommandPermissions.APPLY_RESOURCE_STATES,
        OPERATE,
        ApplyConfiguration::read,
        all -> all.configuration::applyStates);
    onLeader(
        OverrideConfiguration.VERB,
        RequiredRoles::roleForOverride,
        OverrideConfiguration::read,
        all -> all.configuration::override);
    onLeader(
        ChangeLocation.VERB_FOR_TIME,
        RequiredRoles::roleForOverride,
        ChangeLocation::read,
        all -> all.locations::change);
    onLeader(ChangeLocation.VERB, OPERATE, ChangeLocation::read, all -> all.locations::change);
    onLeader(
        ChangeLocation.VERB_TO_CLEAR,
        OPERATE,
        ChangeLocation::readClear,
        all -> all.locations::change);
    onLeader(
        BeginSwitchover.VERB,
        OPERATE,
        BeginSwitchover::read,
        all -> all.examinations.beforeMove(all.switchovers::begin));
    onLeader(ShowSwitchover.VERB, OPERATE, ShowSwitchover::read, all -> all.switchovers::show);
    onLeader(
        BeginRestart.VERB,
        OPERATE,
        BeginRestart::read,
        all -> all.examinations.beforeRestart(all.restarts::begin));
    onLeader(ShowRestart.VERB, OPERATE, ShowRestart::read, all -> all.restarts::show);
    onLeader(RunChecks.class, OPERATE, all -> all.checkTrials::runConfigured);
    // The file can contain any command, and name any secret file.
    onLeader(TryChangedChecks.class, ADMINISTER, all -> all.checkTrials::tryChanged);
    onLeader(CleanUpResource.class, OPERATE, all -> all.cleanup::cleanUp);
    onLeader(
        SetAttribute.VERB,
        RequiredRoles::roleForAttribute,
        SetAttribute::read,
        all -> all.attributes::set);
    onLeader(ConfirmPoweredOff.class, ADMINISTER, all -> all.fencingConfirmation::confirm);
    onLeader(FenceNode.class, ADMINISTER, all -> all.fencingRequests::fence);
    onLeader(ShowFencingResult.class, ADMINISTER, all -> all.fencingRequests::showResult);
    onLeader(StopNodes.VERB, ADMINISTER, StopNodes::read, all -> all.nodeStops::stop);
    onLeader(ExportMigrationState.class, ADMINISTER, all -> all.migration::export);
    onLeader(FinishMigration.class, ADMINISTER, all -> all.migration::finish);
    onLeader(ShowNodes.class, READ, all -> all.nodeChanges::show);
    onLeader(ChangeNodes.VERB, ADMINISTER, ChangeNodes::read, all -> all.nodeChanges::change);
    onLeader(CancelNodeChange.class, ADMINISTER, all -> all.nodeChanges::cancel);
    onLeader(SkipWaits.class, ADMINISTER, all -> all.waits::skip);
    onLeader(AcceptData.class, ADMINISTER, all -> all.eligibility::acceptData);
    onLeader(ContinueAlone.class, ADMINISTER, all -> all.eligibility::continueAlone);
    onLeader(PreviewTicket.class, ADMINISTER, all -> all.tickets::preview);
    onLeader(SetTicket.class, ADMINISTER, all -> all.tickets::set);
    onLeader(PreviewRules.VERB, ADMINISTER, PreviewRules::read, all -> all.rulesTrials::preview);
    onLeader(
        CheckStoredRules.VERB, ADMINISTER, CheckStoredRules::read, all -> all.rulesUpdate::check);
    onLeader(RestoreRules.VERB, ADMINISTER, RestoreRules::read, all -> all.rulesUpdate::restore);
    onLeader(ApplyRules.VERB, ADMINISTER, ApplyRules::read, all -> all.rulesUpdate::apply);
    onLeader(
        ApplyRules.VERB_WITH_MESSAGE, ADMINISTER, ApplyRules::read, all -> all.rulesUpdate::apply);
    onLeader(
        PreviewRules.VERB_FOR_STORED,
        ADMINISTER,
        PreviewRules::read,
        all -> all.rulesTrials::preview);
    onLeader(
        RestoreRevision.VERB,
        ADMINISTER,
        RestoreRevision::read,
        all -> all.rulesUpdate::restoreRevision);
    onLeader(ShowState.class, OPERATE, all -> all.exporter::show);
    onLeader(ExportState.class, ADMINISTER, all -> all.exporter::export);
    onLeader(
        AgentToolHandler.VERB, ADMINISTER, AgentToolRequests::check, all -> all.agentTools::handle);

    onReceiver(ShowActivity.VERB, READ, all -> all.activity::show);
    onReceiver(ListRecordings.VERB, READ, all -> all.recordings::list);
    onReceiver(ShowRecording.VERB, OPERATE, all -> all.recordings::show);
    onReceiver(ShowRecording.MASKED_VERB, READ, all -> all.recordings::showMasked);
    onReceiver(ShowRecordedRules.VERB, READ, all -> all.recordings::showRules);
    onReceiver(SalvageLog.VERB, ADMINISTER, all -> all.logSalvage::salvage);
    onReceiver(ShowJournal.VERB, OPERATE, all -> all.journals::show);
    onReceiver(TestDevice.VERB, OPERATE, all -> all::testDevice);
    for (String verb : MemberRequests.verbs()) {
      COMMANDS.put(verb, new LocalCommand(ADMINISTER, all -> all::answerMember));
    }
  }

  private CommandTable() {}

  private static <C extends OperatorRequest> void onLeader(
      Class<C> type, Permission permission, Function<CommandHandlers, LeaderHandler<C>> handler) {
    Function<CommandArguments, C> reader = arguments -> ArgumentBinding.read(type, arguments);
    onLeader(OperatorRequest.verbOf(type), permission, reader, handler);
  }

  private static <C> void onLeader(
      String verb,
      Permission permission,
      Function<CommandArguments, C> reader,
      Function<CommandHandlers, LeaderHandler<C>> handler) {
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
    COMMANDS.put(
        verb,
        new LocalCommand(
            permission,
            all ->
                (command, respond, disconnection) -> handler.apply(all).accept(command, respond)));
  }

  /** Returns a command; null if it is unknown here, although a newer leader may know it. */
  static @Nullable Command find(String verb) {
    return COMMANDS.get(verb);
  }

  /** Returns the role that a request needs. Unknown commands are for administrators. */
  static OperatorRole requiredRole(String verb, Map<String, String> arguments) {
    Command command = find(verb);
    return command == null ? OperatorRole.ADMINISTER : command.permission().requiredRole(arguments);
  }
}
