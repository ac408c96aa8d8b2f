package dev.drover.simulator.fencing;

import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.CallPermit;
import dev.drover.fencing.GateListener;
import dev.drover.fencing.LevelGate;
import dev.drover.fencing.SlotGate;
import dev.drover.fencing.device.PowerStatusQueries;
import dev.drover.fencing.slots.DeviceTimes;
import dev.drover.fencing.slots.SlotTerms;
import java.util.Optional;

/**
 * Lets one simulated request pass the daemon's gate. A member without a network reaches no device
 * either, and the times of simulated devices say nothing about real ones.
 *
 * @param startMs the time of the request, as the timetable counts
 * @param timer counts from the request
 */
record SimulatedSlots(SlotTerms terms, long startMs, TaskTimer timer)
    implements SlotGate.Surroundings, GateListener {
  CallPermit permit(String node, PowerStatusQueries queries) {
    LevelGate gate = new SlotGate(node, terms, this, queries, timer, this);
    return new CallPermit() {
      @Override
      public boolean isOutdated() {
        return false;
      }

      @Override
      public Optional<LevelGate> gate() {
        return Optional.of(gate);
      }
    };
  }

  @Override
  public long timeMs() {
    return startMs + timer.now().toMillis();
  }

  @Override
  public boolean hasNetwork() {
    return true;
  }

  @Override
  public boolean isCatchingUp() {
    return false;
  }

  @Override
  public void measured(String node, DeviceTimes times) {}

  @Override
  public void turningOnFailed(String node, String reason) {}
}
