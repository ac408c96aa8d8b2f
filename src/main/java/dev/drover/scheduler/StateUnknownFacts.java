package dev.drover.scheduler;

import dev.drover.model.NodeKind;
import dev.drover.model.fact.Fence;
import dev.drover.model.fact.RemoteConnection;
import dev.drover.model.fact.StateUnknown;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.facts.NodeTable;
import dev.drover.scheduler.resources.NodesByResource;
import dev.drover.scheduler.resources.Placement;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds primitives whose state on a fenced or unconnected node is unknown. For other nodes no facts
 * are created, because there would be one for each resource and node.
 */
final class StateUnknownFacts {
  private final DecisionInput decisionInput;
  private final NodesByResource knownNodes;
  private final Set<String> reportedNodes = new HashSet<>();

  /**
   * Creates the facts of one decision.
   *
   * @param knownNodes the nodes on which the state of each resource is known
   */
  StateUnknownFacts(DecisionInput decisionInput, NodesByResource knownNodes) {
    this.decisionInput = decisionInput;
    this.knownNodes = knownNodes;
  }

  /** Returns the facts for remote nodes whose connection is not placed on any node. */
  List<StateUnknown> onUnconnectedNodes(RuleSession session, Map<String, Placement> placements) {
    Set<String> nodes = new TreeSet<>();
    for (RemoteConnection fact : session.facts(RemoteConnection.class)) {
      NodeTable.NodeEntry node = decisionInput.nodes().byId(fact.node());
      Placement placement = placements.getOrDefault(fact.resource(), Placement.NONE);
      if (node != null && node.kind() == NodeKind.REMOTE && placement.node() == null) {
        nodes.add(node.id());
      }
    }
    return onNodes(nodes);
  }

  /** Returns the facts for nodes that will be fenced, unless they were returned before. */
  List<StateUnknown> onFencedNodes(RuleSession session) {
    return onNodes(new TreeSet<>(session.values(Fence.class, Fence::node)));
  }

  private List<StateUnknown> onNodes(Set<String> nodes) {
    List<StateUnknown> facts = new ArrayList<>();
    for (String node : nodes) {
      if (reportedNodes.add(node)) {
        decisionInput.resources().all().stream()
            .filter(resource -> resource.isPrimitive() && !knownNodes.contains(resource, node))
            .forEach(resource -> facts.add(stateUnknown(resource, node)));
      }
    }
    return facts;
  }

  private StateUnknown stateUnknown(ScheduledResource resource, String node) {
    Set<String> names = new TreeSet<>();
    for (ScheduledResource ancestor = resource; ancestor != null; ancestor = ancestor.parent()) {
      names.add(ancestor.id());
      names.add(ancestor.baseName());
    }
    return new StateUnknown(resource.id(), node, isUnknownForAllInstances(resource, node), names);
  }

  private boolean isUnknownForAllInstances(ScheduledResource resource, String node) {
    ScheduledResource clone = resource.enclosingClone();
    return clone == null
        || clone.cloneOptions() == null
        || clone.cloneOptions().globallyUnique()
        || clone
            .primitives()
            .filter(other -> other.baseName().equals(resource.baseName()))
            .noneMatch(other -> knownNodes.contains(other, node));
  }
}
