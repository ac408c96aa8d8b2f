package dev.drover.simulator.cluster;

import dev.drover.model.plan.Decision;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import dev.drover.simulator.cluster.SimulatedAgents.SimulatedOperation;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent.AgentSetsAttribute;
import dev.drover.state.PlannedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Runs assigned operations on the simulated machines, and reports them to the nodes' leaders. */
public final class SimulatedNodes {
  private static final OperationResult CANCELLED =
      new OperationResult(OperationResult.CANCELLED, 1, "cancelled");

  private static final class RunningOperation {
    final StartedAction started;
    final Partition assignedBy;
    final String daemonStartId;
    final List<SimulatedTimer.Task> tasks = new ArrayList<>();

    /** The nodes that this promotion has marked as not eligible. */
    final List<String> marked = new ArrayList<>();

    OperationAssignment assignment;

    RunningOperation(
        StartedAction started,
        OperationAssignment assignment,
        Partition assignedBy,
        String daemonStartId) {
      this.started = started;
      this.assignment = assignment;
      this.assignedBy = assignedBy;
      this.daemonStartId = daemonStartId;
    }

    PlannedOperation operation() {
      return assignment.operation();
    }
  }

  private final SimulatedWorld world;
  private final SimulatedMachines machines;
  private final SimulatedAgents agents;
  private final List<RunningOperation> running = new ArrayList<>();

  SimulatedNodes(SimulatedWorld world) {
    this.world = world;
    machines = world.machines();
    agents = new SimulatedAgents(machines, world.faults());
  }

  /** Starts an operation. As on a live node, a stop cancels the others of its resource. */
  void start(StartedAction started, OperationAssignment assignment, Partition assignedBy) {
    PlannedOperation planned = assignment.operation();
    if (planned.entry().task() == Task.STOP) {
      running.stream()
          .filter(
              other -> other.operation().instance().equals(planned.instance()) && isAlive(other))
          .forEach(this::cancel);
    }
    RunningOperation operation =
        new RunningOperation(
            started, assignment, assignedBy, machines.machine(planned.node()).daemonStartId());
    running.add(operation);
    SimulatedOperation simulated = agents.simulateOperation(started, assignment);
    String name = SimulatedAgents.operationName(started.action());
    for (AgentSetsAttribute write :
        world.faults().attributeWrites(planned.entry().resource(), name, planned.node())) {
      Duration halfway = simulated.duration().dividedBy(2);
      operation.tasks.add(world.timer().schedule(halfway, () -> write(operation, write)));
    }
    if (planned.entry().task() == Task.PROMOTE
        && world.postgresql().writesMarks(planned.entry().resource())) {
      operation.tasks.add(world.timer().schedule(Duration.ZERO, () -> markOthers(operation)));
    }
    operation.tasks.add(
        world.timer().schedule(simulated.duration(), () -> complete(operation, simulated)));
    world.log().actionStarted(started, simulated.duration());
  }

  private void cancel(RunningOperation operation) {
    operation.tasks.forEach(world.timer()::cancel);
    SimulatedOperation cancelled = new SimulatedOperation(Duration.ZERO, () -> CANCELLED);
    world.timer().schedule(Duration.ZERO, () -> complete(operation, cancelled));
  }

  /** Notes that a later leader waits for a running operation. */
  void reassign(OperationAssignment assignment) {
    running.stream()
        .filter(operation -> isAlive(operation) && operation.assignment.isSameOperation(assignment))
        .forEach(operation -> operation.assignment = assignment);
  }

  /**
   * Creates the report of a member for a new leader. The first member of a partition also reports
   * for the nodes without a daemon, as the hosts of their connections would.
   */
  NodeReport report(Partition partition, String node) {
    Predicate<RunningOperation> isReported =
        operation ->
            !hasDaemon(operation.operation().node())
                ? operation.assignedBy.equals(partition) && partition.members().indexOf(node) == 0
                : operation.operation().node().equals(node);
    return new NodeReport(
        node,
        machines.machine(node).daemonStartId(),
        running.stream()
            .filter(isReported.and(this::isAlive))
            .map(operation -> operation.assignment)
            .toList(),
        List.of());
  }

