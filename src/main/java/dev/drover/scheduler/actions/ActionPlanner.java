package dev.drover.scheduler.actions;

import dev.drover.model.ResourceKind;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.model.fact.BundleReplica;
import dev.drover.model.fact.CancelRecurring;
import dev.drover.model.fact.ClearFailCount;
import dev.drover.model.fact.DeleteHistoryDirectly;
import dev.drover.model.fact.DeleteHistoryOnNode;
import dev.drover.model.fact.DependencyType;
import dev.drover.model.fact.LockedToNode;
import dev.drover.model.fact.Migrate;
import dev.drover.model.fact.Online;
import dev.drover.model.fact.Operation;
import dev.drover.model.fact.ProbeAgain;
import dev.drover.model.fact.RunRecurring;
import dev.drover.model.fact.RunRecurringForStopped;
import dev.drover.model.fact.StopForAgentChange;
import dev.drover.model.fact.TaskOrderInSamePlace;
import dev.drover.model.fact.UnconditionalStop;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.assessment.EvaluatedHistories;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.facts.PrimitiveDefinition;
import dev.drover.scheduler.ordering.ActionOrderer;
import dev.drover.scheduler.ordering.CollectiveActions;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.OrderingInput;
import dev.drover.scheduler.ordering.draft.TaskDependency;
import dev.drover.scheduler.resources.NodesByResource;
import dev.drover.scheduler.resources.Placement;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates all actions that the rules want or that a dependency may require, and orders them. */
public final class ActionPlanner {
  private final EvaluatedHistories evaluatedHistories;
  private final OrderingInput orderingInput;
  private final RuleSession session;
  private final DecisionInput decisionInput;
  private final ActionRequests actionRequests;
  private final ActionRegistry actions;
  private final ActionTimeouts timeouts;
  private final List<TaskDependency> taskDependencies = new ArrayList<>();

  public ActionPlanner(
      DecisionInput decisionInput,
      EvaluatedHistories evaluatedHistories,
      OrderingInput orderingInput,
      RuleSession session) {
    this.decisionInput = decisionInput;
    this.evaluatedHistories = evaluatedHistories;
    this.orderingInput = orderingInput;
    this.session = session;
    this.actionRequests = ActionRequests.of(session, orderingInput.nodes().keySet());
    this.actions = new ActionRegistry(orderingInput);
    this.timeouts = new ActionTimeouts(decisionInput, session);
  }

  /**
   * Creates the actions. The rule session can be closed afterwards.
   *
   * @param dependencies creates the task dependencies that the rules concluded
   */
  public void createActions(Function<ActionRegistry, List<TaskDependency>> dependencies) {
    CollectiveActions collectiveActions = new CollectiveActions(actions, orderingInput);
    FencingActions fencingActions =
        new FencingActions(actions, orderingInput, collectiveActions, session);
    fencingActions.createFencingForReportedReasons();
    taskDependencies.addAll(dependencies.apply(actions));
    UnfencingActions unfencingActions =
        new UnfencingActions(actions, orderingInput, taskDependencies, session);
    unfencingActions.createUnfencingActions();
    createFailCountClearings(true);
    new ActiveMonitorAndRecoveryActions(actions, onlineNodes(), actionRequests.recoveryTasks())
        .create(evaluatedHistories.entries());
    actionRequests.agentChanges().forEach(this::createStopForAgentChange);
    createHistoryDeletions();
    new ChangedDefinitionActions(actions, decisionInput, orderingInput, taskDependencies)
        .create(session);
    createFailCountClearings(false);
    createDirectHistoryDeletions();
    actionRequests.agentChanges().forEach(this::createStartAfterAgentChange);
    NodesByResource toProbeAgain =
        evaluatedHistories.resourcesToProbeAgain(session.facts(ProbeAgain.class));
    new ProbeActions(
            actions,
            orderingInput,
            taskDependencies,
            evaluatedHistories.knownNodes(),
            toProbeAgain,
            session)
        .createProbes();
    for (ScheduledResource root : orderingInput.roots()) {
      if (root.kind() == ResourceKind.BUNDLE) {
        createBundleActions(root, collectiveActions);
      } else {
        root.primitives().forEach(this::createPrimitiveActions);
        collectiveActions.create(root);
      }
    }
    RemoteNodeActions remoteNodeActions =
        new RemoteNodeActions(actions, orderingInput, taskDependencies, session);
    remoteNodeActions.orderRemoteActions();
    unfencingActions.orderAndStoreDigests();
    markShutdownLocks();
    fencingActions.createFencingAndShutdowns();
    remoteNodeActions.createMaintenanceUpdate();
    new SharedLocationOrderer(actions, orderingInput, decisionInput, taskDependencies, session)
        .order(session.facts(TaskOrderInSamePlace.class));
  }

