package dev.drover.daemon.core;

import dev.drover.protocol.ClockReading;

/** Reads the clocks of this daemon, for a comparison with those of others. Thread-safe. */
public final class DaemonClock {
  private final Machine machine;
  private final String daemonId;

  DaemonClock(Machine machine) {
    this.machine = machine;
    // The boot tells two daemons apart on a machine that boots with the same time again.
    this.daemonId =
        "%x-%x"
            .formatted(machine.kernelBootId().hashCode(), machine.clock().instant().toEpochMilli());
  }

  public ClockReading read() {
    return new ClockReading(daemonId, machine.clock().millis(), machine.monotonicClock().millis());
  }
}
