package dev.drover.daemon.command.routing;

import dev.drover.analysis.observation.NodeCondition;
import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.LogEntryAppender;
import dev.drover.daemon.command.PreviewThreads;
import dev.drover.daemon.command.QueryThread;
import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.command.agents.AgentAttributeHandler;
import dev.drover.daemon.command.agents.AgentEligibilityHandler;
import dev.drover.daemon.command.agents.AgentQueryHandler;
import dev.drover.daemon.command.agents.AgentToolHandler;
import dev.drover.daemon.command.changes.AttributeCommandHandler;
import dev.drover.daemon.command.changes.CleanupHandler;
import dev.drover.daemon.command.changes.CommandForecasts;
import dev.drover.daemon.command.changes.ConfigurationCommandHandler;
import dev.drover.daemon.command.changes.DepartureFinisher;
import dev.drover.daemon.command.changes.EligibilityCommandHandler;
import dev.drover.daemon.command.changes.EndedOverrideRemover;
import dev.drover.daemon.command.changes.FileDefaultsStarter;
import dev.drover.daemon.command.changes.LocationCommandHandler;
import dev.drover.daemon.command.changes.MigrationHandler;
import dev.drover.daemon.command.changes.PolicyHistoryRepair;
import dev.drover.daemon.command.changes.ReadinessHandler;
import dev.drover.daemon.command.changes.RestartFinisher;
import dev.drover.daemon.command.changes.RestartHandler;
import dev.drover.daemon.command.changes.RulesTrialHandler;
import dev.drover.daemon.command.changes.RulesTrialHandler.Candidate;
import dev.drover.daemon.command.changes.RulesUpdateHandler;
import dev.drover.daemon.command.changes.SwitchoverFinisher;
import dev.drover.daemon.command.changes.SwitchoverHandler;
import dev.drover.daemon.command.changes.TicketCommandHandler;
import dev.drover.daemon.command.changes.VerificationHandler;
import dev.drover.daemon.command.check.ClusterFileCheck;
import dev.drover.daemon.command.check.WatchdogLevelCheck;
import dev.drover.daemon.command.nodes.FencingConfirmationHandler;
import dev.drover.daemon.command.nodes.FencingRequestHandler;
import dev.drover.daemon.command.nodes.LogSalvageHandler;
import dev.drover.daemon.command.nodes.NodeChangeHandler;
import dev.drover.daemon.command.nodes.NodeStopHandler;
import dev.drover.daemon.command.nodes.PowerOffCheck;
import dev.drover.daemon.command.reports.ActivityHandler;
import dev.drover.daemon.command.reports.EventFormatter;
import dev.drover.daemon.command.reports.ExplanationHandler;
import dev.drover.daemon.command.reports.JournalHandler;
import dev.drover.daemon.command.reports.RecordingHandler;
import dev.drover.daemon.command.reports.StateExporter;
import dev.drover.daemon.command.reports.StatusReporter;
import dev.drover.daemon.command.surveys.AgentCatalogueHandler;
import dev.drover.daemon.command.surveys.CheckTrialHandler;
import dev.drover.daemon.command.surveys.ClusterObserver;
import dev.drover.daemon.command.surveys.EndpointSurvey;
import dev.drover.daemon.command.surveys.ExaminationHandler;
import dev.drover.daemon.command.surveys.FencingDeviceTester;
import dev.drover.daemon.command.surveys.NodeSurvey;
import dev.drover.daemon.command.surveys.OwnStateSurvey;
import dev.drover.daemon.command.surveys.PrivateParameterSurvey;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.daemon.membership.Membership;
import dev.drover.daemon.membership.ReachableNodes;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.daemon.noquorum.ElectingMajority;
import dev.drover.daemon.pair.PowerOffConfirmation;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.daemon.rules.RulesOrigin;
import dev.drover.daemon.signer.SkipWaitHandler;
import dev.drover.protocol.ArgumentBinding;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.CommandArguments;
import dev.drover.protocol.MemberRequest;
import dev.drover.protocol.MemberRequest.ClientLeft;
import dev.drover.protocol.MemberRequest.CompileRules;
import dev.drover.protocol.MemberRequest.CompileStoredRules;
import dev.drover.protocol.MemberRequest.NodeQuestion;
import dev.drover.protocol.MemberRequest.RecordDeviceTest;
import dev.drover.protocol.MemberRequest.ShowCondition;
import dev.drover.protocol.MemberRequest.ShowFollowedLeader;
import dev.drover.protocol.MemberRequest.ShowOwnState;
import dev.drover.protocol.MemberRequest.ShowPolicyHistory;
import dev.drover.protocol.MemberRequest.StopDaemon;
import dev.drover.protocol.MemberRequests;
import dev.drover.protocol.OperatorRequest.ShowEvents;
import dev.drover.protocol.OperatorRequest.TestDevice;
import dev.drover.protocol.ResponseData;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Creates the handlers of one member, to which {@link CommandTable} assigns the commands. */
final class CommandHandlers {
  final CommandDependencies.LocalNode localNode;
  final ElectingMajority electingMajority;
  final OwnStateSurvey ownStates;
  final ReplicatedState replicatedState;
  final StatusReporter status;
  final ExplanationHandler explanations;
  final JournalHandler journals;
  final ReadinessHandler readiness;
  final StateExporter exporter;
  final RecordingHandler recordings;
  final ActivityHandler activity;
  final ConfigurationCommandHandler configuration;
  final VerificationHandler verification;
  final LocationCommandHandler locations;
  final SwitchoverHandler switchovers;
  final RestartHandler restarts;
  final RulesTrialHandler rulesTrials;
  final RulesUpdateHandler rulesUpdate;
  private final PolicyHistoryRepair policyHistory;
  private final ClusterRules clusterRules;
  final CleanupHandler cleanup;
  final CheckTrialHandler checkTrials;
  final SkipWaitHandler waits;
  final EligibilityCommandHandler eligibility;
  final MigrationHandler migration;
  final AttributeCommandHandler attributes;
  final TicketCommandHandler tickets;
  final CommandForecasts forecasts;
  final NodeStopHandler nodeStops;
  final FencingRequestHandler fencingRequests;
  final NodeChangeHandler nodeChanges;
  final PowerOffCheck powerOffCheck;
  final FencingConfirmationHandler fencingConfirmation;
  final PowerOffConfirmation leaderlessConfirmation;
  final LogSalvageHandler logSalvage;
  final FencingDeviceTester deviceTester;
  final ExaminationHandler examinations;
  final AgentToolHandler agentTools;
  final AgentCatalogueHandler agentCatalogue;
  final WaitingClients clients = new WaitingClients();