  /** Orders the created actions and builds the transition graph. */
  public ActionOrderer.OrderedActions order() {
    return ActionOrderer.order(actions, taskDependencies, orderingInput, timeouts::of);
  }

  /**
   * Returns the nodes that may already run resources. Remote nodes that are yet to be connected are
   * not among them.
   */
  private Set<String> onlineNodes() {
    Set<String> online = session.values(Online.class, Online::node);
    return online;
  }

  /**
   * Creates the actions of each replica, from its address to its connection, and then those of the
   * service in the containers.
   */
  private void createBundleActions(ScheduledResource bundle, CollectiveActions collectiveActions) {
    Map<String, ScheduledResource> partsById = new HashMap<>();
    bundle.members().forEach(part -> partsById.put(part.id(), part));
    for (BundleReplica replica : orderingInput.bundles().getOrDefault(bundle.id(), List.of())) {
      createIfPresent(partsById.get(replica.address()));
      createIfPresent(partsById.get(replica.container()));
      createIfPresent(partsById.get(replica.connection()));
    }
    collectiveActions.createContainerActions(bundle);
    for (ScheduledResource member : bundle.members()) {
      if (!member.isPrimitive()) {
        member.primitives().forEach(this::createPrimitiveActions);
        collectiveActions.create(member);
      }
    }
    collectiveActions.createServiceActions(bundle);
  }

  private void createIfPresent(@Nullable ScheduledResource part) {
    if (part != null) {
      createPrimitiveActions(part);
    }
  }

  private void createPrimitiveActions(ScheduledResource scheduledResource) {
    PrimitiveState primitiveState = orderingInput.stateOf(scheduledResource);
    Placement placement = orderingInput.placementOf(scheduledResource);
    createUnconditionalStops(scheduledResource);
    new StartStopPromoteActions(
            actions, actionRequests, scheduledResource, primitiveState, placement)
        .create();
    RecurringActions recurringActions =
        new RecurringActions(
            actions, orderingInput, taskDependencies, scheduledResource, primitiveState, placement);
    for (RunRecurring runRecurring :
        sortByConfiguration(
            scheduledResource,
            actionRequests.recurringOperations(),
            RunRecurring::operation,
            RunRecurring::node)) {
      recurringActions.create(runRecurring);
    }
    for (CancelRecurring request :
        sortByConfiguration(
            scheduledResource,
            actionRequests.cancellations(),
            CancelRecurring::operation,
            CancelRecurring::node)) {
      recurringActions.cancel(request);
    }
    for (RunRecurringForStopped request :
        sortByConfiguration(
            scheduledResource,
            actionRequests.recurringForStopped(),
            RunRecurringForStopped::operation,
            RunRecurringForStopped::node)) {
      recurringActions.createForStoppedRole(request);
    }
    Migrate migrate = actionRequests.migrations().get(scheduledResource.id());
    if (migrate != null) {
      new MigrationActions(actions, orderingInput, taskDependencies, scheduledResource)
          .create(migrate);
    }
  }

  /**
   * Sorts facts by the configuration order of their operations, then by node name. The rules return
   * facts in an arbitrary order.
   */
  private <F> List<F> sortByConfiguration(
      ScheduledResource scheduledResource,
      Map<String, List<F>> facts,
      Function<F, Operation> operation,
      Function<F, String> node) {
    List<F> found = facts.getOrDefault(scheduledResource.id(), List.of());
    if (found.size() < 2) {
      return found;
    }
    PrimitiveDefinition primitive = decisionInput.resources().primitiveOf(scheduledResource);
    if (primitive == null) {
      return found;
    }
    List<String> configured = primitive.operations().stream().map(OperationConfig::id).toList();
    List<F> sorted = new ArrayList<>(found);
    sorted.sort(
        Comparator.<F>comparingInt(fact -> configured.indexOf(operation.apply(fact).id()))
            .thenComparing(fact -> orderingInput.nodeName(node.apply(fact))));
    return sorted;
  }

