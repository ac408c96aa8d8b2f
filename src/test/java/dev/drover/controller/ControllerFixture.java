package dev.drover.controller;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.dispatch.ActionDispatcher;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.executor.NonReloadableParameters;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.ClusterFiles;
import dev.drover.model.AgentId;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationResult;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import dev.drover.scheduler.Scheduler;
import dev.drover.state.OperationHistoryWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A cluster controller with a dispatcher that only records actions, and with a fixed time. */
public class ControllerFixture implements ActionDispatcher {
  public static final Scheduler SCHEDULER = SchedulerLoader.create(Path.of("rules"));

  public static final Instant NOW = Instant.parse("2026-05-04T10:00:00Z");

  public final Map<Long, OperationAssignment> pendingOperations = new LinkedHashMap<>();
  private final List<OperationAssignment> allAssignments = new ArrayList<>();
  public final Map<Long, FencingAssignment> pendingFencings = new LinkedHashMap<>();
  final List<FencingAssignment> cancelledFencings = new ArrayList<>();
  final List<String> notifiedFencedNodes = new ArrayList<>();
  final List<String> confirmedShutdowns = new ArrayList<>();
  public final List<String> events = new ArrayList<>();

  /** The same events, with their decisions. */
  final List<EventLine> eventLines = new ArrayList<>();

  final Map<String, OperationResult> plannedResults = new HashMap<>();

  /**
   * The parameters that take effect only after a restart, for each resource whose agent can reload.
   */
  final Map<String, NonReloadableParameters> reloadableParameters = new HashMap<>();

  public final ClusterController controller;
  public ClusterState replicatedState;

  /** The time at which results arrive. */
  public Instant now = NOW;

  public ControllerFixture(String cluster) throws Exception {
    this(ClusterFiles.read(Path.of(cluster)), new LeaderToken(1, 1, 0));
  }

  public ControllerFixture(ClusterState state, LeaderToken token) {
    this(state, token, SCHEDULER);
  }

  /**
   * Resources get only the monitors and options that a test states, so that it knows each action.
   */
  public ControllerFixture(ClusterState given, LeaderToken token, Scheduler scheduler) {
    ClusterState state =
        new ClusterState(given.configuration().withFileDefaults(null), given.status());
    replicatedState = state;
    controller =
        new ClusterController(
            scheduler::decideWithAgentCalls, this, TransitionListener.NONE, token, state);
  }

  /** Returns a controller that has started all nodes and resources of a cluster file. */
  public static ControllerFixture settled(String yaml) throws Exception {
    ClusterState state = ClusterFileReader.read(yaml, "cluster.yaml");
    ControllerFixture fixture = new ControllerFixture(state, new LeaderToken(1, 1, 0));
    fixture.startNodes(
        state.configuration().nodes().stream().map(NodeConfig::name).toArray(String[]::new));
    return fixture.finishOperations();
  }

  /**
   * Returns the report of a node that has started services with the agents {@code ocf:test:NAME}.
   */
  public static NodeReport reportOfStarts(String node, String... services) {
    List<Claim> started = new ArrayList<>();
    for (String name : services) {
      started.add(
          new Claim(name, false, Claim.Evidence.UNVERIFIED, AgentId.parse("ocf:test:" + name), ""));
    }
    return new NodeReport(node, node + "-1", List.of(), List.of(), null, null, null, null, started);
  }

  void configure(String yaml) throws Exception {
    controller.configurationChanged(
        ClusterFileReader.read(yaml, "cluster.yaml").configuration().withFileDefaults(null), now);
  }

  NodeState node(String name) {
    return controller.state().status().findNode(name).orElseThrow();
  }

  @Override
  public void startOperation(OperationAssignment assignment) {
    pendingOperations.put(assignment.number(), assignment);
    allAssignments.add(assignment);
  }

  @Override
  public void startFencing(FencingAssignment assignment) {
    pendingFencings.put(assignment.number(), assignment);
  }

