package dev.drover.controller.pair;

import dev.drover.controller.pair.PairState.Loss;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What a member of a pair learns. */
public sealed interface PairEvent {
  /** The events without details. */
  enum Signal implements PairEvent {
    NODES_CHANGED,
    /** The other member has got its vote. */
    MEMBER_ADDED,
    /** The log has elected a leader, for which it needed the votes of both members. */
    LEADER_ELECTED,
    /** The other member has taken over without fencing, and its log wins. */
    SPLIT_LOST
  }

  /**
   * A second has passed.
   *
   * @param isPartnerOverdue whether the process before this one was killed, and the other member
   *     has had the time to connect since
   * @param dispensableMember the other member, if it is silent, and this one has stored that it may
   *     start without it; otherwise null
   */
  record Tick(boolean isPartnerOverdue, @Nullable String dispensableMember) implements PairEvent {}

  /**
   * Answers {@link PairEffect.LookFor}.
   *
   * @param isAbsent whether no daemon listens there, and no heartbeats arrive
   * @param hadTimeToBoot whether a member that was turned on with this one would have connected
   * @param now the time of a clock that never jumps
   */
  record LookedFor(
      String member, boolean isAbsent, boolean hadTimeToBoot, boolean hasNetwork, Instant now)
      implements PairEvent {}

  /**
   * Answers {@link PairEffect.OpenLogAlone}.
   *
   * @param needsNoFencing whether the log is open, and permits a takeover without fencing
   */
  record LogOpenedAlone(String member, boolean needsNoFencing, boolean isOnlyVoter)
      implements PairEvent {}

  /** The other member has started alone and taken over, but the open log of this one must win. */
  record OutdatedRivalFound(String member, long epoch) implements PairEvent {}

  /** Heartbeats of a node arrive. */
  record NodeReachable(String node) implements PairEvent {}

  /** A member has been unreachable for too long. */
  record MemberLost(String member) implements PairEvent {}

  /** A member has sent the status of its log. */
  record LogStatusReceived(String member, boolean asksToJoin, boolean isBeingAdded)
      implements PairEvent {}

  /** This node can or cannot complete its shutdown until a leader has it fenced. */
  record ShutdownBlocked(boolean isBlocked) implements PairEvent {}

  /**
   * Answers {@link PairEffect.Order#EXAMINE_LOG}.
   *
   * @param problem why this member may not continue alone with its log; null if it may
   */
  record LogExamined(@Nullable String problem) implements PairEvent {}

  /** Answers {@link PairEffect.CheckNetwork}. */
  record NetworkChecked(long stateNumber, boolean hasNetwork) implements PairEvent {}

  /**
   * Answers {@link PairEffect.ExamineServices}.
   *
   * @param needNoFencing whether the pair meets the conditions for a takeover without fencing
   * @param runOnlyHere whether this member runs a service that the other one does not
   * @param doesPartnerAnswer whether heartbeats of the other member arrive
   * @param rivalEpoch the epoch of the other member's takeover, if this node has worked for it
   */
  record ServicesExamined(
      boolean needNoFencing,
      boolean runOnlyHere,
      boolean doesPartnerAnswer,
      @Nullable Long rivalEpoch)
      implements PairEvent {}

  /** Answers {@link PairEffect.AwaitReconnection}. */
  record ReconnectionOverdue(String member) implements PairEvent {}

  /**
   * Answers {@link PairEffect.StartFencing}.
   *
   * @param isPlanned false if the rules do not fence the member
   */
  record FencingStarted(String member, boolean isPlanned) implements PairEvent {}

  /** Answers {@link PairEffect.CancelFencing}, once no device can cut the power any more. */
  record FencingCancelled(String member) implements PairEvent {}

  /**
   * A device or an operator has said that the other member is off.
   *
   * @param mayLoseChanges whether that member may know more changes
   */
  record PartnerOff(Departure departure, boolean mayLoseChanges) implements PairEvent {}

  /** The other member has given up its vote, and stays online. */
  record VoteGranted(String member, String reason) implements PairEvent {}

  /**
   * This member has checked its network, because the other one has failed after it had taken over
   * without fencing, or may have begun to.
   *
   * @param epoch the latest known epoch of that member
   * @param failure what is wrong with that member, as a clause
   * @param stateNumber that of this member when the check began
   * @param mayOvertake whether its log and its services still permit a takeover without fencing
   * @param now the time of a clock that never jumps
   */
  record RivalFailed(
      String member,
      long epoch,
      String failure,
      long stateNumber,
      boolean hasNetwork,
      boolean mayOvertake,
      Instant now)
      implements PairEvent {}

  /** This member has become the only voter of the log that it had before it joined again. */
  record PreviousLogOpened(String member, long lastEpoch) implements PairEvent {}

  /** Answers {@link PairEffect.SwitchLog} if that fails. */
  record LogNotSwitched(Loss loss, String problem) implements PairEvent {}

  /** Answers {@link PairEffect.TakeVote} if that fails. */
  record VoteNotTaken(String member, String problem) implements PairEvent {}

  /** This member leads. */
  record LeadershipGained(long epoch) implements PairEvent {}
}
