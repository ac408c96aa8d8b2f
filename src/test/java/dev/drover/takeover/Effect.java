package dev.drover.takeover;

/** What a member does. A query or call replaces the query that is running. */
enum Effect {
  ASK_STATUS,
  ASK_MONITOR,
  CALL_OFF,
  CALL_REBOOT,
  KILL_AGENT,

  /** Continues alone, and starts the partner's services. */
  TAKE_OVER
}
