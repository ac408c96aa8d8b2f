package dev.drover.scheduler.actions;

import dev.drover.model.fact.CancelRecurring;
import dev.drover.model.fact.DeleteHistoryOnNode;
import dev.drover.model.fact.Migrate;
import dev.drover.model.fact.MustStop;
import dev.drover.model.fact.Operation;
import dev.drover.model.fact.PromoteAgain;
import dev.drover.model.fact.RecoveryTask;
import dev.drover.model.fact.RecurringOperationsOn;
import dev.drover.model.fact.RunRecurring;
import dev.drover.model.fact.RunRecurringForStopped;
import dev.drover.model.fact.StopForAgentChange;
import dev.drover.model.fact.StopUnexpected;
import dev.drover.model.fact.UnconditionalStop;
import dev.drover.rules.RuleSession;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects the rules' conclusions about actions, by resource.
 *
 * @param mustStop resources that must be stopped, whether or not they start again
 * @param stopUnexpected resources that are stopped only on nodes where they should not run
 * @param mustPromoteAgain resources that must be promoted again after a restart
 * @param needingRecurringOperations resources that will be active and have recurring operations
 * @param recurringOperations recurring operations that run while the resource is active
 * @param recurringForStopped recurring operations that run on nodes where the resource should be
 *     stopped
 * @param cancellations recurring operations to cancel
 * @param recoveryTasks the recovery tasks of failed resources, by {@code resource@node}
 * @param agentChanges resources that must be stopped because their agent was replaced
 * @param historyDeletions histories to delete, in no particular order
 * @param unconditionalStops by resource, the stops that are needed whatever the resource's state is
 * @param migrations live migrations by resource
 */
record ActionRequests(
    Set<String> mustStop,
    Set<String> stopUnexpected,
    Set<String> mustPromoteAgain,
    Set<String> needingRecurringOperations,
    Map<String, List<RunRecurring>> recurringOperations,
    Map<String, List<RunRecurringForStopped>> recurringForStopped,
    Map<String, List<CancelRecurring>> cancellations,
    Map<String, String> recoveryTasks,
    List<StopForAgentChange> agentChanges,
    List<DeleteHistoryOnNode> historyDeletions,
    Map<String, List<UnconditionalStop>> unconditionalStops,
    Map<String, Migrate> migrations) {
  private static final Comparator<Operation> BY_OPERATION =
      Comparator.comparing(Operation::name)
          .thenComparing(Operation::intervalMs)
          .thenComparing(Operation::id);

  /**
   * Collects the conclusions from a rule session.
   *
   * @param nodes the ids of all nodes; recurring operations are sorted in this order
   */
  static ActionRequests of(RuleSession session, Collection<String> nodes) {
    Set<String> mustStop = session.values(MustStop.class, MustStop::resource);
    Set<String> stopUnexpected = session.values(StopUnexpected.class, StopUnexpected::resource);
    Set<String> mustPromoteAgain = session.values(PromoteAgain.class, PromoteAgain::resource);
    Set<String> needingRecurringOperations =
        session.values(RecurringOperationsOn.class, RecurringOperationsOn::resource);
    List<String> nodeOrder = List.copyOf(nodes);
    Map<String, List<RunRecurring>> recurringOperations = new HashMap<>();
    for (RunRecurring fact : session.facts(RunRecurring.class)) {
      recurringOperations.computeIfAbsent(fact.resource(), r -> new ArrayList<>(1)).add(fact);
    }
    Map<String, List<RunRecurringForStopped>> recurringForStopped = new HashMap<>();
    for (RunRecurringForStopped fact : session.facts(RunRecurringForStopped.class)) {
      recurringForStopped.computeIfAbsent(fact.resource(), r -> new ArrayList<>(1)).add(fact);
    }
    Map<String, List<CancelRecurring>> cancellations = new HashMap<>();
    for (CancelRecurring fact : session.facts(CancelRecurring.class)) {
      cancellations.computeIfAbsent(fact.resource(), r -> new ArrayList<>(1)).add(fact);
    }
    recurringOperations
        .values()
        .forEach(all -> all.sort(Comparator.comparing(RunRecurring::operation, BY_OPERATION)));
    cancellations
        .values()
        .forEach(all -> all.sort(Comparator.comparing(CancelRecurring::operation, BY_OPERATION)));
    recurringForStopped
        .values()
        .forEach(
            all ->
                all.sort(
                    Comparator.comparing(RunRecurringForStopped::operation, BY_OPERATION)
                        .thenComparing(fact -> nodeOrder.indexOf(fact.node()))));
    Map<String, String> recoveryTasks = new HashMap<>();
    for (RecoveryTask fact : session.facts(RecoveryTask.class)) {
      recoveryTasks.put(fact.resource() + "@" + fact.node(), fact.task());
    }
    List<StopForAgentChange> agentChanges =
        new ArrayList<>(session.facts(StopForAgentChange.class));
    agentChanges.sort(
        Comparator.comparing(StopForAgentChange::resource).thenComparing(StopForAgentChange::node));
    List<DeleteHistoryOnNode> historyDeletions =
        new ArrayList<>(session.facts(DeleteHistoryOnNode.class));
    Map<String, List<UnconditionalStop>> unconditionalStops = new HashMap<>();
    for (UnconditionalStop fact : session.facts(UnconditionalStop.class)) {
      unconditionalStops.computeIfAbsent(fact.resource(), r -> new ArrayList<>(1)).add(fact);
    }
    unconditionalStops
        .values()
        .forEach(all -> all.sort(Comparator.comparing(UnconditionalStop::node)));
    Map<String, Migrate> migrations = session.index(Migrate.class, Migrate::resource, fact -> fact);
    return new ActionRequests(
        mustStop,
        stopUnexpected,
        mustPromoteAgain,
        needingRecurringOperations,
        recurringOperations,
        recurringForStopped,
        cancellations,
        recoveryTasks,
        agentChanges,
        historyDeletions,
        unconditionalStops,
        migrations);
  }
}
