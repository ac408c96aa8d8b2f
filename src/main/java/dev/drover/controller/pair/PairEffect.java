package dev.drover.controller.pair;

import dev.drover.controller.pair.PairState.Loss;

/** What a member of a pair must do after a step. */
public sealed interface PairEffect {
  /** The effects without details. */
  enum Order implements PairEffect {
    /** Find out whether this member may continue alone with its log. */
    EXAMINE_LOG,
    /** Store that this member has contact with a majority, if it has. */
    STORE_CONTACT,
    STOP_DECIDING,
    /** Decide again if this member still leads. */
    RESUME_DECIDING,
    /** Start no further attempt to fence, and ignore the result of the present one. */
    END_FENCING,
    /** Note for the statistics that this member could not have fenced the other one. */
    COUNT_IMPOSSIBLE_FENCING,
    /** Stop restarting services in place, and obey a leader of the present epoch again. */
    END_RECOVERY,
    /** Stop restarting services in place, because this member leads a new epoch. */
    HAND_OVER_RECOVERY
  }

  /** Log a warning. */
  record Warn(String text) implements PairEffect {}

  /** Find out whether a {@code reach} address answers. */
  record CheckNetwork(long stateNumber) implements PairEffect {}

  /** Find out from all entries of the log whether the services need a member to be fenced. */
  record ExamineServices(String member) implements PairEffect {}

  /** Find out whether a member's daemon listens, and whether a {@code reach} address answers. */
  record LookFor(String member) implements PairEffect {}

  /** Open the log, or else the previous one, although a member has not sent its status. */
  record OpenLogAlone(String member) implements PairEffect {}

  /** End this process, and let the next one wait for the other member. */
  record RestartAndWait(String reason) implements PairEffect {}

  /** Give a member the time to connect again. */
  record AwaitReconnection(String member) implements PairEffect {}

  /** Begin the time in which an unreachable member may return before it is lost. */
  record ReportAbsent(String member) implements PairEffect {}

  /** Tell the leader what runs on this node. */
  record ReportTo(String leader) implements PairEffect {}

  /** Fence the other member until that succeeds. */
  record StartFencing(Loss loss) implements PairEffect {}

  /** Start no further attempt to fence a member, and wait for the end of the present one. */
  record CancelFencing(String member) implements PairEffect {}

  /** Restart this node's services in place while a member is lost. */
  record BeginRecovery(String member) implements PairEffect {}

  /**
   * Make this member the only voter of a new log.
   *
   * @param keepsRestarts whether the next leader learns what was restarted in place
   */
  record SwitchLog(Loss loss, Departure departure, NextLog next, boolean keepsRestarts)
      implements PairEffect {}

  /** Make this member the only voter, while the other one stays online. */
  record TakeVote(String member) implements PairEffect {}
}
