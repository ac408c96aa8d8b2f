package dev.drover.simulator.cluster;

import dev.drover.model.plan.Notification;
import dev.drover.model.status.OperationResult;
import dev.drover.simulator.fencing.SimulatedDevices.Health;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Stores which agents and fencing devices fail and how, and which attributes agents set. */
public final class InjectedFaults {
  /** The exit code for a failure without a more specific one. */
  public static final int GENERIC_ERROR = 1;

  static final OperationResult TIMED_OUT =
      new OperationResult(OperationResult.TIMEOUT, GENERIC_ERROR, "timed out");

  private record Fault(
      AgentEvent event,
      Set<String> services,
      String operation,
      @Nullable String node,
      OperationResult result,
      int remainingTimes) {
    Fault {
      services = new TreeSet<>(services);
    }

    Fault afterUse() {
      return new Fault(event, services, operation, node, result, remainingTimes - 1);
    }

    String describe() {
      return "%s of %s on %s: %s, %d times"
          .formatted(operation, services, node, result, remainingTimes);
    }

    boolean affectsAnyOf(Set<String> others) {
      return services.stream().anyMatch(service -> ServiceNames.includes(others, service))
          || others.stream().anyMatch(other -> ServiceNames.includes(services, other));
    }

    boolean matches(String service, String operation, String node) {
      return ServiceNames.includes(services, service)
          && covers(this.operation, operation)
          && (this.node == null || this.node.equals(node));
    }
  }

  private record AttributeWrite(AgentEvent.AgentSetsAttribute event, Set<String> services) {}

  private final List<AttributeWrite> attributeWrites = new ArrayList<>();
  private final List<Fault> faults = new ArrayList<>();
  private final Map<String, Health> faultyDevices = new HashMap<>();
  private final FaultLog log = new FaultLog();
  private final StatedDurations durations = new StatedDurations(log);

  public FaultLog log() {
    return log;
  }

  public StatedDurations durations() {
    return durations;
  }

  /**
   * Makes an operation fail from now on.
   *
   * @param services the services of the event's resource
   */
  public void add(AgentEvent.OperationFails event, Set<String> services) {
    OperationResult result =
        new OperationResult(OperationResult.DONE, event.exitCode(), event.reason());
    faults.add(new Fault(event, services, event.operation(), event.node(), result, event.times()));
  }

  /**
   * Makes an operation exceed its timeout from now on.
   *
   * @param services the services of the event's resource
   */
  public void add(AgentEvent.OperationHangs event, Set<String> services) {
    faults.add(
        new Fault(event, services, event.operation(), event.node(), TIMED_OUT, event.times()));
  }

  /**
   * Makes an operation set an attribute from now on, instead of the value that it set before.
   *
   * @param services the services of the event's resource
   */
  public void add(AgentEvent.AgentSetsAttribute event, Set<String> services) {
    attributeWrites.removeIf(write -> event.replaces(write.event));
    attributeWrites.add(new AttributeWrite(event, services));
  }

  /** Returns the attributes that an operation or notification sets. */
  List<AgentEvent.AgentSetsAttribute> attributeWrites(
      String service, String operation, String node) {
    List<AgentEvent.AgentSetsAttribute> writes =
        attributeWrites.stream()
            .filter(write -> ServiceNames.includes(write.services, service))
            .map(AttributeWrite::event)
            .filter(event -> covers(event.operation(), operation))
            .filter(event -> event.node() == null || event.node().equals(node))
            .toList();
    writes.forEach(log::occurred);
    return writes;
  }

  /** Whether the operation of an event stands for a call; {@code notify} is every notification. */
  static boolean covers(String named, String operation) {
    return named.equals(operation)
        || (named.equals("notify") && Notification.labels().contains(operation));
  }

  public void repair(AgentEvent.AgentRepaired event, Set<String> services) {
    faults.removeIf(fault ->
        fault.affectsAnyOf(services)
            && (event.operation() == null || fault.operation.equals(event.operation()))
            && (event.node() == null || fault.node == null || event.node().equals(fault.node)));
  }

  public void setHealth(String device, Health health) {
    faultyDevices.compute(device, (same, old) -> health == Health.WORKS ? null : health);
  }

  /** Describes the faults that are not used up, in a fixed order. */
  public List<String> describe() {
    List<String> lines = new ArrayList<>();
    faults.forEach(fault -> lines.add(fault.describe()));
    faultyDevices.forEach((device, health) -> lines.add(device + " " + health));
    return lines.stream().sorted().toList();
  }

  boolean hasFault(String service, String operation, String node) {
    return faults.stream().anyMatch(fault -> fault.matches(service, operation, node));
  }

  /** Returns how a device responds to a call. */
  Health healthOf(String device) {
    log.deviceCalled(device);
    return faultyDevices.getOrDefault(device, Health.WORKS);
  }

  /**
   * Returns the fault of an operation that starts now. A fault with a limited number of times is
   * used up by these calls.
   *
   * @return empty if the operation has no fault
   */
  Optional<OperationResult> useFault(String service, String operation, String node) {
    for (Fault fault : faults) {
      if (fault.matches(service, operation, node)) {
        if (fault.remainingTimes == 1) {
          faults.remove(fault);
        } else if (fault.remainingTimes != Integer.MAX_VALUE) {
          faults.set(faults.indexOf(fault), fault.afterUse());
        }
        log.occurred(fault.event);
        return Optional.of(fault.result);
      }
    }
    return Optional.empty();
  }
}