  CommandHandlers(CommandDependencies dependencies, ClusterObserver observer) {
    NodeContext context = dependencies.context();
    ClusterRules rules = dependencies.rules();
    clusterRules = rules;
    Membership membership = dependencies.membership();
    ReachableNodes reachableNodes = membership.reachableNodes();
    NodeProtocolVersions versions = dependencies.messaging().protocolVersions();
    LeadershipManager leadership = dependencies.leadershipManager();
    LogEntryAppender appender =
        new LogEntryAppender(context, membership.log(), dependencies.replicatedState());
    QueryThread queryThread = new QueryThread("operator-queries", context);
    NodeSurvey survey = new NodeSurvey(dependencies);
    localNode = dependencies.localNode();
    this.electingMajority = dependencies.electingMajority();
    this.ownStates = new OwnStateSurvey(dependencies);
    replicatedState = dependencies.replicatedState();
    StoredConfiguration stored =
        new StoredConfiguration(context, replicatedState, appender, versions);
    status = new StatusReporter(dependencies, observer, queryThread);
    explanations = new ExplanationHandler(dependencies, observer, queryThread);
    journals = new JournalHandler(observer, survey, versions, queryThread, context);
    PreviewThreads outageThreads = PreviewThreads.withSpare("outages", context);
    forecasts =
        new CommandForecasts(context, dependencies.readiness().reader(), stored, outageThreads);
    readiness = new ReadinessHandler(context, dependencies.readiness(), stored, outageThreads);
    EndpointSurvey endpoints = new EndpointSurvey(survey, context.node());
    SwitchoverFinisher finisher =
        new SwitchoverFinisher(
            context, stored, rules, leadership, endpoints, dependencies.examinations());
    switchovers =
        new SwitchoverHandler(
            context, dependencies.readiness().reader(), stored, outageThreads, finisher, endpoints);
    RestartFinisher restartFinisher = new RestartFinisher(context, stored, leadership, finisher);
    restarts =
        new RestartHandler(
            context,
            dependencies.readiness().reader(),
            stored,
            outageThreads,
            finisher,
            restartFinisher);
    migration = new MigrationHandler(dependencies, survey, stored, forecasts);
    exporter = new StateExporter(replicatedState, rules, queryThread);
    PrivateParameterSurvey privateParameters = new PrivateParameterSurvey(survey);
    recordings =
        new RecordingHandler(context, replicatedState, rules.recorder(), privateParameters);
    activity =
        new ActivityHandler(
            context,
            replicatedState,
            leadership,
            dependencies.leaderLossHandler(),
            membership.contacts(),
            queryThread);
    verification = new VerificationHandler(context, stored, rules, survey, forecasts);
    locations = new LocationCommandHandler(context, stored, rules, verification, forecasts);
    configuration =
        new ConfigurationCommandHandler(
            context,
            stored,
            new ClusterFileCheck(() -> context.site().memberNames(), versions),
            new WatchdogLevelCheck(context),
            leadership,
            privateParameters,
            verification,
            locations,
            migration);
    rulesTrials = new RulesTrialHandler(context, replicatedState, rules);
    rulesUpdate =
        new RulesUpdateHandler(
            context,
            rulesTrials,
            versions,
            reachableNodes,
            dependencies.messaging().pendingRequests(),
            appender);
    cleanup = new CleanupHandler(context.clock(), rules);
    checkTrials = new CheckTrialHandler(context, stored, rules, survey, queryThread);
    eligibility = new EligibilityCommandHandler(stored, leadership.eligibility());
    waits = new SkipWaitHandler(context.clock(), rules);
    attributes = new AttributeCommandHandler(context, leadership);
    tickets = new TicketCommandHandler(context, forecasts);
    nodeStops = new NodeStopHandler(dependencies);
    fencingRequests = new FencingRequestHandler(dependencies, versions, nodeStops);
    nodeChanges = new NodeChangeHandler(dependencies);
    powerOffCheck = new PowerOffCheck(context, reachableNodes, dependencies.machineProbe());
    fencingConfirmation =
        new FencingConfirmationHandler(
            context,
            membership.log(),
            membership.voters(),
            reachableNodes,
            localNode.fencingService(),
            leadership.eligibility());
    leaderlessConfirmation =
        new PowerOffConfirmation(
            context, membership, localNode.fencingService(), dependencies.failover(), leadership);
    logSalvage = new LogSalvageHandler(context, membership.log(), leadership.eligibility());
    deviceTester = new FencingDeviceTester(dependencies);
    examinations = new ExaminationHandler(dependencies, queryThread);
    agentTools =
        new AgentToolHandler(
            new AgentAttributeHandler(context, stored, attributes),
            new AgentQueryHandler(context, rules, reachableNodes),
            new AgentEligibilityHandler(context, stored, leadership.eligibility()),
            replicatedState,
            reachableNodes);
    agentCatalogue = new AgentCatalogueHandler(survey);
    policyHistory = new PolicyHistoryRepair(dependencies, appender);
    policyHistory.start();
    new FileDefaultsStarter(context, stored, () -> leadership.activeLeader() != null).start();
    new EndedOverrideRemover(
            context,
            stored,
            () -> leadership.activeLeader() != null,
            finisher,
            restartFinisher,
            new DepartureFinisher(context, stored, rules, leadership, finisher))
        .start();
  }

