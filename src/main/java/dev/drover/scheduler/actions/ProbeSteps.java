package dev.drover.scheduler.actions;

import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.fact.AwaitsProbe;
import dev.drover.model.fact.BundleReplica;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.ExclusiveDiscovery;
import dev.drover.model.fact.ExclusiveDiscoveryNode;
import dev.drover.model.fact.ExemptFromProbing;
import dev.drover.model.fact.GuestNodeNotProbed;
import dev.drover.model.fact.MustBeProbed;
import dev.drover.model.fact.NodePending;
import dev.drover.model.fact.NodeToProbe;
import dev.drover.model.fact.NotProbedOn;
import dev.drover.model.fact.ProbeAgain;
import dev.drover.model.fact.ProbesDisabledOnNode;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.task.Task;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.NodeTable.NodeEntry;
import dev.drover.scheduler.ordering.Step;
import dev.drover.scheduler.ordering.Step.Status;
import dev.drover.scheduler.resources.NodesByResource;
import dev.drover.scheduler.resources.NodesByResource.NodesByResourceId;
import dev.drover.scheduler.resources.ScheduledResource;
import dev.drover.scheduler.resources.ValuesByResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Probes every primitive on every node where its state is unknown, unless the rules forbid it.
 * There may be a million probes, so they are not facts.
 */
final class ProbeSteps {
  private static final String EXPECTED_RC = "op_target_rc";
  static final Map<String, String> EXPECT_STOPPED =
      Map.of(EXPECTED_RC, Integer.toString(OcfExitCode.NOT_RUNNING));
  static final Map<String, String> EXPECT_UNPROMOTED =
      Map.of(EXPECTED_RC, Integer.toString(OcfExitCode.OK));
  static final Map<String, String> EXPECT_PROMOTED =
      Map.of(EXPECTED_RC, Integer.toString(OcfExitCode.PROMOTED));

  private final PlanningInput input;
  private final Set<String> fullyProbedNodes;
  private final NodesByResourceId required = new NodesByResourceId();
  private final Set<String> joiningNodes;
  private final Set<String> exempt;
  private final Set<String> exclusive;
  private final NodesByResourceId forbidden = new NodesByResourceId();
  private final NodesByResourceId exclusiveNodes = new NodesByResourceId();
  private final NodesByResource known;
  private final NodesByResource toProbeAgain;

  /** The replicas of bundles by their connection, which is also the name of their node. */
  private final Map<String, BundleReplica> replicas = new HashMap<>();

  /** The nodes on which each primitive's state has to be found out. */
  private final ValuesByResource<List<String>> unknown = new ValuesByResource<>();

  ProbeSteps(PlanningInput input, RuleSession session) {
    this.input = input;
    fullyProbedNodes = session.values(NodeToProbe.class, NodeToProbe::node);
    session.facts(MustBeProbed.class).forEach(fact -> required.add(fact.resource(), fact.node()));
    Set<String> nodes = session.values(MustBeProbed.class, MustBeProbed::node);
    nodes.addAll(fullyProbedNodes);
    nodes.removeAll(session.values(ProbesDisabledOnNode.class, ProbesDisabledOnNode::node));
    List<String> probedNodes =
        input.decisionInput().nodes().entries().stream()
            .map(NodeEntry::id)
            .filter(nodes::contains)
            .toList();
    joiningNodes = session.values(NodePending.class, NodePending::node);
    exempt = session.values(ExemptFromProbing.class, ExemptFromProbing::resource);
    exclusive = session.values(ExclusiveDiscovery.class, ExclusiveDiscovery::resource);
    session.facts(NotProbedOn.class).forEach(fact -> forbidden.add(fact.resource(), fact.node()));
    session
        .facts(ExclusiveDiscoveryNode.class)
        .forEach(fact -> exclusiveNodes.add(fact.resource(), fact.node()));
    known = input.histories().knownNodes();
    toProbeAgain = input.histories().resourcesToProbeAgain(session.facts(ProbeAgain.class));
    input.decisionInput().replicas().values().stream()
        .flatMap(List::stream)
        .forEach(replica -> replicas.put(replica.connection(), replica));
    for (ScheduledResource root : input.roots()) {
      probedNodes.forEach(node -> findUnknown(root, node));
    }
  }

  private void findUnknown(ScheduledResource resource, String node) {
    if (resource.isPrimitive()) {
      if (isToProbe(resource, node)) {
        List<String> nodes = unknown.get(resource);
        if (nodes == null) {
          nodes = new ArrayList<>();
          unknown.put(resource, nodes);
        }
        nodes.add(node);
      }
    } else if (hasInterchangeableInstances(resource) && resource.parent() == null) {
      findUnknownInstance(resource, node);
    } else {
      resource.members().forEach(member -> findUnknown(member, node));
    }
  }

  private static boolean hasInterchangeableInstances(ScheduledResource resource) {
    CloneOptions options = resource.cloneOptions();
    return options != null && resource.isClone() && !options.globallyUnique();
  }

  /**
   * One probe on a node serves all instances. It goes to the one that has most to do with the node.
   */
  private void findUnknownInstance(ScheduledResource clone, String node) {
    ScheduledResource best = null;
    int bestRank = -1;
    for (ScheduledResource instance : clone.members()) {
      int rank = rank(instance, node);
      if (rank > bestRank) {
        best = instance;
        bestRank = rank;
      }
    }
    if (best != null) {
      findUnknown(best, node);
    }
  }

  private int rank(ScheduledResource instance, String node) {
    int rank = 0;
    for (ScheduledResource member : instance.members()) {
      rank = Math.max(rank, rank(member, node));
    }
    return Math.max(rank, rankWithoutMembers(instance, node));
  }

