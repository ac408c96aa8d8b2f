package dev.drover.takeover;

/** The parts of the design. The tests remove each one, to show what it is for. */
enum Rule {
  /** The favour passes from one member to nobody, and only then to the other. */
  FAVOUR_PASSES_THROUGH_NOBODY,

  /** The length of the slots changes through nobody as well. */
  LENGTH_PASSES_THROUGH_NOBODY,

  /** The leader writes the next plan only when both members have stored the last one. */
  ONE_STEP_AT_A_TIME,

  /** The favour, and not the name, decides who has slot 1. */
  FAVOURED_GOES_FIRST,

  /** A plan that favours nobody uses slots 3 and 4, and not 1 and 2. */
  NOBODY_HAS_OWN_SLOTS,

  /** The names decide who has slot 3, and who has slot 4. */
  NAMES_ORDER_NOBODY,

  /** Between two lengths, nobody's slots are short ones at the end of the long cycle. */
  NOBODY_FITS_BOTH_LENGTHS,

  /** Measured slots shorten slots 1 and 2 of the first cycle, and move no other slot. */
  MEASURING_MOVES_NO_CYCLE,

  /** The cycle repeats for as long as the partner is lost. */
  SLOTS_REPEAT,

  /** A new daemon counts from the same instant as the one before. */
  RESTART_KEEPS_SLOTS,

  /**
   * A member whose partner falls silent amid a restart of its daemon leaves the new one time to
   * start.
   */
  GRACE_FOR_RESTART,

  /** The favoured member does not, because the new daemon could then fence it first. */
  FAVOURED_GIVES_NO_GRACE,

  /** A member calls the device only at the beginning of its slot. */
  CALL_EARLY,

  /** A member that could not call in its slot waits for its next one. */
  MISSED_SLOT_IS_LOST,

  /** A member calls only while a {@code reach} address answers. */
  CHECK_REACH,

  /** A member calls only while the device answers promptly. */
  CHECK_DEVICE,

  /** An agent without {@code status} is checked with {@code monitor}. */
  MONITOR_REPLACES_STATUS,

  /** An agent that overruns is killed. */
  KILL_AGENT,

  /** It is killed so early that a command which it has just sent still acts within the slot. */
  KILL_BEFORE_SLOT_ENDS,

  /** If the device has answered ever since an agent was killed, the next one may overrun. */
  SLOW_DEVICE_MAY_OVERRUN,

  /** No agent outlives the daemon that would have killed it. */
  AGENT_ENDS_WITH_DAEMON,

  /** A member calls {@code off}, and {@code on} only after it has taken over. */
  SEPARATE_ON,

  /** A device that reports the partner as off is called at once. */
  OFF_ENDS_WAIT,

  /** Only a call that has succeeded permits a takeover. */
  TAKEOVER_NEEDS_SUCCESS,

  /** A member that is not favoured calls only if it had answers since slot 1 began. */
  FAIR_TURN,

  /** After a silence, a member leaves its partner time to reconnect. */
  TIME_TO_RECONNECT,

  /** A turn was fair only if that time had passed when slot 1 began. */
  RECONNECT_BEFORE_FAIR_TURN,

  /** The favoured member overlooks as much silence as can have preceded its partner's start. */
  FAVOURED_ALLOWS_FOR_SKEW,

  /** The log leaves the turns only while both members know the slots. */
  SWITCH_NEEDS_BOTH,

  /** The log passes between turns and slots through the bridge. */
  SWITCH_THROUGH_BRIDGE,

  /** On the bridge, a member outwaits every round of the turns, and not only the first one. */
  BRIDGE_OUTWAITS_ALL_ROUNDS,

  /** Both logs are back at the turns before 0.7.0 is installed. */
  TURNS_BEFORE_DOWNGRADE
}
