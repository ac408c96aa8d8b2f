package dev.drover.simulator.cluster;

import dev.drover.model.Role;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds the real state of all machines: power, network and running services. Decisions never read
 * it. Nodes report parts of it, and expectations are checked against it.
 */
public final class SimulatedMachines {
  /** A simulated machine. */
  public static final class Machine {
    private final String name;
    private final boolean isMember;
    private boolean isWitness;
    private boolean hasPower;
    private boolean isAnswering;
    private int daemonStarts;

    /** Each change replaces this map, so that records of earlier states can share it. */
    private Map<String, Role> services = Collections.emptyMap();

    Machine(String name, boolean isMember) {
      this.name = name;
      this.isMember = isMember;
    }

    public String name() {
      return name;
    }

    /** Returns whether the machine is a cluster member, not a remote or guest node. */
    public boolean isMember() {
      return isMember;
    }

    public boolean hasPower() {
      return hasPower;
    }

    /** Returns whether the machine has power and its daemon runs. */
    boolean isAnswering() {
      return hasPower && isAnswering;
    }

    void turnOn() {
      hasPower = true;
      isAnswering = true;
      daemonStarts++;
    }

    /** Returns an id that changes with each start of the machine's daemon. */
    String daemonStartId() {
      return "simulated-" + daemonStarts;
    }

    boolean runsServices() {
      return !services.isEmpty();
    }

    private void setRole(String service, Role role) {
      Map<String, Role> changed = new LinkedHashMap<>(services);
      changed.compute(service, (name, old) -> role.isActive() ? role : null);
      services = Collections.unmodifiableMap(changed);
    }

    /** Returns the role of a service on this machine; stopped if it does not run here. */
    public Role role(String service) {
      return services.getOrDefault(service, Role.STOPPED);
    }
  }

  /**
   * A change of the running services.
   *
   * @param cause what changed them, as a sentence without a full stop
   * @param byCluster whether an action of the cluster changed them
   * @param service the only service that has changed; null if a whole machine has
   * @param runningServices the role of each service on each machine after the change
   */
  public record StateChange(
      Instant time,
      String cause,
      boolean byCluster,
      @Nullable String service,
      Map<String, Map<String, Role>> runningServices) {
    /** Whether the change may concern a service, or one of its instances. */
    public boolean concerns(String name) {
      return service == null || ServiceNames.isInstanceOf(service, name);
    }
  }

  private final Map<String, Machine> machines = new LinkedHashMap<>();
  private final Map<String, Integer> networkPartitions = new LinkedHashMap<>();
  private final Set<String> withoutClients = new HashSet<>();
  private final BrokenLinks brokenLinks = new BrokenLinks();
  private final List<StateChange> stateChanges = new ArrayList<>();
  private final boolean hasWorkerNodes;
  private List<String> withoutReach = List.of();
  private Instant clock;

  public SimulatedMachines(Instant clock, boolean hasWorkerNodes) {
    this.clock = clock;
    this.hasWorkerNodes = hasWorkerNodes;
  }

  /** Whether remote and guest nodes run a daemon. Otherwise only their connections reach them. */
  public boolean hasWorkerNodes() {
    return hasWorkerNodes;
  }

  public Instant clock() {
    return clock;
  }

  public void setClock(Instant time) {
    if (time.isBefore(clock)) {
      throw new IllegalStateException("the clock does not go back from " + clock + " to " + time);
    }
    clock = time;
  }

  /** Adds a member without power. */
  public void addMember(String name) {
    machines.put(name, new Machine(name, true));
  }

  /** Adds a witness that is up. */
  void addWitness(String name) {
    Machine witness = machine(name);
    witness.isWitness = true;
    witness.turnOn();
  }

  /** Returns the votes of members that reach each other, and of the witnesses that they reach. */
  int votesOf(List<String> members) {
    return votingGroups().stream()
        .filter(group -> group.contains(members.get(0)))
        .mapToInt(List::size)
        .sum();
  }

