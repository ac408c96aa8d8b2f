package dev.drover.raft.log;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;

/**
 * Identifies a log. A new cluster starts with epoch 1. If one of two members continues alone, it
 * starts the next epoch.
 *
 * <p>Members compare their log identities before they open their logs. A member with a lower epoch
 * drops its log and joins with an empty one. Two logs with the same epoch and different ids need a
 * wrong clock or a restored disk. An administrator must then decide.
 *
 * @param epoch 1 or more
 * @param id unique for each log
 */
public record LogIdentity(long epoch, UUID id) {
  /** More than the number of failovers in the life of a cluster. */
  private static final long LOSSY_EPOCH_STEP = 1000;

  /** The epochs of takeovers without fencing lie this far above those of an accepted loss. */
  private static final long TAKEOVER_OFFSET = 500;

  /** Leaves room for further epochs between those of two such takeovers. */
  private static final long RANK_STEP = 100;

  /** The place within its rank of an epoch that a voter has begun after a start alone. */
  private static final long LONE_VOTER = 50;

  /** The same for a member that had lost its vote, and so knows that the other one has more. */
  private static final long LONE_WITHOUT_VOTE = 40;

  /**
   * Checks the epoch.
   *
   * @throws IllegalArgumentException if it is less than 1
   */
  public LogIdentity {
    if (epoch < 1) {
      throw new IllegalArgumentException("epoch `" + epoch + "`: expected 1 or more");
    }
  }

  /** Returns the identity for a new cluster, which is the same on every founding member. */
  public static LogIdentity initial(String cluster) {
    return new LogIdentity(1, toUuid("cluster " + cluster));
  }

  /**
   * Returns the identity after one of two members has continued alone. It depends on the survivor,
   * so that two survivors have different logs.
   */
  public LogIdentity afterFailover(String survivor) {
    return successor(epoch + 1, survivor);
  }

  /**
   * Returns the identity after a survivor has continued alone although it may lack entries. The
   * other member may have continued alone before, even in the same way. The epoch grows with the
   * time, so that the log of the latest confirmation wins.
   */
  public LogIdentity afterLossyFailover(String survivor, Instant now) {
    long loss = Math.max(latestLoss(epoch) + 1, now.getEpochSecond());
    return successor(loss * LOSSY_EPOCH_STEP, survivor);
  }

  /**
   * Returns the identity after a takeover without fencing, which counts as an accepted loss. The
   * other member may do the same. The epochs then differ without a clock: the member that runs
   * services wins, or else the one whose name comes first.
   */
  public LogIdentity afterTakeoverWithoutFencing(
      String survivor, String other, boolean runsServices) {
    return afterTakeover(latestLoss(epoch) + 1, survivor, other, runsServices);
  }

  /**
   * Returns the identity after a takeover from a member that has taken over before, or may have
   * begun to, and has failed. It wins against that member's log. One loss is left out, so that both
   * members can tell that this log is no copy of that one.
   *
   * @param otherEpoch the latest known epoch of the other member
   */
  public LogIdentity afterOvertaking(String survivor, String other, long otherEpoch) {
    long otherLoss = Math.max(latestLoss(epoch) + 1, latestLoss(otherEpoch));
    return afterTakeover(otherLoss + 2, survivor, other, false);
  }

  /**
   * Returns the identity after a takeover without fencing by a member that has started alone, and
   * may lack entries. The epoch shows that, for {@link #outranksLoneStart}.
   */
  public LogIdentity afterLoneStart(String survivor, String other, boolean hadVote) {
    long rankEpoch = takeoverEpoch(latestLoss(epoch) + 1, survivor, other, false);
    return successor(rankEpoch + (hadVote ? LONE_VOTER : LONE_WITHOUT_VOTE), survivor);
  }

  private LogIdentity afterTakeover(
      long loss, String survivor, String other, boolean runsServices) {
    return successor(takeoverEpoch(loss, survivor, other, runsServices), survivor);
  }

  private static long takeoverEpoch(
      long loss, String survivor, String other, boolean runsServices) {
    long rank = (runsServices ? 2 : 0) + (survivor.compareTo(other) < 0 ? 1 : 0);
    return loss * LOSSY_EPOCH_STEP + TAKEOVER_OFFSET + rank * RANK_STEP;
  }

  /** Whether a member has begun an epoch after it had started alone. */
  public static boolean isLoneStart(long epoch) {
    long place = epoch % RANK_STEP;
    return followsTakeoverWithoutFencing(epoch)
        && (place == LONE_VOTER || place == LONE_WITHOUT_VOTE);
  }

  /**
   * Whether this log must win against a later epoch, because that began with a start alone, and
   * lacks entries of this log. If both members have started alone alike, the later epoch wins.
   *
   * @param hasContinued whether this log has gone on without the vote of the other member
   */
  public boolean outranksLoneStart(long other, boolean hasContinued) {
    // Ordinary failovers count up to the same places, but a start alone leaves its former rank.
    if (other <= epoch || !isLoneStart(other) || !followsOtherTakeover(other, epoch)) {
      return false;
    }
    boolean isOtherOutdated = other % RANK_STEP == LONE_WITHOUT_VOTE;
    if (isLoneStart(epoch) && latestLoss(epoch) == latestLoss(other)) {
      return isOtherOutdated && epoch % RANK_STEP == LONE_VOTER;
    }
    return isOtherOutdated || hasContinued;
  }

  /** Whether the latest loss that has led to an epoch was a takeover without fencing. */
  public static boolean followsTakeoverWithoutFencing(long epoch) {
    return latestLoss(epoch) > 0 && epoch % LOSSY_EPOCH_STEP >= TAKEOVER_OFFSET;
  }

  /** Whether an epoch follows a takeover without fencing that has not led to another epoch too. */
  public static boolean followsOtherTakeover(long epoch, long other) {
    return followsTakeoverWithoutFencing(epoch) && epoch / RANK_STEP != other / RANK_STEP;
  }

  /**
   * Returns a number that grows with each accepted loss that has led to an epoch; 0 if there was
   * none.
   */
  public static long latestLoss(long epoch) {
    return epoch / LOSSY_EPOCH_STEP;
  }

  private LogIdentity successor(long newEpoch, String survivor) {
    return new LogIdentity(newEpoch, toUuid(id + " " + newEpoch + " " + survivor));
  }

  private static UUID toUuid(String name) {
    return UUID.nameUUIDFromBytes(("drover " + name).getBytes(StandardCharsets.UTF_8));
  }
}
