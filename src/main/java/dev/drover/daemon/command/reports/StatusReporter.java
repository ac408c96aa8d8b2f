package dev.drover.daemon.command.reports;

import dev.drover.analysis.diagnosis.ClusterProblemFinder;
import dev.drover.analysis.diagnosis.RunningMachines;
import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.analysis.observation.NodeCondition;
import dev.drover.controller.DecisionFailedException;
import dev.drover.controller.PairSlots;
import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.QueryThread;
import dev.drover.daemon.command.ReaderResponseMasking;
import dev.drover.daemon.command.agents.AgentQueryHandler;
import dev.drover.daemon.command.surveys.CheckStateSurvey;
import dev.drover.daemon.command.surveys.ClusterObserver;
import dev.drover.daemon.command.surveys.OwnStateSurvey;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.leader.NodeListUpdater;
import dev.drover.daemon.membership.ReachableNodes;
import dev.drover.format.report.ClusterStatusData;
import dev.drover.format.report.ClusterStatusData.DaemonState;
import dev.drover.format.report.ClusterStatusData.FailCountEntry;
import dev.drover.format.report.ClusterStatusData.LinkState;
import dev.drover.format.report.ClusterStatusJson;
import dev.drover.format.report.ClusterStatusReport;
import dev.drover.format.report.FailedOperation;
import dev.drover.format.report.MonitoringStatusXml;
import dev.drover.format.report.ReadinessReport;
import dev.drover.format.report.ServiceChange;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.CheckState;
import dev.drover.model.status.ClusterReadiness;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.PairTakeover;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import dev.drover.protocol.ResponseData;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.ClusterStateSnapshot.LastChange;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.StopOption;
import dev.drover.transport.peer.SiteConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats the cluster's status as this member knows it. On the event loop only. */
public final class StatusReporter {
  /** The status waits this long for a machine without power. */
  private static final Duration PROBE_TIMEOUT = Duration.ofMillis(400);

  /** Limits the probes of one request, so that they delay none of the failure detector. */
  private static final int MAX_PROBED_NODES = 16;

  private final CommandDependencies dependencies;
  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final ClusterObserver observer;
  private final QueryThread queryThread;

  public StatusReporter(
      CommandDependencies dependencies, ClusterObserver observer, QueryThread queryThread) {
    this.queryThread = queryThread;
    this.dependencies = dependencies;
    this.observer = observer;
    this.context = dependencies.context();
    this.replicatedState = dependencies.replicatedState();
  }

  public void show(ShowStatus command, LeaderCommandContext request) {
    respond(command, request.leader(), request.respond());
  }

  /**
   * Responds with the status.
   *
   * @param activeLeader null if this member does not lead: the last replicated state is shown then
   */
  public void respond(
      ShowStatus command, @Nullable ActiveLeader activeLeader, Consumer<CommandResponse> respond) {
    if (activeLeader == null) {
      new OwnStateSurvey(dependencies)
          .complete(observer.stateWithoutLeader(), state -> respond(command, state, null, respond));
    } else {
      respond(command, activeLeader.clusterController().state(), activeLeader, respond);
    }
  }

  private void respond(
      ShowStatus command,
      ClusterState state,
      @Nullable ActiveLeader activeLeader,
      Consumer<CommandResponse> respond) {
    CompletableFuture<List<CheckState>> checks = findCheckStates(command, state);
    Function<RunningMachines, ClusterStatusData> data =
        statusData(command, state, activeLeader, checks::join);
    ClusterReadiness readiness =
        command.showsOnlyProblems() && !command.addsReadiness()
            ? null
            : dependencies.readiness().current();
    context
        .loop()
        .whenComplete(
            findRunningMachines(state).thenCombine(checks, (machines, states) -> machines),
            machines ->
                queryThread.answer(
                    () ->
                        format(command, () -> data.apply(machines), state, readiness)
                            .withData(ResponseData.EMPTY),
                    respond));
  }

  private CompletableFuture<List<CheckState>> findCheckStates(
      ShowStatus command, ClusterState state) {
    boolean showsChecks =
        !command.isXml() && !command.showsOnlyProblems() && command.part() == null;
    return showsChecks
        ? new CheckStateSurvey(dependencies).ask(state)
        : CompletableFuture.completedFuture(List.of());
  }