  /** Returns a machine by its name. Unknown names create a machine with power that is no member. */
  public Machine machine(String name) {
    return machines.computeIfAbsent(
        name,
        n -> {
          Machine machine = new Machine(n, false);
          machine.hasPower = true;
          return machine;
        });
  }

  Optional<Machine> findMachine(String name) {
    return Optional.ofNullable(machines.get(name));
  }

  /** Returns all machines, starting with the members in the order of the configuration. */
  public List<Machine> machines() {
    return List.copyOf(machines.values());
  }

  /**
   * Returns the members whose daemon runs, grouped by network partition, in the order of the
   * configuration.
   */
  List<List<String>> reachableGroups() {
    List<String> members = namesOf(Machine::isMember);
    return votingGroups().stream()
        .map(group -> group.stream().filter(members::contains).toList())
        .sorted(Comparator.comparing(group -> members.indexOf(group.get(0))))
        .toList();
  }

  /** Returns the members that work together, each group with the witnesses that vote for it. */
  private List<List<String>> votingGroups() {
    Map<Integer, List<Machine>> sides = new LinkedHashMap<>();
    for (Machine machine : machines.values()) {
      if ((machine.isMember || machine.isWitness) && machine.isAnswering()) {
        int side = networkPartitions.getOrDefault(machine.name, 0);
        sides.computeIfAbsent(side, first -> new ArrayList<>()).add(machine);
      }
    }
    List<List<String>> groups = new ArrayList<>();
    for (List<Machine> side : sides.values()) {
      groups.addAll(
          brokenLinks.divide(
              side.stream().filter(Machine::isMember).map(Machine::name).toList(),
              side.stream().filter(each -> each.isWitness).map(Machine::name).toList(),
              voters().size()));
    }
    return groups;
  }

  /** Returns the names of all members and witnesses. */
  public List<String> voters() {
    return namesOf(machine -> machine.isMember || machine.isWitness);
  }

  BrokenLinks brokenLinks() {
    return brokenLinks;
  }

  /** Splits the network. Machines that are in none of the partitions reach no other machine. */
  public void splitNetwork(List<List<String>> partitions) {
    int nextPartition = 1;
    for (Machine machine : machines.values()) {
      networkPartitions.put(machine.name, nextPartition++);
    }
    for (List<String> partition : partitions) {
      for (String name : partition) {
        networkPartitions.put(name, nextPartition);
      }
      nextPartition++;
    }
  }

  /**
   * Cuts machines off from their {@code reach} addresses and the fencing devices, until the network
   * heals.
   */
  public void setWithoutReach(List<String> names) {
    withoutReach = names;
  }

  /** Connects a machine to the clients' network or cuts it off, whatever splits there are. */
  public void setClientNetwork(String name, boolean works) {
    if (works) {
      withoutClients.remove(name);
    } else {
      withoutClients.add(name);
    }
  }

  boolean hasReach(String name) {
    return !withoutReach.contains(name) && !withoutClients.contains(name);
  }

  public void healNetwork() {
    withoutReach = List.of();
    withoutClients.clear();
    networkPartitions.clear();
    brokenLinks.repairAll();
  }

  /** Powers a machine off, which ends all its services. */
  public void powerOff(String name, String cause, boolean byCluster) {
    Machine machine = machine(name);
    machine.hasPower = false;
    machine.isAnswering = false;
    machine.services = Collections.emptyMap();
    recordChange(cause, byCluster);
  }

  /** Stops all services of a machine, for example because its container stopped. */
  void stopAllServices(String name, String cause) {
    machine(name).services = Collections.emptyMap();
    recordChange(cause, true);
  }

  /** Boots a machine without running services. */
  public void boot(String name, String cause) {
    Machine machine = machine(name);
    machine.turnOn();
    machine.services = Collections.emptyMap();
    recordChange(cause, false);
  }

  /** Stops the daemon of a machine. Its services continue to run. */
  public void stopAnswering(String name, String cause) {
    machine(name).isAnswering = false;
    recordChange(cause, false);
  }

  /** Starts the daemon of a machine that has power. */
  public void startAnswering(String name, String cause) {
    Machine machine = machine(name);
    machine.daemonStarts += machine.isAnswering ? 0 : 1;
    machine.isAnswering = machine.hasPower;
    recordChange(cause, false);
  }

