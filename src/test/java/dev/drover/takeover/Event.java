package dev.drover.takeover;

/** What a member that has lost its partner learns. Within a tick, the tick itself comes last. */
enum Event {
  /** A tick has passed, and a {@code reach} address answers or none is configured. */
  TICK,
  TICK_WITHOUT_NETWORK,

  /** A query has succeeded, and does not say that the partner is off. */
  DEVICE_ANSWERED,
  PARTNER_IS_OFF,
  QUERY_FAILED,
  CALL_SUCCEEDED,
  CALL_FAILED
}
