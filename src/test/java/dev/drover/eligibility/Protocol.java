package dev.drover.eligibility;

import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The operations of the agent as orders of steps, and the guards on which they rely.
 *
 * @param hasStrayStarts whether a former primary can be started outside the cluster, as by a boot
 */
record Protocol(
    List<Step> leaving, List<Step> returning, Set<Guard> guards, boolean hasStrayStarts) {
  static final List<Step> WAIT_AGAIN = List.of(Step.TURN_WAITING_ON, Step.CONFIRM_WAITING);
  static final List<Step> CATCH_UP = List.of(Step.READ_POSITION, Step.AWAIT_FLUSH);
  static final List<Step> RECORD_RETURN = List.of(Step.WRITE_NO_MARKS, Step.AWAIT_WRITE);
  static final List<Step> RECORD_ABSENCE = List.of(Step.WRITE_MARK, Step.AWAIT_WRITE);
  static final List<Step> STOP_WAITING = List.of(Step.TURN_WAITING_OFF);

  static final Protocol CORRECT =
      new Protocol(
          join(List.of(RECORD_ABSENCE, STOP_WAITING)),
          join(List.of(WAIT_AGAIN, CATCH_UP, RECORD_RETURN)),
          EnumSet.allOf(Guard.class),
          true);

  static final List<Step> PROMOTION =
      List.of(
          Step.READ_RECORD,
          Step.WRITE_MARK,
          Step.AWAIT_WRITE,
          Step.SAVE_FORMER_MARKS,
          Step.PROMOTE_SERVER,
          Step.COMPLETE_PROMOTION);

  enum Step {
    READ_RECORD,
    WRITE_MARK,
    WRITE_NO_MARKS,
    AWAIT_WRITE,
    TURN_WAITING_OFF,
    TURN_WAITING_ON,
    CONFIRM_WAITING,
    READ_POSITION,
    AWAIT_FLUSH,
    SAVE_FORMER_MARKS,
    PROMOTE_SERVER,
    COMPLETE_PROMOTION
  }

  enum Guard {
    /** The log applies a write only if it names the present version. */
    VERSION_CHECK,
    /** The leader admits only writes of the instance that it has promoted, or begun to promote. */
    ROLE_CHECK,
    /** A primary that leaves writes the mark even if it is there, so that the version changes. */
    UNCHANGED_MARK_IS_WRITTEN,
    /** The waiting is confirmed only when no earlier reload can still turn it off. */
    CONFIRMATION_AWAITS_RELOAD,
    /** The agent starts a server with the waiting on. */
    START_WITH_WAITING,
    /** The former marks are written back under the version that the promotion's write returned. */
    WRITE_BACK_NAMES_PROMOTION,
    /** A restore or an accepted loss marks all nodes if the revived state has a record. */
    REVIVED_RECORD_IS_VOIDED,
    /** It also does so if only the replaced state has one. */
    REPLACED_RECORD_IS_VOIDED,
    /** A marked server that a probe finds running as a primary does not count as promoted. */
    MARKED_PRIMARY_IS_NOT_ADOPTED
  }

  static List<Step> join(List<List<Step>> parts) {
    return parts.stream().flatMap(Collection::stream).toList();
  }

  boolean has(Guard guard) {
    return guards.contains(guard);
  }

  Protocol without(Guard guard) {
    Set<Guard> others = EnumSet.copyOf(guards);
    others.remove(guard);
    return new Protocol(leaving, returning, others, hasStrayStarts);
  }

  Protocol withoutStrayStarts() {
    return new Protocol(leaving, returning, guards, false);
  }

  Protocol withLeaving(List<Step> steps) {
    return new Protocol(steps, returning, guards, hasStrayStarts);
  }

  Protocol withReturning(List<Step> steps) {
    return new Protocol(leaving, steps, guards, hasStrayStarts);
  }
}