  /** Sets the role of a service on a machine that has power. */
  public void setRole(
      String machineName, String service, Role role, String cause, boolean byCluster) {
    Machine machine = machine(machineName);
    if (!machine.hasPower || machine.role(service) == role) {
      return;
    }
    machine.setRole(service, role);
    recordChange(cause, byCluster, service);
  }

  /** Runs a connection on one machine, or on none, because its node accepts only one. */
  void moveConnection(String name, @Nullable String host, String cause) {
    machines().stream()
        .filter(other -> !other.name.equals(host))
        .forEach(other -> setRole(other.name, name, Role.STOPPED, cause, true));
    if (host != null) {
      setRole(host, name, Role.STARTED, cause, true);
    }
  }

  /** Moves a service to another machine without interruption. */
  void migrateService(String service, String from, String to, String cause) {
    Role role = machine(from).role(service);
    if (role.isActive() && machine(to).hasPower) {
      machine(from).setRole(service, Role.STOPPED);
      machine(to).setRole(service, role);
      recordChange(cause, true, service);
    }
  }

  private void recordChange(String cause, boolean byCluster) {
    recordChange(cause, byCluster, null);
  }

  private void recordChange(String cause, boolean byCluster, @Nullable String service) {
    stateChanges.add(new StateChange(clock, cause, byCluster, service, runningServices()));
  }

  /** Returns the role of each service on each machine. */
  public Map<String, Map<String, Role>> runningServices() {
    Map<String, Map<String, Role>> running = new LinkedHashMap<>();
    machines.values().stream()
        .filter(machine -> !machine.isWitness)
        .forEach(machine -> running.put(machine.name, machine.services));
    return running;
  }

  /** Returns the present state of all members, witnesses and worker nodes. */
  public MachineSnapshot snapshot() {
    Map<Integer, List<String>> sides = new LinkedHashMap<>();
    if (!networkPartitions.isEmpty() || !brokenLinks.isEmpty()) {
      for (String name : voters()) {
        int side = networkPartitions.getOrDefault(name, 0);
        sides.computeIfAbsent(side, first -> new ArrayList<>()).add(name);
      }
    }
    return new MachineSnapshot(
        namesOf(Machine::isAnswering),
        namesOf(machine -> machine.hasPower && !machine.isAnswering),
        namesOf(machine -> !machine.hasPower),
        List.copyOf(sides.values()),
        runningServices());
  }

  private List<String> namesOf(Predicate<Machine> condition) {
    return machines.values().stream()
        .filter(machine ->
            machine.isMember || machine.isWitness || (hasWorkerNodes && machine.daemonStarts > 0))
        .filter(condition)
        .map(Machine::name)
        .toList();
  }

  /** Returns and removes all changes of the running services since the last call. */
  public List<StateChange> takeStateChanges() {
    List<StateChange> taken = List.copyOf(stateChanges);
    stateChanges.clear();
    return taken;
  }

  /** Returns the machines that run a service or its instances, each with the highest role there. */
  public static Map<String, Role> rolesByMachine(
      Map<String, Map<String, Role>> runningServices, String name) {
    Map<String, Role> rolesByMachine = new LinkedHashMap<>();
    runningServices.forEach((machine, services) ->
        services.forEach((service, role) -> {
          if (ServiceNames.isInstanceOf(service, name)) {
            rolesByMachine.merge(machine, role, BinaryOperator.maxBy(Role::compareTo));
          }
        }));
    return rolesByMachine;
  }

  /** Describes where a service runs. */
  public static String describe(String name, Map<String, Role> rolesByMachine) {
    if (rolesByMachine.isEmpty()) {
      return name + " runs nowhere";
    }
    return rolesByMachine.entrySet().stream()
        .map(place ->
            place.getValue() == Role.STARTED
                ? place.getKey()
                : place.getKey() + " as " + place.getValue())
        .collect(Collectors.joining(" and ", name + " runs on ", ""));
  }
}
