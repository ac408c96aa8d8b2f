package dev.drover.model.signer;

/**
 * How a signer's wait has gone on one node. Times are in milliseconds since 1970.
 *
 * @param isCurrent whether the signer still waits there
 * @param since when the trial began, or its first block arrived, by the leader's clock
 * @param blockTime the newest block that the node has reported meanwhile; 0 if there is none
 * @param blockSince when it reported that block, by the leader's clock
 */
public record FollowerTrial(
    boolean isCurrent, Reception reception, long since, long blockTime, long blockSince) {

  /** How the node receives blocks. */
  public enum Reception {
    /** It is too early to tell. */
    PENDING,
    /** The node receives blocks, but none that ends the wait. */
    ADVANCING,
    /** The node receives no blocks. */
    STALLED
  }

  /** Creates a trial that begins now. */
  public static FollowerTrial begin(long now) {
    return new FollowerTrial(true, Reception.PENDING, now, 0, now);
  }

  /** Returns the trial after its node has reported a block. */
  public FollowerTrial withBlock(long time, long now) {
    if (time == blockTime) {
      return this;
    }
    boolean isFirst = blockTime == 0;
    return new FollowerTrial(
        isCurrent, isFirst ? Reception.PENDING : reception, isFirst ? now : since, time, now);
  }

  public FollowerTrial withReception(Reception other) {
    return new FollowerTrial(isCurrent, other, since, blockTime, blockSince);
  }

  /** Returns the trial after the signer has left for another node. */
  public FollowerTrial ended() {
    return new FollowerTrial(false, reception, since, blockTime, blockSince);
  }

  FollowerTrial shiftedBy(long millis) {
    return new FollowerTrial(isCurrent, reception, since + millis, blockTime, blockSince + millis);
  }
}
