package dev.drover.daemon.examination;

import dev.drover.controller.ClusterController;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.examination.NodeExaminations.Basis;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.FencingDeviceAccess;
import dev.drover.model.plan.JudgedExaminations;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.ExaminationFault;
import dev.drover.model.status.ExaminationState;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NameList;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.scheduler.ExaminationPlanner;
import dev.drover.scheduler.ExaminationPlanner.NodePlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the examinations of all nodes in line with one leader's state, and records their faults.
 */
final class ExaminedNodes {
  private static final int MAX_PER_NODE = 200;
  private static final int MAX_PER_CLUSTER = 2000;
  private static final int MAX_EVENTS = 20;

  private final NodeContext context;
  private final ActiveLeader leader;
  private final Predicate<String> isReachable;
  private final Map<String, NodeExaminations> nodes = new TreeMap<>();

  ExaminedNodes(NodeContext context, ActiveLeader leader, Predicate<String> isReachable) {
    this.context = context;
    this.leader = leader;
    this.isReachable = isReachable;
  }

  ActiveLeader leader() {
    return leader;
  }

  Collection<NodeExaminations> all() {
    return nodes.values();
  }

  /** Plans again for the nodes whose daemon, resources or configuration have changed. */
  void update() {
    Map<String, Basis> bases = readBases();
    ClusterState state = leader.state();
    nodes.keySet().retainAll(bases.keySet());
    ExaminationPlanner planner = null;
    for (NodeState node : state.status().nodes()) {
      Basis basis = bases.get(node.name());
      if (basis == null) {
        continue;
      }
      NodeExaminations known =
          findCurrent(node).orElseGet(() -> new NodeExaminations(context, node));
      nodes.put(node.name(), known);
      if (known.needsPlan(basis)) {
        planner =
            planner == null ? new ExaminationPlanner(state, context.clock().instant()) : planner;
        known.follow(plan(planner, node, basis.onlineNodes()), basis);
      }
    }
  }

  private Optional<NodeExaminations> findCurrent(NodeState node) {
    return Optional.ofNullable(nodes.get(node.name())).filter(known -> known.hasSameDaemonAs(node));
  }

  private NodePlan plan(ExaminationPlanner planner, NodeState node, List<String> onlineNodes) {

    FencingDeviceAccess access =
        leader
            .clusterController()
            .executionPolicy()
            .orElse(ExecutionPolicy.UNLIMITED)
            .deviceAccess();
    var fencing =
        new FencingExaminations(leader.state(), context.site(), access, context.clock().instant());
    return planner.plan(
        node,
        fencing.plan(node.name(), onlineNodes),
        Math.min(MAX_PER_NODE, MAX_PER_CLUSTER / onlineNodes.size()));
  }

  private Map<String, Basis> readBases() {
    Set<String> changing = changingPrimitives();
    ClusterState state = leader.state();
    List<NodeState> online =
        state.status().nodes().stream()
            .filter(node -> node.belongsToCluster() && isReachable.test(node.name()))
            .toList();
    List<String> names = online.stream().map(NodeState::name).toList();
    Map<String, Basis> bases = new TreeMap<>();
    online.forEach(node ->
        bases.put(
            node.name(),
            new Basis(
                state.configuration(),
                node.history(),
                node.get(NodeFlag.UNMANAGED_RESOURCES, NameList.NONE),
                changing,
                names)));
    return bases;
  }

  /** Returns the primitives that an operation is probing or changing on any node. */
  Set<String> changingPrimitives() {
    return leader.clusterController().pendingOperations().stream()
        .map(assignment -> assignment.operation().entry())
        .filter(entry -> entry.intervalMs() == 0)
        .map(entry -> InstanceName.primitiveOf(entry.historyName()))
        .collect(Collectors.toSet());
  }

  /** Replicates the faults that have changed, all in one entry. */
  void recordFaults() {
    ClusterController controller = leader.clusterController();
    Map<String, List<ExaminationFault>> changed = new TreeMap<>();
    List<EventLine> events = new ArrayList<>();
    for (NodeState node : leader.state().status().nodes()) {
      List<ExaminationFault> before = ExaminationFault.of(node);
      List<ExaminationFault> after = findCurrent(node).map(NodeExaminations::faults).orElse(before);
      if (!Set.copyOf(before).equals(Set.copyOf(after))) {
        changed.put(node.name(), after);
        events.addAll(describeChange(node.name(), before, after));
      }
    }
    if (!changed.isEmpty()) {
      controller.changeStatus(
          status ->
              changed.forEach((node, faults) ->
                  status
                      .node(node)
                      .set(NodeFlag.FAILED_EXAMINATIONS, faults.isEmpty() ? null : faults)),
          events.stream().limit(MAX_EVENTS).toList(),
          context.clock().instant());
    }
  }

  /** These events are no problems by themselves, because the rules have not judged them yet. */
  private List<EventLine> describeChange(
      String node, List<ExaminationFault> before, List<ExaminationFault> after) {
    Stream<String> found =
        after.stream()
            .filter(fault -> fault.provider().isEmpty() && !before.contains(fault))
            .map(fault ->
                "%s: examination of %s %s (%s)"
                    .formatted(
                        node,
                        fault.subject().describe(),
                        fault.comesWithoutFailure() ? "has a notice" : "failed",
                        fault.reason()));
    Stream<String> gone =
        before.stream()
            .filter(fault -> fault.provider().isEmpty())
            .map(ExaminationFault::subject)
            .distinct()
            .filter(subject ->
                after.stream()
                    .noneMatch(
                        fault -> fault.provider().isEmpty() && fault.subject().equals(subject)))
            .map(subject ->
                "%s: examination of %s no longer %s"
                    .formatted(
                        node, subject.describe(), isPlanned(node, subject) ? "fails" : "runs"));
    return Stream.concat(found, gone).map(EventLine::info).toList();
  }

  private boolean isPlanned(String node, ExaminationSubject subject) {
    return Stream.ofNullable(nodes.get(node))
        .flatMap(NodeExaminations::all)
        .anyMatch(each -> each.subject().equals(subject));
  }

  List<ExaminationState> states() {
    JudgedExaminations judged = leader.clusterController().judgedExaminations();
    List<ExaminationState> states = new ArrayList<>();
    readBases()
        .forEach((name, basis) -> {
          Optional<NodeExaminations> known =
              leader.state().status().findNode(name).flatMap(this::findCurrent);
          known.ifPresent(node -> states.addAll(node.states(judged)));
          if (known.filter(node -> node.isBasedOn(basis)).isEmpty()) {
            states.add(
                new ExaminationState(name, null, ExaminationState.Verdict.PENDING, null, ""));
          }
        });
    return states;
  }
}
