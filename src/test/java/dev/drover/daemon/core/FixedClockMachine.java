package dev.drover.daemon.core;

import java.time.InstantSource;

/** This machine, with clocks that a test controls. */
public final class FixedClockMachine extends LocalMachine {
  private final InstantSource clock;

  public FixedClockMachine(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public InstantSource clock() {
    return clock;
  }

  @Override
  public InstantSource monotonicClock() {
    return clock;
  }
}