  /** Whether the machine and daemon that got an operation have run ever since. */
  private boolean isAlive(RunningOperation operation) {
    SimulatedMachines.Machine machine = machines.machine(operation.operation().node());
    return machine.daemonStartId().equals(operation.daemonStartId)
        && (hasDaemon(machine.name()) ? machine.isAnswering() : machine.hasPower());
  }

  private boolean hasDaemon(String node) {
    return machines.hasWorkerNodes() || world.membership().isMember(node);
  }

  /** Returns the partition that hears from the node of an operation. */
  private Optional<Partition> partitionOf(RunningOperation operation) {
    String node = operation.operation().node();
    if (world.membership().isMember(node)) {
      return world.membership().partitionOf(node);
    }
    return world.membership().partitions().stream()
        .filter(each ->
            hasDaemon(node)
                ? each.controller().pendingOperations().contains(operation.assignment)
                : each.equals(operation.assignedBy))
        .max(Comparator.comparing(each -> each.state().status().quorate()));
  }

  private void write(RunningOperation operation, AgentSetsAttribute write) {
    if (isAlive(operation)) {
      partitionOf(operation)
          .ifPresent(partition ->
              world.membership().write(partition, operation.operation().node(), write));
    }
  }

  private void markOthers(RunningOperation promotion) {
    PlannedOperation planned = promotion.operation();
    if (isAlive(promotion) && partitionOf(promotion).filter(world.pair()::canCommit).isPresent()) {
      promotion.marked.addAll(
          world.postgresql().markOthers(planned.entry().resource(), planned.node()));
    }
  }

  private void complete(RunningOperation operation, SimulatedOperation simulated) {
    if (!running.remove(operation)) {
      return;
    }
    PlannedOperation planned = operation.operation();
    Optional<Partition> partition = partitionOf(operation);
    if (!isAlive(operation) || partition.isEmpty()) {
      operation.started.lose(machines.clock());
      if (!hasDaemon(planned.node())) {
        // Members notice the loss of a member by its heartbeats, but not that of a remote node.
        world.monitors().reportLostConnection(planned.node());
        partition.ifPresent(receiver -> send(receiver, operation, CANCELLED));
      }
      return;
    }
    OperationResult result = simulated.result().get();
    if (result.status() == OperationResult.CANCELLED) {
      operation.started.lose(machines.clock());
    } else {
      operation.started.finish(!planned.isExpectedResult(result), result, machines.clock());
    }
    if (planned.isExpectedResult(result) && planned.entry().task() == Task.STOP) {
      stopGuestNodes(operation.started, planned.node());
    }
    if (!planned.isExpectedResult(result) && world.pair().canCommit(partition.get())) {
      String primitive = planned.entry().resource();
      operation.marked.forEach(node -> world.postgresql().setMark(primitive, node, false));
    }
    send(partition.get(), operation, result);
    world.checks().operationEnded(operation.assignment);
  }

  private void send(Partition partition, RunningOperation operation, OperationResult result) {
    partition
        .controller()
        .resultReceived(
            new OperationReport(OperationReport.NO_SERIAL, false, operation.assignment, result),
            machines.clock());
  }

  /**
   * Stops the guest node inside a container that stopped. After a live migration the container
   * still runs, and so does its guest node.
   */
  private void stopGuestNodes(StartedAction stop, String host) {
    String container = stop.action().resource();
    if (container == null
        || !SimulatedMachines.rolesByMachine(machines.runningServices(), container).isEmpty()) {
      return;
    }
    Decision decision = stop.decision().decision().decision();
    for (NodeAssessment node : decision.assessment().nodes()) {
      if (container.equals(node.container()) && machines.findMachine(node.name()).isPresent()) {
        machines.stopAllServices(node.name(), stop.action().key() + " on " + host);
      }
    }
  }
}
