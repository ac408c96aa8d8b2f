package dev.drover.controller.transition;

import dev.drover.model.plan.Action;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.task.TaskName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Identifies an action across decisions, which number actions and clone instances anew. */
record InstanceTask(Instance instance, TaskName task) {
  /** Indexes the stops and demotions of primitives, including those that fencing implies. */
  static Map<InstanceTask, Action> stopsAndDemotions(
      List<Action> actions, RecordedResourceNames names) {
    Map<InstanceTask, Action> found = new LinkedHashMap<>();
    for (Action action : actions) {
      Instance instance = action.task().isStopOrDemote() ? names.instanceOf(action) : null;
      if (instance != null) {
        found.put(new InstanceTask(instance, action.task()), action);
      }
    }
    return found;
  }
}
