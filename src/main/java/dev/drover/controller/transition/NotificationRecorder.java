package dev.drover.controller.transition;

import dev.drover.model.plan.Action;
import dev.drover.model.plan.Notification;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.status.NotificationRound;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.status.OperationResult;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusDraft;
import java.util.List;
import java.util.function.Predicate;

/** Records the progress of notification rounds in the cluster status. */
public final class NotificationRecorder {
  private NotificationRecorder() {}

  /** Returns a planned round with the progress that is recorded for it. */
  private static NotificationRound current(StatusDraft status, NotificationRound planned) {
    return status.notificationRounds().getOrDefault(planned.id(), planned);
  }

  /** Whether an action is a pre-notification that was answered under an earlier plan. */
  public static boolean isAnswered(
      StatusDraft status, NotificationRound planned, Instance instance, Action action) {
    Notification notification = Notification.of(action.parameters());
    return notification != null
        && !notification.isPost()
        && current(status, planned).preNotified().contains(instance);
  }

  /** Records that an operation or a notification of a round was sent. */
  public static void recordSent(
      StatusDraft status, NotificationRound planned, Instance instance, Action action) {
    NotificationRound round = current(status, planned);
    Notification notification = Notification.of(action.parameters());
    if (notification == null) {
      put(status, round.withRunning(instance));
    } else if (!notification.isPost()) {
      put(status, round);
    }
  }

  /** Records the result of an operation or a notification, whichever leader has sent it. */
  public static void recordResult(
      StatusDraft status,
      PlannedOperation operation,
      PlannedAgentCall call,
      OperationResult result) {
    Instance instance = operation.instance();
    Notification notification = Notification.of(call.meta());
    for (NotificationRound round : rounds(status)) {
      if (notification == null) {
        if (round.task().equals(operation.entry().task()) && round.running().contains(instance)) {
          put(status, round.withEnded(instance));
        }
      } else if (result.status() != OperationResult.CANCELLED
          && round.task().equals(notification.task())
          && call.meta().entrySet().containsAll(round.variables().entrySet())) {
        put(
            status,
            notification.isPost()
                ? round.withoutOwed(instance::equals)
                : round.withPreNotified(instance));
      }
    }
  }

  /** Records that fencing has performed the demotions and stops on a node. */
  public static void recordFencing(StatusDraft status, PlannedNotifications planned, String node) {
    for (NotificationRound round : planned.roundsOfFencing(node)) {
      round.targets().stream()
          .filter(target -> target.node().equals(node))
          .forEach(target -> put(status, current(status, round).withEnded(target)));
    }
  }

  /** Records that operations never reached their node, so that they have not begun. */
  public static void recordNotDelivered(StatusDraft status, Predicate<Instance> isLost) {
    rounds(status).forEach(round -> put(status, round.withoutRunning(isLost)));
  }

  /**
   * Adapts the rounds of earlier transitions to a new one. A round that has not begun is dropped
   * unless the new transition continues it.
   *
   * @param unfinished an operation that is not among these will never report a result
   * @param survives whether an instance may still be notified
   */
  public static void carryOver(
      StatusDraft status,
      PlannedNotifications planned,
      List<UnfinishedOperation> unfinished,
      Predicate<Instance> survives) {
    for (NotificationRound round : rounds(status)) {
      if (round.hasBegun()) {
        NotificationRound updated = round.withoutOwed(survives.negate());
        for (Instance target : round.running()) {
          if (!unfinished.contains(new UnfinishedOperation(target, round.task()))) {
            updated = updated.withEnded(target);
          }
        }
        put(status, updated);
      } else if (!planned.takeOver(round)) {
        status.notificationRounds().remove(round.id());
      }
    }
  }

  private static List<NotificationRound> rounds(StatusDraft status) {
    return List.copyOf(status.notificationRounds().values());
  }

  private static void put(StatusDraft status, NotificationRound round) {
    if (round.hasFinished()) {
      status.notificationRounds().remove(round.id());
    } else {
      status.notificationRounds().put(round.id(), round);
    }
  }
}
