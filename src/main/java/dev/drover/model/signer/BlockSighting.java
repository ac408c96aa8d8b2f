package dev.drover.model.signer;

/**
 * A block that a node has reported. Times are in milliseconds since 1970.
 *
 * @param seenAt when the node first reported it, converted to the present leader's clock
 * @param isFromFuture whether it was then more than the margin ahead of the clocks. It does not
 *     become valid as time passes, because it may be older than the signer's end.
 */
public record BlockSighting(long blockTime, long seenAt, boolean isFromFuture) {
  /** Returns the time that the chain's clocks must have reached, if the block's time is true. */
  public long chainTimeAt(long now) {
    return blockTime + Math.max(0, now - seenAt);
  }

  /** Returns how far the block was ahead of the leader's clock; usually a little below 0. */
  public long lead() {
    return blockTime - seenAt;
  }

  BlockSighting shiftedBy(long millis) {
    return new BlockSighting(blockTime, seenAt + millis, isFromFuture);
  }
}
