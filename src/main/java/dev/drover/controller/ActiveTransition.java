package dev.drover.controller;

import dev.drover.controller.transition.ActionRecorder;
import dev.drover.controller.transition.ConcurrencyLimits;
import dev.drover.controller.transition.DependencyEditor;
import dev.drover.controller.transition.HeldActionFinder;
import dev.drover.controller.transition.MigrationTargets;
import dev.drover.controller.transition.NotificationRecorder;
import dev.drover.controller.transition.OwedNotifications;
import dev.drover.controller.transition.PacemakerActionOrder;
import dev.drover.controller.transition.PlannedNotifications;
import dev.drover.controller.transition.RemovedResourceOrder;
import dev.drover.controller.transition.RestartOrder;
import dev.drover.controller.transition.RunningProbes;
import dev.drover.controller.transition.Transition;
import dev.drover.controller.transition.UnfinishedOperation;
import dev.drover.model.AgentId;
import dev.drover.model.fact.Colocation;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StopReasons;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NotificationRound;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.LeaderToken;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusDraft;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A transition that is being carried out: the actions of a decision, and the notifications that
 * earlier transitions owe.
 */
final class ActiveTransition {
  /** The result of an action whose resource the decision does not know. */
  static final OperationResult UNKNOWN_RESOURCE_RESULT =
      new OperationResult(OperationResult.ERROR, 1, "the resource no longer exists");

  final LeaderToken token;
  final ActionRecorder recorder;
  final StopReasons stopReasons;
  final PlannedNotifications notifications;
  final PlanBasis basis;
  private final ExecutableDecision decision;
  private final Map<Integer, PlannedAgentCall> agentCalls;
  private final Transition transition;
  private final ConcurrencyLimits limits;
  private final Set<String> uncleanNodes;
  private final RunningProbes runningProbes;
  private final List<UnfinishedOperation> inherited;
  private final List<Instance> arriving;

  /** The resources, by the names that agents get, whose results may release held actions. */
  private final Set<String> awaitedResources = new HashSet<>();

  private boolean hasChangedAnything;

  /**
   * Creates a transition in which no action has started.
   *
   * @param state the state that the decision was made from
   * @param status the draft of that state, in which the notification rounds are updated
   */
  ActiveTransition(
      ExecutableDecision decision,
      LeaderToken token,
      ClusterState state,
      StatusDraft status,
      List<UnfinishedOperation> unfinished,
      List<Instance> probes) {
    this.decision = decision;
    this.token = token;
    inherited = unfinished;
    arriving = MigrationTargets.arriving(state);
    basis = new PlanBasis(state, decision);
    recorder = new ActionRecorder(decision.decision());
    stopReasons = new StopReasons(decision.decision().assessment());
    notifications =
        new PlannedNotifications(decision.decision(), recorder.names(), token.logText());
    agentCalls = new HashMap<>(decision.agentCalls());
    List<Action> actions = new ArrayList<>();
    List<NotificationRound> begunRounds = List.of();
    if (!status.notificationRounds().isEmpty()) {
      OwedNotifications owed = new OwedNotifications(decision, recorder.names());
      NotificationRecorder.carryOver(status, notifications, unfinished, owed::survives);
      begunRounds =
          status.notificationRounds().values().stream()
              .filter(NotificationRound::hasBegun)
              .toList();
      owed.createDueActions(begunRounds, unfinished)
          .forEach((action, call) -> {
            actions.add(action);
            agentCalls.put(action.id(), call);
          });
    }
    actions.addAll(
        PacemakerActionOrder.of(
            decision.decision().assessment(), decision.decision().transition()));
    DependencyEditor editor = new DependencyEditor(decision().transition());
    RemovedResourceOrder.apply(decision, state, recorder.names(), editor);
    List<Action> executed = decision().transition().executedActions();
    RunningProbes.releaseStops(executed, state, recorder.names(), editor);
    RestartOrder.apply(executed, recorder.names(), editor);
    TransitionGraph graph = editor.toGraph();
    transition = new Transition(graph, actions, executionPolicy().lastTasks());
    Set<Integer> held =
        HeldActionFinder.find(decision, recorder.names(), notifications, unfinished, begunRounds);
    transition.hold(held);
    holdDeparturesOf(MigrationTargets.unseen(state));
    holdOtherMigrations();
    runningProbes = new RunningProbes(decision, graph, recorder.names(), probes, state, unfinished);
    transition.hold(runningProbes.heldActions());
    if (!held.isEmpty() || !runningProbes.heldActions().isEmpty()) {
      unfinished.forEach(operation -> awaitedResources.add(operation.instance().resource()));
    }
    begunRounds.forEach(round -> {
      round.participants().forEach(instance -> awaitedResources.add(instance.resource()));
      round.targets().forEach(instance -> awaitedResources.add(instance.resource()));
    });
    limits = new ConcurrencyLimits(executionPolicy());
    uncleanNodes = Set.copyOf(decision.decision().assessment().uncleanNodes());
  }

