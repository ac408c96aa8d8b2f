package dev.drover.state;

import dev.drover.model.task.TaskName;
import org.jspecify.annotations.Nullable;

/**
 * What an event means for a timeline, which must not read its text. No decision reads it, and it
 * contains no secrets. Times are in milliseconds since 1970.
 *
 * @param service the name under which the node knows the resource
 * @param task that of an operation, or of a fencing
 * @param decision the mark of the decision that has led to it, such as {@code [3.1.42]}
 * @param condition what the result of an operation shows
 * @param from when an operation or a wait began. For a monitor, when the service was last known to
 *     be as before. For a node, the last contact with it before its silence
 * @param to when an operation ended on its node
 * @param intervalMs that of a recurring monitor; otherwise 0
 */
public record EventFact(
    Kind kind,
    @Nullable String node,
    @Nullable String service,
    @Nullable TaskName task,
    @Nullable String decision,
    @Nullable ServiceCondition condition,
    @Nullable Long from,
    @Nullable Long to,
    long intervalMs) {
  /** The fact of an event that changes no node and no service. */
  public static final EventFact NONE = ofNode(Kind.OTHER, null);

  /** The kinds of events. The names are stored. */
  public enum Kind {
    OTHER,
    /** An operation of a fencing device, or one that only updates the cluster's records. */
    ROUTINE,
    OPERATION_REQUESTED,
    OPERATION_ENDED,
    FENCING_REQUESTED,
    FENCING_FAILED,
    FENCED,
    /** A node is known to be off, although it was not fenced. */
    OFF,
    LOST,
    /** The other member of a pair continues without this node, which may continue too. */
    SPLIT,
    SHUT_DOWN,
    /** A node is back with the same daemon, which reports all that it has done meanwhile. */
    REJOINED,
    DAEMON_STARTED,
    BOOTED,
    /** A service may not start yet or may not run on a node, or the cluster has no leader. */
    WAIT;

    /** Returns whether the node may have been silent before such an event. */
    public boolean followsSilence() {
      return switch (this) {
        case FENCED, OFF, LOST, SPLIT, DAEMON_STARTED, BOOTED -> true;
        default -> false;
      };
    }
  }

  public static EventFact ofNode(Kind kind, @Nullable String node) {
    return new EventFact(kind, node, null, null, null, null, null, null, 0);
  }

  public static EventFact ofService(Kind kind, @Nullable String node, @Nullable String service) {
    return new EventFact(kind, node, service, null, null, null, null, null, 0);
  }

  public EventFact withDecision(@Nullable String mark) {
    return new EventFact(kind, node, service, task, mark, condition, from, to, intervalMs);
  }

  public EventFact withOperation(
      TaskName newTask, long newIntervalMs, @Nullable ServiceCondition newCondition) {
    return new EventFact(
        kind, node, service, newTask, decision, newCondition, from, to, newIntervalMs);
  }

  public EventFact withTimes(@Nullable Long newFrom, @Nullable Long newTo) {
    return new EventFact(
        kind, node, service, task, decision, condition, newFrom, newTo, intervalMs);
  }
}
