package dev.drover.fencing;

import dev.drover.fencing.slots.DeviceTimes;

/** Port: receives what a {@link LevelGate} has seen, on any thread. */
public interface GateListener {
  /** Handles that a running machine was turned off. */
  void measured(String node, DeviceTimes times);

  /** Handles that a machine stays off, although it was to reboot. */
  void turningOnFailed(String node, String reason);
}
