package dev.drover.fencing.slots;

/**
 * How long the devices of a fencing level have taken for a machine that was running.
 *
 * @param statusMs the slowest query of the power status
 * @param offMs until the agents confirmed that the power was off
 */
public record DeviceTimes(long statusMs, long offMs) {}
