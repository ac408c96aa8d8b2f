package dev.drover.scheduler.review;

/**
 * The reason why a conclusion has no effect.
 *
 * @param kind names the reason, whatever the values of the fact
 * @param reason a sentence without a full stop
 */
record Objection(String kind, String reason, String hint) {
  /** Creates an objection whose reason contains no values. */
  static Objection of(String reason, String hint) {
    return new Objection(reason, reason, hint);
  }
}
