package dev.drover.simulator.cluster;

import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Records the faults that a scenario causes, and how often the cluster has met each of them. */
public final class FaultLog {
  /**
   * An event that should disturb the cluster.
   *
   * @param subject the node, resource, fencing device or health check that the event names
   * @param occurrences how often it has affected what the cluster does or sees
   */
  public record LoggedFault(ScenarioEvent event, String subject, int occurrences) {
    /** Returns whether the cluster has met the fault as often as its event says. */
    public boolean isNoticed() {
      int times = 1;
      if (event instanceof AgentEvent.OperationFails fails) {
        times = fails.times();
      } else if (event instanceof AgentEvent.OperationHangs hangs) {
        times = hangs.times();
      }
      return occurrences >= (times == Integer.MAX_VALUE ? 1 : times);
    }
  }

  private record Place(String service, String node) {}

  private final List<LoggedFault> faults = new ArrayList<>();

  /** Equal events of two steps are two faults. */
  private final IdentityHashMap<ScenarioEvent, Integer> indexes = new IdentityHashMap<>();

  private final Map<Place, ScenarioEvent> unseenChanges = new HashMap<>();
  private final Map<String, ScenarioEvent> deviceFaults = new HashMap<>();

  /** Adds an event that is about to be applied, if it is a fault. */
  public void add(ScenarioEvent event) {
    if (event instanceof AgentEvent.FencingDeviceRepaired repaired) {
      deviceFaults.remove(repaired.resource());
    } else if (event instanceof NodeEvent loss
        && (loss instanceof NodeEvent.LosesPower || loss instanceof NodeEvent.DaemonFails)) {
      add(event, loss.node());
    } else if (event instanceof ScenarioEvent.FencingTakes slow) {
      add(event, slow.node());
    } else if (event instanceof NodeEvent.Boots boots) {
      unseenChanges.keySet().removeIf(place -> place.node.equals(boots.node()));
    } else if (event instanceof ScenarioEvent.CheckReturns result
        && (result.fails() || result.value() != null)) {
      add(event, result.check());
    } else if (event instanceof AgentEvent fault && !(event instanceof AgentEvent.AgentRepaired)) {
      add(event, fault.resource());
      if (breaksDevice(event)) {
        deviceFaults.put(fault.resource(), event);
      }
    }
  }

  private void add(ScenarioEvent event, String subject) {
    indexes.put(event, faults.size());
    faults.add(new LoggedFault(event, subject, 0));
  }

  public static boolean breaksDevice(ScenarioEvent event) {
    return event instanceof AgentEvent.FencingDeviceFails
        || event instanceof AgentEvent.FencingDeviceHangs;
  }

  /** Counts an effect of an event, if that is a fault. */
  public void occurred(ScenarioEvent event) {
    Integer index = indexes.get(event);
    if (index != null) {
      LoggedFault fault = faults.get(index);
      faults.set(index, new LoggedFault(event, fault.subject, fault.occurrences + 1));
    }
  }

  /** Notes that an event has started or ended a service without the cluster. */
  public void serviceChanged(ScenarioEvent event, String service, String node) {
    unseenChanges.put(new Place(service, node), event);
  }

  /** Notes that the cluster has learnt whether a service runs. */
  public void serviceInspected(String service, String node) {
    Optional.ofNullable(unseenChanges.remove(new Place(service, node))).ifPresent(this::occurred);
  }

  /** Notes that an operation has set the role of a service, which hides an earlier change. */
  void roleSet(String service, String node) {
    unseenChanges.remove(new Place(service, node));
  }

  void deviceCalled(String device) {
    Optional.ofNullable(deviceFaults.get(device)).ifPresent(this::occurred);
  }

  /** Returns all faults since the start of the simulation, in their order. */
  public List<LoggedFault> faults() {
    return List.copyOf(faults);
  }
}
