package dev.drover.daemon.command;

import dev.drover.controller.state.ClusterStateMachine;
import dev.drover.daemon.command.CommandRouter.LeaderCommandDispatcher;
import dev.drover.daemon.command.ExplanationHandler.ExplainSubject;
import dev.drover.daemon.command.ParsedOperatorCommands.ApplyConfiguration;
import dev.drover.daemon.command.ParsedOperatorCommands.ApplyRules;
import dev.drover.daemon.command.ParsedOperatorCommands.ChangeLocation;
import dev.drover.daemon.command.ParsedOperatorCommands.CleanUpResource;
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
import dev.drover.daemon.command.check.ClusterFileCompatibilityCheck;
import dev.drover.daemon.command.check.LocationRequest;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.diagnosis.NodeCondition;
import dev.drover.daemon.execution.AgentQuestionHandler;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.execution.StopRequestHandler;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.daemon.membership.ReachableNodes;
import dev.drover.daemon.membership.StartupLogSelection;
import dev.drover.daemon.membership.VoterReachability;
import dev.drover.daemon.messaging.LinkStates;
import dev.drover.daemon.messaging.MessageSender;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.daemon.messaging.PendingRequests;
import dev.drover.daemon.noquorum.PowerOffConfirmation;
import dev.drover.daemon.noquorum.TwoMemberFailover;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.transport.peer.SiteConfiguration;
import java.util.function.Supplier;

