package dev.drover.scheduler.actions;

import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.assessment.EvaluatedHistories;
import dev.drover.scheduler.facts.SortedHistory;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Creates actions for recurring operations that already run, and for the recovery of failed
 * resources.
 */
final class ActiveMonitorAndRecoveryActions {
  private final ActionRegistry actions;
  private final Set<String> onlineNodes;
  private final Map<String, String> recoveryTasks;

  ActiveMonitorAndRecoveryActions(
      ActionRegistry actions, Set<String> onlineNodes, Map<String, String> recoveryTasks) {
    this.actions = actions;
    this.recoveryTasks = recoveryTasks;
    this.onlineNodes = onlineNodes;
  }

  void create(List<EvaluatedHistories.EvaluatedHistory> entries) {
    for (EvaluatedHistories.EvaluatedHistory entry : entries) {
      SortedHistory sortedHistory = entry.history();
      if (sortedHistory.hasRecurringOperation() && onlineNodes.contains(sortedHistory.node())) {
        create(entry.resource(), sortedHistory);
      }
      String recoveryTask =
          recoveryTasks.isEmpty()
              ? null
              : recoveryTasks.get(entry.resource().id() + "@" + sortedHistory.node());
      if (recoveryTask != null) {
        actions.findOrCreate(
            entry.resource(), TaskName.of(recoveryTask), 0, sortedHistory.node(), true);
      }
    }
  }

  private void create(ScheduledResource scheduledResource, SortedHistory sortedHistory) {
    List<OperationRecord> records = sortedHistory.records();
    for (int i = 0; i < records.size(); i++) {
      OperationRecord record = records.get(i);
      boolean stoppedSince =
          sortedHistory.lastStart() < sortedHistory.lastStop() && i <= sortedHistory.lastStop();
      if (stoppedSince
          || i < sortedHistory.lastStart()
          || record.intervalMs() == 0
          || record.status() == -1) {
        continue;
      }
      actions.findOrCreate(
          scheduledResource, record.operation(), record.intervalMs(), sortedHistory.node(), false);
    }
  }
}
