package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.Task;

/**
 * Describes one recorded half of a live migration, and newer results on both nodes. The halves are
 * {@code migrate_to} on the source and {@code migrate_from} on the target.
 *
 * @param result the recorded half
 * @param source the id of the source node; empty if unknown
 * @param target the id of the target node; empty if unknown
 * @param targetResult for {@code migrate_to}, how the other half ended
 * @param sourceHasNewerResult whether a newer result on the source replaces this one
 * @param targetHasNewerResult for {@code migrate_to}, whether a newer result on the target replaces
 *     this one
 * @param sourceKnown whether the source has any result of the resource
 * @param targetKnown whether the target has any result of the resource
 */
@InputFact(from = Stage.ASSESS)
public record RecordedMigration(
    RecordedResult result,
    String source,
    String target,
    TargetResult targetResult,
    boolean sourceHasNewerResult,
    boolean targetHasNewerResult,
    boolean sourceKnown,
    boolean targetKnown) {
  /** Says how migrate_from on the target ended. */
  public enum TargetResult {
    /** No result was recorded. */
    UNRECORDED,
    UNDER_WAY,
    SUCCEEDED,
    FAILED
  }

  /** Whether this is the half on the source. */
  public boolean isMigrateTo() {
    return Task.MIGRATE_TO.matches(result.operation());
  }

  /**
   * Whether {@code source} is not empty, and that node has no result that is newer than this
   * migration.
   */
  public boolean mayBeOnSource() {
    return !source.isEmpty() && !sourceHasNewerResult;
  }

  /**
   * Whether {@code target} is not empty, and that node has no result that is newer than this
   * migration.
   */
  public boolean mayBeOnTarget() {
    return !target.isEmpty() && !targetHasNewerResult;
  }

  /** Whether both {@code mayBeOnSource()} and {@code mayBeOnTarget()} are false. */
  public boolean isOutdated() {
    return !mayBeOnSource() && !mayBeOnTarget();
  }

  /** The id of the resource's history on the target. */
  public String targetHistoryId() {
    String own = result.historyId();
    return own.substring(0, own.lastIndexOf('@' + result.node()) + 1) + target;
  }
}
