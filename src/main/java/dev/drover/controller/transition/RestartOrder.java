package dev.drover.controller.transition;

import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.task.Task;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Makes the start or promotion of a resource wait for the stops of the restarts that it causes.
 *
 * <p>A decision restarts a dependent resource only while its provider is still to start. If the
 * provider started first, a later plan or leader would see two running resources and no reason to
 * act. In this order, the state always shows that the restart is due, or that it has begun.
 *
 * <p>An order constraint can put such a stop after the start. That order wins, and a new plan
 * between the two actions can then omit the restart.
 */
public final class RestartOrder {
  private RestartOrder() {}

  /** Adds the dependencies for all instances that restart, or are demoted and promoted again. */
  public static void apply(
      List<Action> executed, RecordedResourceNames names, DependencyEditor editor) {
    Map<InstanceTask, Action> endings = InstanceTask.stopsAndDemotions(executed, names);
    for (Action action : executed) {
      if (action.kind() != ExecutorKind.RESOURCE || !action.task().isStartOrPromote()) {
        continue;
      }
      Task opposite = action.task() == Task.START ? Task.STOP : Task.DEMOTE;
      Action ending =
          endings.get(new InstanceTask(Objects.requireNonNull(names.instanceOf(action)), opposite));
      if (ending != null && !recoversFailure(ending, names)) {
        editor.order(
            ending,
            editor
                .awaitedBy(
                    action, each -> each.isWithoutEffect() || each.task() == Task.MIGRATE_FROM)
                .stream()
                .filter(each -> isProvider(each, ending))
                .toList());
      }
    }
  }

  /** A recorded failure leads to the stop in every plan. */
  private static boolean recoversFailure(Action ending, RecordedResourceNames names) {
    ResourceAssessment resource = names.assessment(String.valueOf(ending.resource()));
    return resource != null
        && resource.failures().mustStop()
        && resource.failures().nodes().contains(ending.node());
  }

  /** The connection to a node must not wait for an operation on that node. */
  private static boolean isProvider(Action action, Action ending) {
    return action.kind() == ExecutorKind.RESOURCE
        && (action.task().isStartOrPromote() || action.task() == Task.MIGRATE_TO)
        && !Objects.equals(action.resource(), ending.node());
  }
}
