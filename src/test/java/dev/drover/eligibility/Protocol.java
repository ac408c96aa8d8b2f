package dev.drover.eligibility;

import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The operations of the agent as orders of steps, and the guards on which they rely. Each operation
 * begins by reading the record.
 *
 * @param hazards what can happen besides crashes, losses of power, splits and delays
 */
record Protocol(List<Step> leaving, List<Step> returning, Set<Guard> guards, Set<Hazard> hazards) {
  static final List<Step> WAIT_AGAIN = List.of(Step.TURN_WAITING_ON, Step.CONFIRM_WAITING);
  static final List<Step> CATCH_UP = List.of(Step.READ_POSITION, Step.AWAIT_FLUSH);
  static final List<Step> RECORD_RETURN = List.of(Step.WRITE_WITH_STANDBY, Step.AWAIT_WRITE);
  static final List<Step> RECORD_ABSENCE = List.of(Step.WRITE_WITHOUT_STANDBY, Step.AWAIT_WRITE);
  static final List<Step> STOP_WAITING = List.of(Step.TURN_WAITING_OFF);

  static final Protocol CORRECT =
      new Protocol(
          join(List.of(RECORD_ABSENCE, STOP_WAITING)),
          join(List.of(WAIT_AGAIN, CATCH_UP, RECORD_RETURN)),
          EnumSet.allOf(Guard.class),
          EnumSet.range(Hazard.STRAY_START, Hazard.RESTORED_CLUSTER));

  static final List<Step> PROMOTION =
      join(List.of(RECORD_ABSENCE, List.of(Step.PROMOTE_SERVER, Step.COMPLETE_PROMOTION)));

  /** For a primary that somebody else has started. */
  static final List<Step> ADOPTION = join(List.of(RECORD_ABSENCE, List.of(Step.OPEN)));

  enum Step {
    WRITE_WITHOUT_STANDBY,
    WRITE_WITH_STANDBY,
    WRITE_FINAL_POSITION,
    AWAIT_WRITE,
    OPEN,
    TURN_WAITING_OFF,
    TURN_WAITING_ON,
    CONFIRM_WAITING,
    READ_POSITION,
    AWAIT_FLUSH,
    SHUT_DOWN,
    PROMOTE_SERVER,
    COMPLETE_PROMOTION
  }

  enum Hazard {
    /** A former primary is started outside the cluster, as by a boot. */
    STRAY_START,
    /** The disk of a stopped server is replaced by an older copy. */
    RESTORED_DISK,
    /** A copy of the standby's disk is started on another machine. */
    COPIED_STANDBY,
    /** In a maintenance, an operator ends the waiting by hand. */
    MAINTENANCE,
    /** The cluster is restored from a backup, or loses changes. */
    RESTORED_CLUSTER,
    /** A limit: a standby is set back together with its memory, and so keeps its name. */
    RESTORED_MEMORY,
    /** A limit: the last primary is set back, but not behind the least position. */
    RECENTLY_RESTORED_PRIMARY
  }

  enum Guard {
    /** The log applies a write only if it names the present version. */
    VERSION_CHECK,
    /** The leader admits only writes of the instance that it has promoted, or begun to promote. */
    ROLE_CHECK,
    /**
     * A primary that leaves writes the record even without a change, so that its version is new.
     */
    UNCHANGED_RECORD_IS_WRITTEN,
    /** The waiting is confirmed only when no earlier reload can still turn it off. */
    CONFIRMATION_AWAITS_RELOAD,
    /** A server that the agent has stopped, or whose machine has booted, is not open. */
    STOP_CLOSES_THE_SERVER,
    /** Only the record's primary is opened without a promotion. */
    ADOPTION_CHECKS_THE_RECORD,
    /** No data from before the record's position is promoted or opened. */
    LEAST_POSITION,
    /** The record admits the run of the standby that the primary has confirmed, not its node. */
    RESTART_ENDS_ELIGIBILITY,
    /** That run was identified before the primary read the position that it had to flush. */
    RUN_IS_IDENTIFIED_BEFORE_THE_POSITION,
    /** The final position is read after the shutdown. */
    FINAL_POSITION_FOLLOWS_THE_SHUTDOWN,
    /** The name for which the primary waits is not on the standby's disk. */
    NAME_IS_NOT_ON_THE_DISK,
    /** The start of a maintenance leaves only the primary eligible. */
    MAINTENANCE_ENDS_ELIGIBILITY,
    /** During it, the leader admits no write that makes another node eligible. */
    MAINTENANCE_PREVENTS_ELIGIBILITY,
    /** Its end changes the version, so that no earlier confirmation counts. */
    END_OF_MAINTENANCE_CHANGES_THE_VERSION,
    /** A restore or an accepted loss makes the record void. */
    RESTORE_VOIDS_THE_RECORD,
    /** With a void record, a promotion needs a comparison with the other server. */
    VOID_RECORD_NEEDS_ALL_SERVERS,
    /** In a comparison, the later timeline wins, even against more WAL. */
    TIMELINE_COUNTS_BEFORE_LENGTH,
    /** A node that has all WAL of the last primary is eligible. Without this, nothing is lost. */
    ALL_WAL_OF_THE_PRIMARY_SUFFICES
  }

  static List<Step> join(List<List<Step>> parts) {
    return parts.stream().flatMap(Collection::stream).toList();
  }

  List<Step> demotion() {
    return has(Guard.FINAL_POSITION_FOLLOWS_THE_SHUTDOWN)
        ? List.of(Step.SHUT_DOWN, Step.READ_POSITION, Step.WRITE_FINAL_POSITION)
        : List.of(Step.READ_POSITION, Step.SHUT_DOWN, Step.WRITE_FINAL_POSITION);
  }

  boolean has(Guard guard) {
    return guards.contains(guard);
  }

  boolean has(Hazard hazard) {
    return hazards.contains(hazard);
  }

  Protocol without(Guard guard) {
    Set<Guard> others = EnumSet.copyOf(guards);
    others.remove(guard);
    return new Protocol(leaving, returning, others, hazards);
  }

  Protocol withOnly(Hazard... possible) {
    return new Protocol(leaving, returning, guards, Set.of(possible));
  }

  Protocol withLeaving(List<Step> steps) {
    return new Protocol(steps, returning, guards, hazards);
  }

  Protocol withReturning(List<Step> steps) {
    return new Protocol(leaving, steps, guards, hazards);
  }
}