  /** Probes the unreachable nodes, beginning with those on which services may run. */
  private CompletableFuture<RunningMachines> findRunningMachines(ClusterState state) {
    ReachableNodes reachable = dependencies.membership().reachableNodes();
    List<String> nodes = context.site().nodeList().names();
    Set<String> withDaemon =
        nodes.stream()
            .filter(node -> node.equals(context.node()) || reachable.sendsHeartbeats(node))
            .collect(Collectors.toSet());
    Set<String> idle =
        nodes.stream()
            .filter(node -> !withDaemon.contains(node) && NodeListUpdater.runsNothing(state, node))
            .collect(Collectors.toSet());
    List<String> unreachable =
        nodes.stream()
            .filter(node -> !withDaemon.contains(node))
            .sorted(Comparator.comparing(idle::contains))
            .limit(MAX_PROBED_NODES)
            .toList();
    return dependencies
        .machineProbe()
        .probe(unreachable, PROBE_TIMEOUT)
        .thenApply(answers -> new RunningMachines(withDaemon, answers));
  }

  private static CommandResponse format(
      ShowStatus command,
      Supplier<ClusterStatusData> findData,
      ClusterState state,
      @Nullable ClusterReadiness readiness) {
    ClusterStatusData data;
    try {
      data = findData.get();
    } catch (DecisionFailedException failure) {
      String text = String.valueOf(failure.getMessage());
      return formatProblems(
          command,
          List.of(
              ClusterProblem.error(
                  ProblemId.RULES_FAILED,
                  ClusterProblem.CLUSTER,
                  text,
                  RemedyKind.READ_OWN_LOG.of())),
          null);
    }
    if (command.isXml()) {
      String xml = MonitoringStatusXml.of(data, state, ReaderResponseMasking.secrets(state));
      return xml.length() <= AgentQueryHandler.MAX_LENGTH
          ? CommandResponse.ok(xml)
          : CommandResponse.invalid(
              "the XML has more than %d characters%nhint: use `--output-as=json`"
                  .formatted(AgentQueryHandler.MAX_LENGTH));
    }
    if (command.showsOnlyProblems()) {
      return formatProblems(command, data.problems(), readiness);
    }
    if (command.isJson()) {
      List<ServiceChange> changes = ServiceChange.findAll(data.assessment(), state.status());
      return CommandResponse.ok(ClusterStatusJson.of(data, changes, readiness));
    }
    ClusterStatusReport.Part part = command.part();
    if (part != null) {
      return CommandResponse.ok(ClusterStatusReport.ofPart(data, part));
    }
    Set<ClusterStatusReport.Detail> details =
        command.isFull()
            ? EnumSet.allOf(ClusterStatusReport.Detail.class)
            : EnumSet.noneOf(ClusterStatusReport.Detail.class);
    return CommandResponse.ok(ClusterStatusReport.of(data, details, readiness));
  }

  private static CommandResponse formatProblems(
      ShowStatus command, List<ClusterProblem> problems, @Nullable ClusterReadiness readiness) {
    return CommandResponse.of(
        problems.isEmpty() ? CommandResponse.OK : CommandResponse.REJECTED,
        command.isJson()
            ? ClusterStatusJson.ofProblems(problems, readiness)
            : ReadinessReport.withProblems(problems, readiness));
  }

  /**
   * Returns the status, which any thread may complete: to find the reasons takes another decision.
   */
  private Function<RunningMachines, ClusterStatusData> statusData(
      ShowStatus command,
      ClusterState state,
      @Nullable ActiveLeader activeLeader,
      Supplier<List<CheckState>> checks) {
    String leader = activeLeader == null ? null : context.node();
    Instant now = context.clock().instant();
    Supplier<ExecutableDecision> decide = dependencies.rules().decideForStatus(state, now);
    Function<Decision, ClusterObservation> observe = observer.observe(state, leader, activeLeader);
    ClusterStateSnapshot snapshot = replicatedState.current().snapshot();
    Function<Decision, DecisionExplanation> explain = explainer(now);
    List<DaemonState> daemons = daemons(command);
    List<String> warnings = warnings();
    PairTakeover pair = activeLeader == null ? null : findTakeover(state, now);
    return machines -> {
      Decision decision = decide.get().decision();
      ClusterObservation observation = observe.apply(decision);

      LastChange lastChange = snapshot.lastChange();
      return new ClusterStatusData(
          context.site().cluster(),
          decision.assessment(),
          leader,
          observation.votes(),
          observation.now(),
          lastChange == null ? null : Instant.ofEpochMilli(lastChange.time()),
          lastChange == null ? null : lastChange.author(),
          FailedOperation.of(state.status()),
          FailCountEntry.of(state.status()),
          checks.get(),
          observation.fencingHistory(),
          snapshot.overrides().stream().map(ConfigurationOverride::describe).toList(),
          snapshot.overrides().stream()
              .filter(override -> override.endsAt() != null)
              .map(ConfigurationOverride::describe)
              .toList(),
          snapshot.overrides().stream()
              .filter(StopOption::isStop)
              .filter(stop -> hasSubject(stop, state))
              .map(StatusReporter::toEntry)
              .toList(),
          daemons,
          warnings,
          machines.addTo(ClusterProblemFinder.find(observation)).stream()
              .map(observation.hosts()::applyTo)
              .toList(),
          explain.apply(decision).stoppedResources(),
          pair);
    };
  }

