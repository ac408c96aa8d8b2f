package dev.drover.analysis.diagnosis;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.format.cib.PacemakerMoves;
import dev.drover.model.AgentId;
import dev.drover.model.Grouping;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.SwitchoverConstraint;
import dev.drover.model.fact.ObservedMove;
import dev.drover.model.fact.ObservedResource;
import dev.drover.model.fact.ObservedStop;
import dev.drover.model.fact.ObservedWait;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StoppedResource;
import dev.drover.model.problem.ProblemText;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.task.Task;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.ConfigurationOverride;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes resources, their waits and their moves to the rules that find problems. */
final class ResourceObservations {
  private final ClusterObservation observation;
  private final Decision decision;
  private final List<Object> facts = new ArrayList<>();

  ResourceObservations(ClusterObservation observation) {
    this.observation = observation;
    this.decision = observation.decision();
  }

  List<Object> toFacts() {
    addResources();
    for (StoppedResource stopped : decision.explanation().stoppedResources()) {
      facts.add(
          new ObservedStop(
              InstanceName.primitiveOf(stopped.name()),
              stopped.reason(),
              stopped.isStarting(),
              stopped.lacksPromotion(),
              stopped.mayStillRun()));
    }
    addWaits();
    observation.state().configuration().locations().forEach(this::addMove);
    return facts;
  }

  private void addResources() {
    // A probe comes before a start, and the start is planned after its result.
    Set<String> planned =
        decision.transition().executedActions().stream()
            .filter(action -> action.task() == Task.START || action.isProbe())
            .map(Action::resource)
            .collect(Collectors.toSet());
    Set<String> nodesLeftAlone =
        decision.assessment().nodes().stream()
            .filter(node ->
                node.maintenance()
                    || observation.awaitsLostMember(node.name())
                    || hasLeftServices(node.name()))
            .map(NodeAssessment::name)
            .collect(Collectors.toSet());
    Map<String, List<String>> failedOn = findNodesWithFailures();
    int position = 0;
    for (ResourceAssessment root : decision.assessment().resources()) {
      for (List<ResourceAssessment> instances :
          root.primitives().collect(Grouping.by(ResourceAssessment::baseName)).values()) {
        String name = instances.get(0).baseName();
        facts.add(
            new ObservedResource(
                name,
                root.id(),
                position++,
                instances.stream().allMatch(ResourceAssessment::removed),
                instances.stream().anyMatch(ResourceObservations::shouldRun),
                instances.stream().anyMatch(each -> each.role().isActive()),
                instances.stream()
                    .anyMatch(
                        each -> each.pendingOperation() != null || planned.contains(each.id())),
                instances.stream().anyMatch(ResourceAssessment::blocked),
                instances.stream().anyMatch(each -> isUnmanaged(each, nodesLeftAlone)),
                instances.stream().anyMatch(ResourceObservations::isPromotionCandidate),
                ProblemText.join(failedOn.getOrDefault(name, List.of()))));
      }
    }
  }

  /** Whether a node's services are held until it returns, which is a problem of its own. */
  private boolean hasLeftServices(String node) {
    return observation
        .state()
        .status()
        .findNode(node)
        .filter(state -> state.has(NodeFlag.ONLY_ISOLATED))
        .isPresent();
  }

  private Map<String, List<String>> findNodesWithFailures() {
    Map<String, List<String>> nodes = new HashMap<>();
    for (NodeState node : observation.state().status().nodes()) {
      FailCount.read(node.attributes(), InstanceName::primitiveOf)
          .forEach((name, failures) -> {
            if (failures.count().isPositive()) {
              nodes.computeIfAbsent(name, first -> new ArrayList<>()).add(node.name());
            }
          });
    }
    return nodes;
  }

  private static boolean isUnmanaged(ResourceAssessment instance, Set<String> nodesLeftAlone) {
    return !instance.managed()
        && !instance.blocked()
        && !instance.removed()
        && instance.activeOn().stream().noneMatch(nodesLeftAlone::contains);
  }

  private static boolean isPromotionCandidate(ResourceAssessment each) {
    return shouldRun(each) && each.role() == Role.UNPROMOTED && each.targetRole() != each.role();
  }

  private static boolean shouldRun(ResourceAssessment primitive) {
    return !isFencingDevice(primitive)
        && !primitive.removed()
        && primitive.managed()
        && primitive.targetRole() != Role.STOPPED;
  }

  /** Members use a fencing device wherever it runs, and even if it does not run. */
  private static boolean isFencingDevice(ResourceAssessment primitive) {
    AgentId agent = primitive.agent();
    return agent != null && agent.isFenceDevice();
  }

  private void addWaits() {
    observation.slowOperations().stream()
        .map(OperationAssignment::operation)
        .filter(slow -> slow.entry().task() == Task.MONITOR && slow.entry().intervalMs() == 0)
        .forEach(
            probe -> addWait(probe.entry().resource(), probe.node(), ObservedWait.Awaited.PROBE));
    for (Action action : decision.transition().executedActions()) {
      String node = action.node();
      if (action.task() == Task.START && node != null && observation.isGuestThatIsDown(node)) {
        addWait(String.valueOf(action.resource()), node, ObservedWait.Awaited.GUEST);
      }
    }
    decision.executionPolicy().timedWaits().handovers().stream()
        .filter(wait -> wait.endedAt() != null)
        .forEach(wait -> addWait(wait.resource(), wait.node(), ObservedWait.Awaited.BLOCK));
  }

  private void addWait(String instance, String node, ObservedWait.Awaited awaited) {
    facts.add(new ObservedWait(InstanceName.primitiveOf(instance), node, awaited));
  }

  private void addMove(LocationConstraint move) {
    String resource = move.resource();
    String node = move.node();
    // A move of Pacemaker that expires has a rule instead of a node.
    if (resource == null
        || node == null
        || !LocationConstraint.isMadeByCommand(move.id())
        || SwitchoverConstraint.anyMatches(move.id())) {
      return;
    }
    Optional<ConfigurationOverride> override =
        observation
            .findOverride(ConfigurationOverride.Kind.LOCATION, resource, node)
            .filter(any -> !PacemakerMoves.contains(move));
    facts.add(
        new ObservedMove(
            resource,
            node,
            Objects.requireNonNullElse(move.score(), Score.ZERO).isNegative(),
            move.role() == Role.PROMOTED,
            override.map(ConfigurationOverride::endsAt).isPresent(),
            override.map(ClusterObservation::since).orElse(" by `" + move.id() + "`")));
  }
}
