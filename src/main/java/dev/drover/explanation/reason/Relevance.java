package dev.drover.explanation.reason;

import dev.drover.explanation.reason.Reason.About;
import dev.drover.explanation.reason.Reason.Failure;
import dev.drover.explanation.reason.Reason.FailureCount;
import dev.drover.explanation.reason.Reason.Link;
import dev.drover.explanation.reason.Reason.LocationBan;
import dev.drover.explanation.reason.Reason.NeedsFencing;
import dev.drover.explanation.reason.Reason.Shortage;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.explanation.reason.Reason.Via;
import dev.drover.explanation.reason.Reason.WasFenced;
import java.util.Set;

/** Ranks the obstacles on nodes, so that a shortened list keeps the event. The first says most. */
public enum Relevance {
  /** What made the resource leave its node. */
  TRIGGER,
  /** A failure, or the loss of a node. */
  FAULT,
  /** Another change of a node, such as its standby. */
  NODE_STATE,
  OTHER,
  /** A constraint or a lack of capacity, which has probably applied all along. */
  STANDING_CONDITION;

  private static final Set<Topic> NODE_STATES =
      Set.of(
          Topic.PENDING,
          Topic.OFFLINE,
          Topic.STANDBY,
          Topic.STANDBY_AFTER_FAILURE,
          Topic.MAINTENANCE,
          Topic.SHUTTING_DOWN,
          Topic.DISCONNECTED,
          Topic.UNHEALTHY,
          Topic.WAS_SHUT_DOWN);

  /** Ranks an obstacle. A node that the resource has left is full only because of another event. */
  static Relevance of(Reason obstacle, boolean hasLeftNode) {
    if (obstacle.find(Shortage.class).isPresent()) {
      return hasLeftNode ? OTHER : STANDING_CONDITION;
    } else if (hasLeftNode) {
      return TRIGGER;
    } else if (obstacle.all().anyMatch(Relevance::isFault)) {
      return FAULT;
    } else if (obstacle.all().anyMatch(Relevance::isNodeState)) {
      return NODE_STATE;
    }
    return obstacle.find(LocationBan.class).isPresent() ? STANDING_CONDITION : OTHER;
  }

  /** Whether a reason says what has happened to a resource or node. */
  public static boolean namesEvent(Reason reason) {
    return reason.all().anyMatch(each -> isFault(each) || isNodeState(each));
  }

  private static boolean isFault(Reason reason) {
    return reason instanceof Failure
        || reason instanceof FailureCount
        || reason instanceof NeedsFencing
        || reason instanceof WasFenced
        || reason instanceof Reason.HeldAfterStop
        || (reason instanceof Reason.OwnRule rule && rule.event() != null)
        || (reason instanceof Via via
            && (via.link() == Link.LOST_UNFENCED || via.link() == Link.MAY_STILL_RUN));
  }

  private static boolean isNodeState(Reason reason) {
    return (reason instanceof About about && NODE_STATES.contains(about.topic()))
        || (reason instanceof Reason.Between between
            && (between.relation() == Reason.Relation.STANDBY_BY_RULE
                || between.relation() == Reason.Relation.MAINTENANCE_BY_RULE));
  }
}
