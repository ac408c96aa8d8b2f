package dev.drover.scheduler.explanation;

/**
 * The first sentence about a resource, and what is behind it.
 *
 * @param state a verb phrase, such as {@code runs on n1}
 * @param needsChange whether the resource stays stopped or unpromoted until something changes
 */
record Answer(String subject, String state, Reason reason, boolean needsChange) {
  /** Creates an answer about a resource that needs no change. */
  static Answer of(String subject, String state, Reason reason) {
    return new Answer(subject, state, reason, false);
  }

  String sentence() {
    return "%s %s: %s.".formatted(subject, state, reason.text());
  }
}