  private @Nullable PairTakeover findTakeover(ClusterState state, Instant now) {
    List<String> members = context.site().memberNames();
    boolean fencesInPair =
        members.size() == 2
            && dependencies.failover().isTwoMemberCluster()
            && FencingService.isEnabled(state.configuration(), now);
    return fencesInPair ? new PairSlots(state, members, now).describe().orElse(null) : null;
  }

  /** The stop of a resource that a file omits waits for a file that has it again. */
  private static boolean hasSubject(ConfigurationOverride stop, ClusterState state) {
    return stop.kind() != ConfigurationOverride.Kind.RESOURCE_OPTION
        || state.configuration().findResource(stop.target()).isPresent();
  }

  private static ClusterStatusData.StopEntry toEntry(ConfigurationOverride stop) {
    Long time = stop.changedAt();
    return new ClusterStatusData.StopEntry(
        stop.target().isEmpty() ? null : stop.target(),
        stop.name(),
        String.valueOf(stop.value()),
        StopOption.describe(stop),
        stop.author(),
        time == null ? null : Instant.ofEpochMilli(time));
  }

  /**
   * Returns what finds the reasons for a decision, on any thread. A member of a pair fences without
   * quorum, so meanwhile the reasons are those of its own decision.
   */
  private Function<Decision, DecisionExplanation> explainer(Instant now) {
    ClusterState ownState = dependencies.failover().stateToExplain().orElse(null);
    if (ownState == null) {
      ClusterStateSnapshot snapshot = replicatedState.current().snapshot();
      return decision -> decision.explanation().withFencingErrors(snapshot.findFencingErrors());
    }
    Supplier<ExecutableDecision> decide = dependencies.rules().decideForStatus(ownState, now);
    Map<String, String> errors = dependencies.failover().fencingErrors();
    return withoutQuorum -> decide.get().decision().explanation().withFencingErrors(errors);
  }

  private List<String> warnings() {
    String problem = dependencies.rules().problem();
    return problem == null
        ? List.of()
        : List.of(
            "The cluster's rules are not in use: %s; replace them with `drover policy apply`"
                .formatted(problem.replaceAll("\\s*\n\\s*", "; ")));
  }

  /**
   * Returns the daemons of members and worker nodes. The short status omits worker nodes with
   * working links, because there may be a thousand.
   */
  private List<DaemonState> daemons(ShowStatus command) {
    boolean isComplete = command.isFull() || command.isJson();
    Stream<DaemonState> members =
        context.site().members().stream()
            .map(member -> daemon(member.name(), activity(member), command));
    Stream<DaemonState> workerNodes =
        context.site().workerNodes().stream()
            .map(name -> daemon(name, Activity.WORKER_NODE, command))
            .filter(daemon -> isComplete || !daemon.links().stream().allMatch(LinkState::isUp));
    return Stream.concat(members, workerNodes).toList();
  }

  private Activity activity(SiteConfiguration.Member member) {
    if (member.name().equals(dependencies.leadershipManager().leader())) {
      return Activity.LEADER;
    }
    return member.isWitness() ? Activity.WITNESS : Activity.FOLLOWER;
  }

  private DaemonState daemon(String name, Activity activity, ShowStatus command) {
    if (name.equals(context.node())) {
      return new DaemonState(name, activity.wordFor(command), NodeCondition.RELEASE, List.of());
    }
    List<LinkState> links = observer.linksTo(name);
    long up = links.stream().filter(LinkState::isUp).count();
    String state =
        up == 0
            ? Activity.UNREACHABLE.wordFor(command)
            : "%s, %d of %d links".formatted(activity.wordFor(command), up, links.size());
    return new DaemonState(name, state, up == 0 ? null : observer.releaseOf(name), links);
  }

  /** The state of a daemon. Programs read the words in JSON, so those never change. */
  private enum Activity {
    LEADER("leader", "coordinates"),
    FOLLOWER("follower", "follows"),
    WITNESS("witness", "votes"),
    WORKER_NODE("worker node", "runs resources"),
    UNREACHABLE("unreachable", "not reached");

    private final String text;
    private final String json;

    Activity(String text, String json) {
      this.text = text;
      this.json = json;
    }

    String wordFor(ShowStatus command) {
      return command.isJson() ? json : text;
    }
  }
}
