package dev.drover.cli.console;

/** Lists the states that the overview shows for a service. */
enum ServiceState {
  RUNNING(Tone.OK, "running"),
  PARTLY_RUNNING(Tone.WARNING, "partly running"),
  UNHEALTHY(Tone.ERROR, "unhealthy"),
  NOT_SERVING(Tone.ERROR, "not serving"),
  NOT_PROMOTED(Tone.ERROR, "not promoted"),
  ACTIVE_TWICE(Tone.ERROR, "active twice"),
  STARTING(Tone.WARNING, "starting"),
  STOPPING(Tone.WARNING, "stopping"),
  MIGRATING(Tone.WARNING, "migrating"),
  PROMOTING(Tone.WARNING, "promoting"),
  DEMOTING(Tone.WARNING, "demoting"),
  FAILED(Tone.ERROR, "failed"),
  BLOCKED(Tone.ERROR, "blocked"),
  /** It was active on a node that does not answer, or that must be fenced. */
  UNKNOWN(Tone.ERROR, "unknown"),
  WAITING(Tone.WARNING, "waiting to start"),
  STOPPED(Tone.ERROR, "stopped"),
  DISABLED(Tone.NEUTRAL, "disabled");

  private final Tone tone;
  private final String text;

  ServiceState(Tone tone, String text) {
    this.tone = tone;
    this.text = text;
  }

  Badge toBadge() {
    return new Badge(tone, text);
  }

  /** Returns whether no part of the service is active. */
  boolean isInactive() {
    return this == WAITING || this == STOPPED || this == DISABLED;
  }
}