  @Override
  public void cancelFencing(FencingAssignment assignment) {
    cancelledFencings.add(assignment);
  }

  @Override
  public void notifyFencedNode(String node) {
    notifiedFencedNodes.add(node);
  }

  @Override
  public void confirmShutdown(String node) {
    confirmedShutdowns.add(node);
  }

  @Override
  public void replicate(ClusterState state, List<EventLine> lines) {
    replicatedState = state;
    lines.forEach(line -> events.add(line.text()));
    eventLines.addAll(lines);
  }

  /** Lets a node continue an operation of an earlier leader, whose number may be used again. */
  void continueOperation(OperationAssignment assignment) {
    pendingOperations.put(-assignment.number(), assignment);
  }

  /** Reports that nodes have started, and starts planning. */
  public void startNodes(String... nodes) {
    for (String node : nodes) {
      controller.nodeReported(new NodeReport(node, node + "-1", List.of(), List.of()), NOW);
    }
    controller.start(NOW);
  }

  /** Finishes all operations, with the expected or the planned result, until none is pending. */
  public ControllerFixture finishOperations() {
    return finishOperationsExcept("");
  }

  /** Finishes all operations except one. */
  public ControllerFixture finishOperationsExcept(String name) {
    while (true) {
      Optional<Long> next =
          pendingOperations.entrySet().stream()
              .filter(entry -> !operationName(entry.getValue()).equals(name))
              .map(Map.Entry::getKey)
              .findFirst();
      if (next.isEmpty()) {
        return this;
      }
      finishOperation(next.get());
    }
  }

  void finishOperation(long number) {
    OperationAssignment assignment = pendingOperations.remove(number);
    OperationHistoryWriter.HistoryEntry entry = assignment.operation().entry();
    String name = entry.task() + " " + entry.resource() + " " + assignment.operation().node();
    OperationResult result = plannedResults.remove(name);
    sendResult(
        false, assignment, result == null ? OperationResult.exited(entry.expectedRc()) : result);
  }

  /** Reports the result of an operation. */
  public void sendResult(
      boolean isMonitorChange, OperationAssignment assignment, OperationResult result) {
    OperationReport operationReport = nextReport(isMonitorChange, assignment, result);
    controller.resultReceived(operationReport, now);
  }

  /** Creates the node's next report of a result. */
  OperationReport nextReport(
      boolean isMonitorChange, OperationAssignment assignment, OperationResult result) {
    long lastSerial =
        controller.state().status().nodes().stream()
            .filter(node -> node.name().equals(assignment.operation().node()))
            .map(node -> node.flags().getOrDefault(NodeFlag.LAST_RECORDED_SERIAL.name(), "0"))
            .mapToLong(Long::parseLong)
            .findFirst()
            .orElse(0);
    OperationHistoryWriter.HistoryEntry entry = assignment.operation().entry();
    NonReloadableParameters names =
        entry.intervalMs() > 0 ? null : reloadableParameters.get(entry.resource());
    return new OperationReport(
        lastSerial + 1, isMonitorChange, assignment, result, names, null, null);
  }

  /** Returns the pending operations, each as {@code start web node1}. */
  public List<String> pendingOperationNames() {
    return pendingOperations.values().stream().map(ControllerFixture::operationName).toList();
  }

  /** Returns the latest assignment of an operation, finished or not. */
  public OperationAssignment lastAssignment(String name) {
    return allAssignments.stream()
        .filter(assignment -> operationName(assignment).equals(name))
        .reduce((first, second) -> second)
        .orElseThrow();
  }

  /** Returns the first assignment with a number. */
  OperationAssignment firstAssignment(long number) {
    return allAssignments.stream()
        .filter(assignment -> assignment.number() == number)
        .findFirst()
        .orElseThrow();
  }

  private static String operationName(OperationAssignment assignment) {
    OperationHistoryWriter.HistoryEntry entry = assignment.operation().entry();
    return entry.task() + " " + entry.resource() + " " + assignment.operation().node();
  }
}