  private int rankWithoutMembers(ScheduledResource instance, String node) {
    if (known.contains(instance, node)) {
      return 2;
    }
    return node.equals(input.placementOf(instance).node()) ? 1 : 0;
  }

  private boolean isToProbe(ScheduledResource primitive, String node) {
    if ((known.contains(primitive, node) && !toProbeAgain.contains(primitive, node))
        || exempt.contains(primitive.id())) {
      return false;
    }
    BundleReplica replica = replicas.get(node);
    boolean isService =
        primitive.enclosingClone() != null && primitive.outermost().kind() == ResourceKind.BUNDLE;
    return (replica == null ? !isService : replica.service().equals(primitive.id()))
        && ((fullyProbedNodes.contains(node) && !isForbidden(primitive, node))
            || required.contains(primitive.baseName(), node));
  }

  private boolean isForbidden(ScheduledResource primitive, String node) {
    if (forbidden.isEmpty() && exclusive.isEmpty()) {
      return false;
    }
    for (ScheduledResource whole = primitive; whole != null; whole = whole.parent()) {
      for (String name : List.of(whole.id(), whole.baseName())) {
        boolean isElsewhereOnly =
            whole.kind() != ResourceKind.BUNDLE
                && exclusive.contains(name)
                && !exclusiveNodes.contains(name, node);
        if (isElsewhereOnly || forbidden.contains(name, node)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns a fact for each probe that has to wait until its node has joined. */
  List<AwaitsProbe> findDelayed(List<ScheduledResource> primitives) {
    if (joiningNodes.isEmpty()) {
      return List.of();
    }
    List<AwaitsProbe> facts = new ArrayList<>();
    for (ScheduledResource primitive : primitives) {
      unknown.get(primitive, List.of()).stream()
          .filter(joiningNodes::contains)
          .forEach(node -> facts.add(new AwaitsProbe(startedWith(primitive).id(), node)));
    }
    return facts;
  }

  /**
   * Returns the resource whose starts depend on a probe, because it may find any of its instances.
   */
  private static ScheduledResource startedWith(ScheduledResource primitive) {
    ScheduledResource root = primitive.outermost();
    return hasInterchangeableInstances(root) ? root : primitive;
  }

  /** Adds the probes of a primitive. */
  void add(ScheduledResource primitive, Outcomes outcomes, Steps steps) {
    List<String> nodes = unknown.get(primitive);
    BundleReplica connected = replicas.get(primitive.id());
    // A connection has no address as long as its container runs nowhere.
    if (nodes == null || (connected != null && runsNowhere(connected.container(), outcomes))) {
      return;
    }
    String key = Steps.key(primitive, Task.MONITOR, 0);
    for (String node : nodes) {
      if (outcomes.unprobedGuest(node) == null) {
        Role role = input.stateOf(primitive).roles().getOrDefault(node, Role.STOPPED);
        Map<String, String> parameters =
            ActionParameters.merge(expectedResult(role), outcomes.lockOn(primitive, node));
        Status status =
            outcomes.isReachable(node) && !joiningNodes.contains(node)
                ? Status.EXECUTED
                : Status.BLOCKED;
        steps.addProbe(key, primitive, node, status, parameters);
      }
    }
  }

  /** Returns the parameters that state which result a probe expects of a primitive in a role. */
  private static Map<String, String> expectedResult(Role role) {
    if (role == Role.PROMOTED) {
      return EXPECT_PROMOTED;
    }
    return role.isActive() ? Map.of() : EXPECT_STOPPED;
  }

  private boolean runsNowhere(String id, Outcomes outcomes) {
    ScheduledResource resource = input.find(id);
    return resource != null && outcomes.isUnavailable(id) && !input.stateOf(resource).isActive();
  }

  /** Orders the probes of a primitive before its start, once all steps exist. */
  void order(ScheduledResource primitive, Outcomes outcomes, Steps steps) {
    List<String> nodes = unknown.get(primitive);
    if (nodes == null) {
      return;
    }
    ScheduledResource parent = primitive.parent();
    boolean isContainer =
        parent != null
            && parent.kind() == ResourceKind.BUNDLE
            && !input.isAccessToContainer(primitive);
    ScheduledResource whole = isContainer ? primitive.outermost() : startedWith(primitive);
    if (whole.isClone()) {
      // Another instance may be found, and then a different one may have to stop.
      steps.graph.order(
          steps.of(primitive, Task.MONITOR),
          steps.within(whole, Task.STOP).stream().filter(Step::isExecuted).toList(),
          false);
    }
    List<Step> starts = new ArrayList<>(steps.of(whole, Task.START));
    starts.addAll(steps.executed(primitive, Task.MIGRATE_TO, Task.PROMOTE));
    for (Step probe : steps.of(primitive, Task.MONITOR)) {
      // A node may become reachable only after the start, for example of its own connection.
      NodeEntry node = input.decisionInput().nodes().byId(probe.node());
      boolean isMember = node != null && node.kind() == NodeKind.MEMBER;
      starts.forEach(start -> steps.graph.order(probe, start, isMember));
      ScheduledResource connection = node == null || isMember ? null : input.find(node.name());
      if (connection != null && outcomes.isUnavailable(connection.id())) {
        // The node can answer only until its connection has stopped.
        steps.graph.order(List.of(probe), steps.executed(connection, Task.STOP), false);
      }
    }
    for (String node : nodes) {
      GuestNodeNotProbed guest = outcomes.unprobedGuest(node);
      ScheduledResource host = guest == null ? null : input.find(guest.launcher());
      if (guest != null && host != null) {
        // The primitive does not run in a guest that has stopped, or was found to be down.
        steps.graph.order(
            steps.executed(host, guest.launcherStops() ? Task.STOP : Task.MONITOR), starts, false);
      }
    }
  }
}