/** Holds what the handlers of commands use, and connects them with each other. */
public record CommandDependencies(
    NodeContext context,
    ReplicatedState replicatedState,
    ClusterRules rules,
    PlannerLoader plannerLoader,
    ClusterStateMachine.ConfigurationReader configurationReader,
    AgentQuestionHandler agentQuestions,
    StartupLogSelection logSelection,
    ReachableNodes reachableNodes,
    VoterReachability voters,
    LeadershipManager leadershipManager,
    TwoMemberFailover failover,
    PowerOffConfirmation powerOffConfirmation,
    FencingService fencingService,
    NodeProtocolVersions protocolVersions,
    LinkStates linkStates,
    MessageSender messageSender,
    PendingRequests pendingRequests,
    StopRequestHandler stopRequests,
    Supplier<NodeCondition> ownCondition) {
  /** Creates what collects the knowledge about the cluster for {@link #createRouter}. */
  public ClusterObserver createObserver() {
    NodeConditionCollector conditions =
        new NodeConditionCollector(
            context,
            ownCondition,
            protocolVersions,
            pendingRequests,
            () -> leadershipManager.activeLeader() != null);
    conditions.start();
    AutostartCollector autostartedServices =
        new AutostartCollector(context, replicatedState, nodeSurvey());
    autostartedServices.start();
    return new ClusterObserver(this, conditions, autostartedServices);
  }

  private NodeSurvey nodeSurvey() {
    return new NodeSurvey(context.loop(), reachableNodes, protocolVersions, pendingRequests);
  }

  /** Creates what carries out commands. */
  public CommandRouter createRouter(ClusterObserver observer) {
    LogEntryAppender appender = new LogEntryAppender(context.loop(), logSelection);
    QueryThread queryThread = new QueryThread("operator-queries", context);
    StatusReporter status = new StatusReporter(this, observer, queryThread);
    NodeSurvey survey = nodeSurvey();
    LocationCommandHandler locations =
        new LocationCommandHandler(
            context, replicatedState, rules, configurationReader, protocolVersions, appender);
    new EndedOverrideRemover(
            context, replicatedState, appender, () -> leadershipManager.activeLeader() != null)
        .start();
    ConfigurationCommandHandler configuration =
        new ConfigurationCommandHandler(
            context,
            replicatedState,
            rules,
            configurationReader,
            new ClusterFileCompatibilityCheck(
                context.site().members().stream().map(SiteConfiguration.Member::name).toList(),
                protocolVersions),
            new AgentAvailabilityCheck(survey),
            new AgentParameterCheck(survey),
            observer.autostartCollector(),
            locations,
            appender);
    CleanupHandler cleanup = new CleanupHandler(context.clock(), rules);
    FencingConfirmationHandler powerOff =
        new FencingConfirmationHandler(
            context, logSelection, voters, reachableNodes, fencingService);
    AttributeCommandHandler attributes = new AttributeCommandHandler(context, leadershipManager);
    AgentToolHandler agentTools =
        new AgentToolHandler(
            new AgentAttributeHandler(context, replicatedState, attributes, appender),
            new AgentQueryHandler(context, rules, reachableNodes),
            replicatedState,
            reachableNodes);
    RulesUpdateHandler rulesUpdate =
        new RulesUpdateHandler(
            context,
            replicatedState,
            rules,
            plannerLoader,
            reachableNodes,
            pendingRequests,
            appender);

    LeaderCommandDispatcher commands = new LeaderCommandDispatcher();
    commands.register(StatusReporter.VERB, ShowStatus::read, status::show);
    commands.register(
        "events",
        ShowEvents::read,
        (command, request) ->
            request.respondOk(
                EventFormatter.formatSince(
                    replicatedState.current().snapshot().events(),
                    command.afterIndex(),
                    command.isMarked())));
    commands.register("config-show", arguments -> new ShowConfiguration(), configuration::show);
    commands.register(
        "config-index", arguments -> new ShowConfigurationIndex(), configuration::showIndex);
    commands.register("config-plan", PreviewConfiguration::read, configuration::preview);
    commands.register(
        "config-plan-without", PreviewConfiguration::readWithRemovals, configuration::preview);
    commands.register("config-apply", ApplyConfiguration::read, configuration::apply);
    commands.register(
        CommandPermissions.SHOW_MASKED_CONFIGURATION,
        arguments -> new ShowConfiguration(),
        configuration::showMasked);
    commands.register(
        CommandPermissions.APPLY_RESOURCE_STATES,
        ApplyConfiguration::read,
        configuration::applyStates);
    commands.register("amend", OverrideConfiguration::read, configuration::override);
    commands.register("amend-for", ChangeLocation::read, locations::change);
    commands.register(LocationRequest.VERB, ChangeLocation::read, locations::change);
    commands.register("clear", ChangeLocation::readClear, locations::change);
    commands.register("cleanup", CleanUpResource::read, cleanup::cleanUp);
    commands.register(FencingConfirmationHandler.VERB, ConfirmPoweredOff::read, powerOff::confirm);
    commands.register(NodeStopHandler.VERB, StopNodes::read, new NodeStopHandler(this)::stop);
    commands.register("attribute-set", SetAttribute::read, attributes::set);
    commands.register("attribute-show", ShowAttributes::read, attributes::show);
    commands.register("ticket-set", SetTicket::read, new TicketCommandHandler(context)::set);
    commands.register(AgentToolHandler.VERB, AgentToolRequests::check, agentTools::handle);
    AgentCatalogueHandler agents = new AgentCatalogueHandler(survey);
    commands.register("agent-list", arguments -> new ListAgents(), agents::list);
    commands.register("agent-metadata", ShowAgentMetadata::read, agents::showMetadata);
    commands.register(
        StateExporter.VERB,
        arguments -> new StateExporter.ExportState(),
        new StateExporter(replicatedState)::export);
    commands.register(
        ExplanationHandler.VERB,
        ExplainSubject::read,
        new ExplanationHandler(context, replicatedState, rules, queryThread)::explain);
    commands.register("policy-plan", PreviewRules::read, rulesUpdate::preview);
    commands.register("policy-apply", ApplyRules::read, rulesUpdate::apply);

    return new CommandRouter(
        context,
        messageSender,
        pendingRequests,
        leadershipManager,
        powerOffConfirmation,
        status,
        rulesUpdate,
        agentQuestions,
        agentTools,
        stopRequests,
        observer.conditions(),
        new FencingDeviceTester(context, replicatedState, fencingService),
        replicatedState,
        commands);
  }
}
