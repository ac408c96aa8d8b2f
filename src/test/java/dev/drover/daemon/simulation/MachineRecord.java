package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.SimulatedServices.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the simulated machines have really done, in virtual milliseconds. It asks no daemon. */
final class MachineRecord {
  static final long STEP_MILLIS = 50;

  /** A call of an agent that has ended. */
  record Call(String node, String service, String task, long from, long to) {}

  /** The states of a machine. */
  enum Machine {
    OFF,
    WITHOUT_DAEMON,
    /** Its daemon stands still. */
    STALLED,
    WORKING
  }

  final List<Call> calls = new ArrayList<>();
  private final Map<String, NavigableMap<Long, Machine>> machines = new HashMap<>();
  private final Map<List<String>, NavigableMap<Long, State>> services = new HashMap<>();

  MachineRecord(SimulatedCluster cluster) {
    cluster.onAgentEnded = calls::add;
    observe(cluster);
    cluster.time.every(Duration.ofMillis(STEP_MILLIS), () -> observe(cluster));
  }

  private void observe(SimulatedCluster cluster) {
    long now = cluster.time.millis();
    for (SimulatedMachine machine : cluster.machines()) {
      note(machines, machine.name, now, stateOf(machine));
      for (String service : cluster.setup.services()) {
        note(services, List.of(machine.name, service), now, machine.services.state(service));
      }
    }
  }

  private static Machine stateOf(SimulatedMachine machine) {
    DaemonProcess process = machine.process();
    if (process == null || process.daemon == null) {
      return machine.isOn() ? Machine.WITHOUT_DAEMON : Machine.OFF;
    }
    return machine.isRunning() && !machine.cannotWork() ? Machine.WORKING : Machine.STALLED;
  }

  private static <K, V> void note(Map<K, NavigableMap<Long, V>> all, K key, long now, V value) {
    NavigableMap<Long, V> changes = all.computeIfAbsent(key, first -> new TreeMap<>());
    if (changes.isEmpty() || changes.lastEntry().getValue() != value) {
      changes.put(now, value);
    }
  }

  /** Returns the changes of a service on a node, by their times. */
  NavigableMap<Long, State> changesOf(String node, String service) {
    return services.get(List.of(node, service));
  }

  Stream<State> statesOf(String node, String service, long from, long to) {
    return between(changesOf(node, service), from, to);
  }

  /** Returns whether a machine had a state at any time of a period. */
  boolean was(String node, Machine state, long from, long to) {
    return between(machines.get(node), from, to).anyMatch(state::equals);
  }

  /** Returns whether no daemon could see what happened on a machine at some time of a period. */
  boolean wasUnwatched(String node, long from, long to) {
    return was(node, Machine.STALLED, from, to) || was(node, Machine.WITHOUT_DAEMON, from, to);
  }

  private static <V> Stream<V> between(NavigableMap<Long, V> changes, long from, long to) {
    long first = changes.floorKey(Math.max(0, from));
    return changes.subMap(first, true, Math.max(first, to), true).values().stream();
  }
}
