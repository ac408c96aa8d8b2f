package dev.drover.model.fact;

/**
 * The cluster decides again at a time, even without an event. A time in the past has no effect.
 *
 * @param time the time in seconds since 1970
 */
public record RecheckAt(long time) {}