  private void createUnconditionalStops(ScheduledResource scheduledResource) {
    for (UnconditionalStop fact :
        actionRequests.unconditionalStops().getOrDefault(scheduledResource.id(), List.of())) {
      actions.findOrCreate(scheduledResource, Task.STOP, 0, fact.node(), true).migrationAbort |=
          fact.afterMigration();
    }
  }

  private void createFailCountClearings(boolean inHistory) {
    for (ClearFailCount fact :
        evaluatedHistories.failCountsToClear(session.facts(ClearFailCount.class), inHistory)) {
      ScheduledResource scheduledResource = decisionInput.resources().find(fact.resource());
      if (scheduledResource != null) {
        ActionDraft clear =
            actions.findOrCreate(scheduledResource, Task.CLEAR_FAIL_COUNT, 0, fact.node(), true);
        clear.required = true;
        clear.addReason(fact.reason());
      }
    }
  }

  private void createStopForAgentChange(StopForAgentChange fact) {
    ScheduledResource scheduledResource = decisionInput.resources().find(fact.resource());
    if (scheduledResource != null) {
      actions.findOrCreate(scheduledResource, Task.STOP, 0, fact.node(), true);
    }
  }

  /**
   * Creates the start that follows the stop for a changed agent. The start is always in the graph,
   * because the stop is certain.
   */
  private void createStartAfterAgentChange(StopForAgentChange fact) {
    ScheduledResource scheduledResource = decisionInput.resources().find(fact.resource());
    String nextNode =
        scheduledResource == null ? null : orderingInput.placementOf(scheduledResource).node();
    if (scheduledResource != null && nextNode != null) {
      actions.findOrCreate(scheduledResource, Task.START, 0, nextNode, false).alwaysInGraph = true;
    }
  }

  /**
   * Marks the actions of resources with a shutdown lock, so that the lock is stored with their
   * results.
   */
  private void markShutdownLocks() {
    for (LockedToNode fact : session.facts(LockedToNode.class)) {
      ScheduledResource scheduledResource = decisionInput.resources().find(fact.resource());
      if (scheduledResource != null) {
        actions.of(scheduledResource).stream()
            .filter(actionDraft -> fact.node().equals(actionDraft.node))
            .filter(
                actionDraft -> actionDraft.task == Task.STOP || actionDraft.task == Task.MONITOR)
            .forEach(
                actionDraft ->
                    actionDraft.putParameter(
                        ResourceHistory.SHUTDOWN_LOCK, Long.toString(fact.since())));
      }
    }
  }

  private void createDirectHistoryDeletions() {
    List<DeleteHistoryDirectly> facts = new ArrayList<>(session.facts(DeleteHistoryDirectly.class));
    facts.sort(
        Comparator.comparing(DeleteHistoryDirectly::resource)
            .thenComparing(DeleteHistoryDirectly::node));
    for (DeleteHistoryDirectly fact : facts) {
      ScheduledResource scheduledResource = decisionInput.resources().find(fact.resource());
      if (scheduledResource != null) {
        actions.findOrCreate(scheduledResource, Task.DELETE_HISTORY, 0, fact.node(), true);
      }
    }
  }

  /** Creates history deletions that run after the resource's stop and before its next start. */
  private void createHistoryDeletions() {
    List<DeleteHistoryOnNode> facts = new ArrayList<>(actionRequests.historyDeletions());
    facts.sort(
        Comparator.comparing(DeleteHistoryOnNode::resource)
            .thenComparing(fact -> orderingInput.nodeName(fact.node())));
    for (DeleteHistoryOnNode fact : facts) {
      ScheduledResource scheduledResource = decisionInput.resources().find(fact.resource());
      if (scheduledResource != null) {
        actions.findOrCreate(scheduledResource, Task.DELETE, 0, fact.node(), true);
        taskDependencies.add(
            TaskDependency.of(
                scheduledResource,
                Task.STOP,
                scheduledResource,
                Task.DELETE,
                DependencyType.ORDERED));
        taskDependencies.add(
            TaskDependency.of(
                scheduledResource,
                Task.DELETE,
                scheduledResource,
                Task.START,
                DependencyType.ORDERED));
      }
    }
  }
}
