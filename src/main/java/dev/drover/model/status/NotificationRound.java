package dev.drover.model.status;

import dev.drover.model.task.TaskName;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The notifications around one task of a clone, from the first pre-notification until the last
 * post-notification. Rounds are replicated, so they outlast the plan and the leader that began
 * them.
 *
 * @param id unique among the rounds of a cluster
 * @param task {@code start}, {@code stop}, {@code promote} or {@code demote}
 * @param variables what agents get with the task and with each of its notifications
 * @param targets the instances that perform the task
 * @param participants the instances that are notified before or after the task
 * @param preNotified the participants that have answered their pre-notification
 * @param running the targets whose operation was sent and has not ended
 * @param anyEnded whether the operation of a target has ended, with any result, or its node was
 *     fenced
 * @param owed the participants that have not answered their post-notification
 */
public record NotificationRound(
    String id,
    String cloneId,
    TaskName task,
    Map<String, String> variables,
    List<Instance> targets,
    List<Instance> participants,
    List<Instance> preNotified,
    List<Instance> running,
    boolean anyEnded,
    List<Instance> owed) {
  /**
   * A primitive of a clone on one node.
   *
   * @param resource the name that its agent gets, which does not change between decisions
   */
  public record Instance(String resource, String node) {}

  /** Whether an operation has begun, so that the post-notifications must be sent. */
  public boolean hasBegun() {
    return anyEnded || !running.isEmpty();
  }

  /** Whether the round has begun, and neither an operation nor a notification is left. */
  public boolean hasFinished() {
    return anyEnded && running.isEmpty() && owed.isEmpty();
  }

  /** Returns the round after a participant has answered its pre-notification. */
  public NotificationRound withPreNotified(Instance participant) {
    return with(plus(preNotified, participant), running, anyEnded, owed);
  }

  /** Returns the round after the operation of a target was sent. */
  public NotificationRound withRunning(Instance target) {
    return with(preNotified, plus(running, target), anyEnded, owed);
  }

  /** Returns the round after the operation of a target has ended. */
  public NotificationRound withEnded(Instance target) {
    return with(preNotified, minus(running, target::equals), true, owed);
  }

  /** Returns the round without operations that never reached their nodes. */
  public NotificationRound withoutRunning(Predicate<Instance> isLost) {
    return with(preNotified, minus(running, isLost), anyEnded, owed);
  }

  /** Returns the round without post-notifications that were answered, or have no recipient. */
  public NotificationRound withoutOwed(Predicate<Instance> isSettled) {
    return with(preNotified, running, anyEnded, minus(owed, isSettled));
  }

  private NotificationRound with(
      List<Instance> newPreNotified,
      List<Instance> newRunning,
      boolean newAnyEnded,
      List<Instance> newOwed) {
    return new NotificationRound(
        id,
        cloneId,
        task,
        variables,
        targets,
        participants,
        newPreNotified,
        newRunning,
        newAnyEnded,
        newOwed);
  }

  private static List<Instance> plus(List<Instance> instances, Instance added) {
    return Stream.concat(instances.stream(), Stream.of(added)).distinct().toList();
  }

  private static List<Instance> minus(List<Instance> instances, Predicate<Instance> isRemoved) {
    return instances.stream().filter(isRemoved.negate()).toList();
  }
}
