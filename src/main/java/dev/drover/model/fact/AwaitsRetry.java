package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive is stopped because of its failures, and may be tried again on a node.
 *
 * @param resource the primitive's base name
 * @param node the node's id
 * @param firstPauseMs the pause before the first retry, in milliseconds
 */
@InternalFact(from = Stage.ACT)
public record AwaitsRetry(String resource, String node, long firstPauseMs) {
  private static final int MAX_DOUBLINGS = 5;
  private static final long MIN_MEMORY_SECONDS = 3600;

  /** The pause in seconds after a number of recent retries: at most 32 times the first one. */
  public long pauseAfter(int retries) {
    return -Math.floorDiv(-firstPauseMs, 1000) << Math.min(retries, MAX_DOUBLINGS);
  }

  /**
   * Whether an earlier failure was within an hour, or ten of the longest pauses, before a later
   * one.
   */
  public boolean isRecent(long earlier, long later) {
    return later - earlier <= Math.max(MIN_MEMORY_SECONDS, 10 * pauseAfter(MAX_DOUBLINGS));
  }
}
