package dev.drover.format.report.transition;

import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutedAction;
import dev.drover.model.plan.Decision;
import dev.drover.model.task.Task;
import java.util.List;

/** Writes the actions that were carried out as text, one line for each, in order. */
public final class ExecutionReport {
  private ExecutionReport() {}

  /** Writes the executed actions of a decision. */
  public static String of(Decision decision, List<ExecutedAction> executed) {
    ActionNames names = new ActionNames(decision);
    StringBuilder text = new StringBuilder("Executing Cluster Transition:\n");
    for (ExecutedAction done : executed) {
      text.append("  * ").append(line(names, done.action())).append('\n');
      if (done.failed()) {
        text.append("Pretending action ").append(done.action().id());
        text.append(done.timedOut() ? " timed out" : " failed with rc=" + done.exitCode());
        text.append('\n');
      }
    }
    return text.toString();
  }

  private static String line(ActionNames names, Action action) {
    return switch (action.kind()) {
      case PSEUDO ->
          "Pseudo action:   "
              + names.executorKey(action)
              + (action.task() == Task.FENCE && action.node() != null
                  ? " on " + action.node()
                  : "");
      case FENCE ->
          "Fencing " + action.node() + " (" + action.parameters().get("stonith_action") + ")";
      case CLUSTER -> {
        String about = action.resource() == null ? "" : " for " + names.configuredName(action);
        yield "Cluster action:  " + action.task() + about + " on " + action.node();
      }
      case RESOURCE -> {
        String interval = action.intervalMs() == 0 ? "" : "=" + action.intervalMs();
        yield "Resource action: %-15s %s%s on %s"
            .formatted(names.executedName(action), action.task(), interval, action.node());
      }
    };
  }
}