  void showEvents(ShowEvents command, LeaderCommandContext request) {
    request.respond(
        EventFormatter.toResponse(replicatedState.current().snapshot().events(), command));
  }

  void answerMember(
      CommandRequest command, Consumer<CommandResponse> respond, Future<?> disconnection) {
    MemberRequest request = MemberRequests.read(command);
    if (request instanceof NodeQuestion question) {
      localNode.agentQuestions().handle(question, respond);
    } else if (request instanceof StopDaemon stop) {
      localNode.stopRequests().handle(stop, command.requester(), respond);
    } else if (request instanceof ShowCondition) {
      showCondition(respond);
    } else if (request instanceof ShowFollowedLeader) {
      respond.accept(electingMajority.showFollowedLeader());
    } else if (request instanceof ShowOwnState) {
      respond.accept(ownStates.answer());
    } else if (request instanceof CompileRules rules) {
      rulesTrials.answer(
          new Candidate(rules.files(), RulesOrigin.NEW, rules.tried()), disconnection, respond);
    } else if (request instanceof CompileStoredRules rules) {
      rulesTrials.answer(
          new Candidate(rules.files(), RulesOrigin.STORED, rules.tried()), disconnection, respond);
    } else if (request instanceof ShowPolicyHistory question) {
      respond.accept(policyHistory.answer(question));
    } else if (request instanceof ClientLeft notice) {
      clients.clientLeft(notice);
      respond.accept(CommandResponse.ok(""));
    } else if (request instanceof RecordDeviceTest test) {
      examinations.recordDeviceTest(test, respond);
    } else {
      respond.accept(CommandResponse.unknown(command.command()));
    }
  }

  private void showCondition(Consumer<CommandResponse> respond) {
    NodeCondition condition = localNode.condition().get();
    var data =
        ResponseData.ofDaemon(
            NodeCondition.RELEASE, condition.disabledUnit(), clusterRules.describeLoadFailure());
    respond.accept(CommandResponse.ok(condition.toText()).withData(data));
  }

  void testDevice(CommandRequest command, Consumer<CommandResponse> respond) {
    deviceTester.run(
        ArgumentBinding.read(TestDevice.class, new CommandArguments(command.arguments())), respond);
  }
}