  /**
   * A migration to another target does not continue the running one, and would replace its record.
   */
  private void holdOtherMigrations() {
    for (Action action : decision().transition().executedActions()) {
      Instance source =
          action.task() == Task.MIGRATE_TO ? recorder.names().instanceOf(action) : null;
      if (source != null
          && inherited.contains(new UnfinishedOperation(source, Task.MIGRATE_TO))
          && !arriving.contains(
              new Instance(
                  source.resource(), String.valueOf(action.parameters().get("migrate_target"))))) {
        transition.hold(Set.of(action.id()));
      }
    }
  }

  /** Keeps the targets of live migrations usable while the rules see nothing there. */
  private void holdDeparturesOf(List<Instance> arrivals) {
    for (Instance arrival : arrivals) {
      awaitedResources.add(arrival.resource());
      transition.hold(
          decision().transition().executedActions().stream()
              .filter(action -> mustWaitForArrival(action, arrival))
              .map(Action::id)
              .filter(id -> !precedesFencing(id))
              .collect(Collectors.toSet()));
    }
  }

  private boolean mustWaitForArrival(Action action, Instance arrival) {
    if (action.task() == Task.SHUT_DOWN) {
      return arrival.node().equals(action.node());
    }
    if (action.task() == Task.STOP) {
      return arrival.node().equals(action.resource());
    }
    return wouldJoin(action, arrival);
  }

  /** Whether an action brings a resource to one that it must be apart from. */
  private boolean wouldJoin(Action action, Instance arrival) {
    if (!action.task().isStartOrPromote() || action.kind() != ExecutorKind.RESOURCE) {
      return false;
    }
    String joining = recorder.names().agentName(Objects.requireNonNull(action.resource()));
    return decision.configuredColocations().stream()
        .filter(pair -> pair.score().isMinusInfinity())
        .filter(pair ->
            arrival.node().equals(action.node()) || !pair.nodeAttribute().equals(Colocation.NODE))
        .anyMatch(pair ->
            (contains(pair.dependent(), joining) && contains(pair.primary(), arrival.resource()))
                || (contains(pair.primary(), joining)
                    && contains(pair.dependent(), arrival.resource())));
  }

  private boolean contains(String whole, String agentName) {
    return Stream.ofNullable(recorder.names().assessment(whole))
        .flatMap(ResourceAssessment::primitives)
        .anyMatch(primitive -> recorder.names().agentName(primitive.id()).equals(agentName));
  }

  /** A lost guest is fenced by a stop of its machine, which may have to follow other stops. */
  private boolean precedesFencing(int id) {
    List<Action> actions = decision().transition().actions();
    Set<Integer> seen = new HashSet<>();
    Deque<Integer> open = new ArrayDeque<>(List.of(id));
    while (!open.isEmpty()) {
      int next = open.remove();
      if (seen.add(next)) {
        decision.order().forEachSuccessor(next, open::add);
      }
    }
    return seen.stream()
        .map(each -> actions.get(each - 1))
        .anyMatch(action -> action.task() == Task.FENCE && action.isExecuted());
  }

  /**
   * Returns the agent call for an action, or null if the decision does not know the resource.
   *
   * @param plannedOperation names the agent to call
   */
  @Nullable PlannedAgentCall agentCall(Action action, PlannedOperation plannedOperation) {
    PlannedAgentCall agentCall = agentCalls.get(action.id());
    if (agentCall == null) {
      return null;
    }
    NotificationRound round = roundOf(action);
    if (round != null) {
      agentCall = agentCall.withMeta(round.variables());
    }
    AgentId agent = plannedOperation.entry().agent();
    return agent == null
        ? agentCall
        : agentCall.withAgentAndParameters(agent, agentCall.parameters());
  }

