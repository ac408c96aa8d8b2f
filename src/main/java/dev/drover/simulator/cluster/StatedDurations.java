package dev.drover.simulator.cluster;

import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent.OperationTakes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Stores how long operations and fencings take, where a scenario has said so. */
public final class StatedDurations {
  private record Statement(OperationTakes event, Set<String> services) {
    boolean matches(String service, String operation, String node) {
      return ServiceNames.includes(services, service)
          && InjectedFaults.covers(event.operation(), operation)
          && (event.node() == null || node.equals(event.node()));
    }
  }

  /** The newest statement is the first. */
  private final Deque<Statement> statements = new ArrayDeque<>();

  private final Map<String, ScenarioEvent.FencingTakes> fencings = new HashMap<>();
  private final FaultLog log;

  StatedDurations(FaultLog log) {
    this.log = log;
  }

  /**
   * Sets the duration of an operation from now on.
   *
   * @param services the services of the event's resource
   */
  public void add(OperationTakes event, Set<String> services) {
    statements.addFirst(new Statement(event, services));
  }

  public void add(ScenarioEvent.FencingTakes event) {
    fencings.put(event.node(), event);
  }

  /** Returns the duration of an operation that starts now; empty if none is stated. */
  Optional<Duration> useForOperation(String service, String operation, String node) {
    Optional<OperationTakes> stated =
        statements.stream()
            .filter(statement -> statement.matches(service, operation, node))
            .map(Statement::event)
            .findFirst();
    stated.ifPresent(log::occurred);
    return stated.map(OperationTakes::time);
  }

  /** Returns the least duration of a fencing that starts now. */
  Duration useForFencing(String node) {
    Optional<ScenarioEvent.FencingTakes> stated = Optional.ofNullable(fencings.get(node));
    stated.ifPresent(log::occurred);
    return stated.map(ScenarioEvent.FencingTakes::time).orElse(Duration.ZERO);
  }
}
