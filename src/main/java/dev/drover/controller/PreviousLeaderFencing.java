package dev.drover.controller;

import dev.drover.controller.transition.FencingEffects;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.FencingAssignment;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import dev.drover.state.NodeDraft;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records fencing that a member completed for the previous leader. That leader may have lost its
 * majority before it could record the success; without this, the node would be fenced again.
 */
public final class PreviousLeaderFencing {
  private PreviousLeaderFencing() {}

  /**
   * Whether a node was fenced since its daemon last started, and the state does not contain that
   * yet.
   */
  public static boolean isUnrecorded(
      ClusterState state, ClusterMessage.FencingResultMessage result) {
    @Nullable String startId = result.targetStartId();
    NodeState recorded = NodeStateUpdates.findNode(state, result.assignment().target());
    return result.succeeded()
        && startId != null
        && recorded != null
        && startId.equals(recorded.get(NodeFlag.DAEMON_START_ID))
        && !startId.equals(recorded.get(NodeFlag.FENCED_START_ID));
  }

  /** Returns the id of the latest recorded start of a node's daemon; null if none is recorded. */
  public static @Nullable String latestStartId(ClusterState state, String node) {
    String startId = NodeStateUpdates.daemonStartId(state, node);
    return startId.isEmpty() ? null : startId;
  }

  /** Records that the node is down. */
  public static void markFenced(
      StatusDraft status, ClusterMessage.FencingResultMessage result, Instant now) {
    String target = result.assignment().target();
    ClusterState before = status.toState();
    List<Claim> kept =
        result.leavesPower(before.configuration())
            ? IsolatedSigners.findClaims(before, target)
            : List.of();
    NodeDraft node = status.node(target);
    FencingEffects.markDown(node);
    IsolatedSigners.keep(status, target, kept, now);
    node.set(NodeFlag.FENCED_START_ID, String.valueOf(result.targetStartId()));
  }

  /** Creates the entry for the fencing history. */
  public static FencingRecord toFencingRecord(
      String member, ClusterMessage.FencingResultMessage result, Instant now) {
    FencingAssignment assignment = result.assignment();
    return new FencingRecord(
        assignment.target(),
        assignment.action(),
        true,
        member,
        result.reason(),
        now.toEpochMilli());
  }

  /** Describes the fencing in one line. */
  public static String eventText(String member, ClusterMessage.FencingResultMessage result) {
    return "%s: fencing succeeded for the previous leader (%s, reported by %s)"
        .formatted(result.assignment().target(), result.reason(), member);
  }
}