  /** Returns the round of an action of the decision, as it was planned; null if it has none. */
  @Nullable NotificationRound roundOf(Action action) {
    return decision.agentCalls().containsKey(action.id()) ? notifications.roundOf(action) : null;
  }

  /** Whether an action is a notification that was answered already, or announces nothing. */
  boolean isNeedless(Action action, Instance instance, StatusDraft status) {
    NotificationRound round = roundOf(action);
    return round == null
        ? decision.agentCalls().containsKey(action.id()) && notifications.announcesNothing(action)
        : NotificationRecorder.isAnswered(status, round, instance, action);
  }

  /** Notes the end of an operation, and returns whether a new plan may release held actions. */
  boolean releasesHeldActions(Action ended, Instance instance) {
    if (isInEveryPlan(ended)) {
      return inherited.contains(new UnfinishedOperation(instance, ended.task()));
    }
    return (ended.task() == Task.MONITOR && runningProbes.probeEnded(instance))
        || awaitedResources.contains(instance.resource());
  }

  /** Whether an action has completed that may make another transition necessary. */
  boolean hasChangedAnything() {
    return hasChangedAnything;
  }

  /** Returns the names of the nodes that the rules consider unclean. */
  Set<String> uncleanNodes() {
    return uncleanNodes;
  }

  /** Returns the decision that the transition carries out. */
  Decision decision() {
    return decision.decision();
  }

  /** Whether the transition fences a node, now or later. */
  boolean includesFencing(String node) {
    return decision.decision().transition().executedActions().stream()
        .anyMatch(action -> action.kind() == ExecutorKind.FENCE && node.equals(action.node()));
  }

  /** Returns the guest nodes that the transition fences by stopping a resource. */
  List<String> guestsFencedByStopOf(String resource) {
    return decision.decision().assessment().nodes().stream()
        .filter(node -> resource.equals(node.container()))
        .map(NodeAssessment::name)
        .filter(guest ->
            decision.decision().transition().executedActions().stream()
                .anyMatch(action -> action.task() == Task.FENCE && guest.equals(action.node())))
        .toList();
  }

  /** Whether carrying out the transition changes the cluster, so that another one may be needed. */
  boolean hasEffect() {
    return decision.decision().transition().executedActions().stream().anyMatch(this::needsSequel);
  }

  /** Returns the limits and options that apply to the transition. */
  public ExecutionPolicy executionPolicy() {
    return decision.decision().executionPolicy();
  }

  /**
   * Starts the next action whose dependencies have finished, unless fencing, a concurrency limit or
   * the safety gate prevents it.
   */
  Optional<Action> startNextAction(OperationTracker operationTracker, Predicate<Action> isSafe) {
    return transition.startNext(
        action ->
            operationTracker.mayStart(action)
                && isWithinLimits(action, operationTracker)
                && isSafe.test(action),
        isSafe);
  }

  private boolean isWithinLimits(Action action, OperationTracker operationTracker) {
    return !limits.applyTo(action)
        || operationTracker.isRunning(action)
        || isOfConnection(action)
        || limits.allows(action, operationTracker.runningOperations());
  }

  /** No limit may delay these: a node is fenced if its connection is lost while it migrates. */
  private boolean isOfConnection(Action action) {
    PlannedAgentCall call = agentCalls.get(action.id());
    return call != null && call.agent().isRemoteConnection();
  }

  void finish(Action action, boolean asExpected) {
    transition.finish(action, asExpected);
    hasChangedAnything |= needsSequel(action);
  }

  /**
   * Notifications do not count: those of an instance that cannot stop would be repeated for ever.
   */
  private boolean needsSequel(Action action) {
    return !action.isWithoutEffect() && !isInEveryPlan(action);
  }

  /**
   * Whether the rules may plan an action again although it has succeeded: the cancellation of a
   * failed monitor, or the stop on the target of a migration whose source is not fenced yet.
   */
  private boolean isInEveryPlan(Action action) {
    return action.task() == Task.CANCEL
        || (action.task() == Task.STOP
            && arriving.stream()
                .anyMatch(instance -> instance.equals(recorder.names().instanceOf(action))));
  }

  Transition.State state() {
    return transition.state();
  }
}
