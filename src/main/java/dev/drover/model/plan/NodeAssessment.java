package dev.drover.model.plan;

import dev.drover.model.NodeKind;
import org.jspecify.annotations.Nullable;

/**
 * Describes how the rules judge one node.
 *
 * @param standbyOnFail whether a failure put the node into standby
 * @param pending whether the node joined but is not ready yet
 * @param hasReported whether the node ever reported its status
 * @param uncleanReason why the node must be fenced; null if it is clean
 * @param container the resource that runs a guest node; otherwise null
 * @param leftRunningCondition when services that the node left running count as stopped
 */
public record NodeAssessment(
    String id,
    String name,
    NodeKind kind,
    boolean online,
    boolean standby,
    boolean standbyOnFail,
    boolean maintenance,
    boolean pending,
    boolean shutdown,
    boolean hasReported,
    @Nullable String uncleanReason,
    @Nullable String container,
    String health,
    RecoveryWaitCondition leftRunningCondition) {

  /** Lists when services that a node left running count as stopped. */
  public enum RecoveryWaitCondition {
    /** The node left no service running. */
    NOTHING,
    /** When the node returns or has been fenced. */
    RETURN_OR_FENCING,
    /** When the node returns, or when an operator confirms that it is down. */
    RETURN_OR_CONFIRMATION
  }

  /** Whether a health attribute of the node is red, and a health strategy applies. */
  public boolean isRed() {
    return "red".equals(health);
  }
}
