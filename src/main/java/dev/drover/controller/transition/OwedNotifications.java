package dev.drover.controller.transition;

import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.Notification;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.status.NotificationRound;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.task.Task;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Adds the post-notifications that earlier transitions owe to a new transition.
 *
 * <p>Such a notification has the variables with which its operation was planned. The clone runs
 * only probes before it, and actions that are ordered after the operation wait for it too. Fencing
 * counts as the demotion and stop of the instances on that node.
 *
 * <p>Operations that have not begun get new variables. So {@code notify_demote_uname} is empty for
 * a promotion whose demotion completed in an earlier plan. A pre-notification is repeated only if
 * the acting or notified instances have changed.
 */
public final class OwedNotifications {
  private final ExecutableDecision decision;
  private final Set<String> usableNodes;

  /** The ids that the decision has given to the active instances. */
  private final Map<Instance, String> activeInstances;

  /** Instances whose state is unknown until their probes end. */
  private final Set<Instance> probedInstances = new HashSet<>();

  public OwedNotifications(ExecutableDecision decision, RecordedResourceNames names) {
    this.decision = decision;
    usableNodes =
        decision.decision().assessment().nodes().stream()
            .filter(node -> node.online() && node.uncleanReason() == null)
            .map(NodeAssessment::name)
            .collect(Collectors.toUnmodifiableSet());
    activeInstances = names.activeInstances();
    decision.decision().transition().executedActions().stream()
        .filter(Action::isProbe)
        .forEach(probe -> probedInstances.add(names.instanceOf(probe)));
  }

  /** Whether an instance is active on a healthy node, or may be. */
  public boolean survives(Instance instance) {
    return usableNodes.contains(instance.node())
        && (activeInstances.containsKey(instance)
            ? decision.notifyCalls().containsKey(instance)
            : probedInstances.contains(instance));
  }

  /**
   * Creates the post-notifications that are due, with their calls: those of the oldest round of
   * each clone, once its operations have completed. Their numbers follow those of the decision.
   *
   * @param begunRounds oldest first
   * @param unfinished instances with these operations are notified after them
   */
  public Map<Action, PlannedAgentCall> createDueActions(
      List<NotificationRound> begunRounds, List<UnfinishedOperation> unfinished) {
    Set<Instance> busy =
        unfinished.stream().map(UnfinishedOperation::instance).collect(Collectors.toSet());
    Map<Action, PlannedAgentCall> actions = new LinkedHashMap<>();
    Set<String> clones = new HashSet<>();
    for (NotificationRound round : begunRounds) {
      if (!clones.add(round.cloneId()) || !round.running().isEmpty()) {
        continue;
      }
      Notification notification = new Notification(true, round.task());
      Map<String, String> parameters = notification.parameters();
      parameters.putAll(round.variables());
      for (Instance instance : round.owed()) {
        String resource = activeInstances.get(instance);
        PlannedAgentCall call = decision.notifyCalls().get(instance);
        if (resource != null && call != null && !busy.contains(instance)) {
          int id = decision.decision().transition().actions().size() + actions.size() + 1;
          actions.put(
              new Action(
                  id,
                  ExecutorKind.RESOURCE,
                  notification.actionKey(resource),
                  resource,
                  Task.NOTIFY,
                  0,
                  instance.node(),
                  true,
                  true,
                  true,
                  parameters,
                  null),
              call.withMeta(parameters));
        }
      }
    }
    return actions;
  }
}
