package dev.drover.scheduler.actions;

import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.fact.BundleReplica;
import dev.drover.model.fact.DependencyType;
import dev.drover.model.fact.ExclusiveDiscovery;
import dev.drover.model.fact.ExclusiveDiscoveryNode;
import dev.drover.model.fact.ExemptFromProbing;
import dev.drover.model.fact.GuestNodeNotProbed;
import dev.drover.model.fact.NodeToProbe;
import dev.drover.model.fact.NotProbedOn;
import dev.drover.model.fact.ProbesDisabledOnNode;
import dev.drover.model.task.Task;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.OrderingInput;
import dev.drover.scheduler.ordering.draft.TaskDependency;
import dev.drover.scheduler.resources.NodesByResource;
import dev.drover.scheduler.resources.NodesByResource.NodesByResourceId;
import dev.drover.scheduler.resources.Placement;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Creates a probe for every resource on every node where its state is unknown, unless the rules
 * forbid it.
 */
final class ProbeActions {
  // shared, because there may be a million probes
  private static final Set<DependencyType> ORDERED = Set.of(DependencyType.ORDERED);
  private static final Set<DependencyType> ORDERED_AND_MUST_RUN =
      Set.of(DependencyType.ORDERED, DependencyType.FIRST_MUST_RUN);
  private static final Map<String, String> EXPECT_STOPPED = Map.of("op_target_rc", "7");

  /**
   * The number of root resources that are probed together. It is small enough that their data stays
   * in the processor's cache.
   */
  private static final int BATCH_SIZE = 200;

  private final ActionRegistry actions;
  private final OrderingInput orderingInput;
  private final List<TaskDependency> allDependencies;
  private final Set<String> probedNodes = new HashSet<>();
  private final Set<String> notProbedResources = new HashSet<>();
  private final NodesByResourceId notProbedOn = new NodesByResourceId();
  private final NodesByResourceId probedOnlyOn = new NodesByResourceId();
  private final Set<String> exclusiveResources = new HashSet<>();
  private final NodesByResource knownNodes;
  private final NodesByResource toProbeAgain;
  private final Map<String, GuestNodeNotProbed> guestsNotProbed = new HashMap<>();
  private final Map<String, BundleReplica> replicasByConnection = new HashMap<>();

  /**
   * Resources whose probes only have to finish before their own start. One task dependency covers
   * the probes on all nodes.
   */
  private final Set<ScheduledResource> probedBeforeOwnStart = new HashSet<>();

  /** The task dependencies of the root resource that is being probed. */
  private List<TaskDependency> rootDependencies = new ArrayList<>();

  ProbeActions(
      ActionRegistry actions,
      OrderingInput orderingInput,
      List<TaskDependency> allDependencies,
      NodesByResource knownNodes,
      NodesByResource toProbeAgain,
      RuleSession session) {
    this.actions = actions;
    this.orderingInput = orderingInput;
    this.allDependencies = allDependencies;
    session.facts(NodeToProbe.class).forEach(fact -> probedNodes.add(fact.node()));
    session.facts(ProbesDisabledOnNode.class).forEach(fact -> probedNodes.remove(fact.node()));
    for (GuestNodeNotProbed fact : session.facts(GuestNodeNotProbed.class)) {
      guestsNotProbed.merge(fact.node(), fact, (a, b) -> a.launcherStops() ? a : b);
    }
    orderingInput
        .bundles()
        .values()
        .forEach(
            replicas ->
                replicas.stream()
                    .filter(r -> !r.connection().isEmpty())
                    .forEach(r -> replicasByConnection.put(r.connection(), r)));
    session.facts(ExemptFromProbing.class).forEach(fact -> notProbedResources.add(fact.resource()));
    session.facts(NotProbedOn.class).forEach(fact -> notProbedOn.add(fact.resource(), fact.node()));
    session
        .facts(ExclusiveDiscoveryNode.class)
        .forEach(fact -> probedOnlyOn.add(fact.resource(), fact.node()));
    session
        .facts(ExclusiveDiscovery.class)
        .forEach(fact -> exclusiveResources.add(fact.resource()));
    this.knownNodes = knownNodes;
    this.toProbeAgain = toProbeAgain;
  }

  /**
   * Creates the probes node by node, but adds their dependencies resource by resource. With a
   * million probes, this order links them faster.
   */
  void createProbes() {
    List<String> nodes =
        orderingInput.nodes().keySet().stream().filter(probedNodes::contains).toList();
    List<ScheduledResource> roots = orderingInput.roots();
    int firstNewAction = actions.all().size();
    for (int from = 0; from < roots.size(); from += BATCH_SIZE) {
      createProbes(roots.subList(from, Math.min(from + BATCH_SIZE, roots.size())), nodes);
    }
    if (roots.size() > BATCH_SIZE) {
      actions.sortByNode(firstNewAction, nodes);
    }
  }

  private void createProbes(List<ScheduledResource> roots, List<String> nodes) {
    List<List<TaskDependency>> dependenciesByRoot = new ArrayList<>(roots.size());
    roots.forEach(root -> dependenciesByRoot.add(new ArrayList<>()));
    for (String node : nodes) {
      for (int i = 0; i < roots.size(); i++) {
        rootDependencies = dependenciesByRoot.get(i);
        probe(roots.get(i), node);
      }
    }
    for (int i = 0; i < roots.size(); i++) {
      allDependencies.addAll(dependenciesByRoot.get(i));
      roots
          .get(i)
          .primitives()
          .filter(probedBeforeOwnStart::contains)
          .forEach(this::orderBeforeOwnStart);
    }
  }

  private void orderBeforeOwnStart(ScheduledResource scheduledResource) {
    allDependencies.add(
        TaskDependency.of(
            scheduledResource,
            Task.MONITOR,
            scheduledResource,
            Task.START,
            DependencyType.ORDERED));
  }

  private void probe(ScheduledResource scheduledResource, String node) {
    if (scheduledResource.isPrimitive()) {
      probePrimitive(scheduledResource, node);
    } else if (scheduledResource.isClone()
        && scheduledResource.cloneOptions() != null
        && !scheduledResource.cloneOptions().globallyUnique()) {
      probe(instanceToProbe(scheduledResource, node), node);
    } else if (scheduledResource.kind() == ResourceKind.BUNDLE) {
      probeBundle(scheduledResource, node);
    } else {
      scheduledResource.members().forEach(member -> probe(member, node));
    }
  }

  private void probeBundle(ScheduledResource bundle, String node) {
    List<BundleReplica> replicas = orderingInput.bundles().getOrDefault(bundle.id(), List.of());
    boolean onePerNode = bundle.cloneOptions() == null || bundle.cloneOptions().nodeMax() == 1;
    for (BundleReplica replica : replicas) {
      probeIfPresent(orderingInput.resource(replica.address()), node);
      if (node.equals(replica.connection())) {
        probeIfPresent(orderingInput.resource(replica.service()), node);
      }
      if (probeIfPresent(orderingInput.resource(replica.container()), node) != null && onePerNode) {
        blockOtherReplicas(replica, replicas);
      }
      ActionDraft probe = probeIfPresent(orderingInput.resource(replica.connection()), node);
      if (probe != null) {
        rootDependencies.add(
            TaskDependency.of(
                orderingInput.resource(replica.container()),
                Task.START,
                probe,
                EnumSet.of(DependencyType.NESTED_REMOTE_PROBE)));
      }
    }
  }

  /**
   * Makes the other replicas' containers wait for a container's probe. A node may run only one
   * container of the bundle, so none may start before the others' state is known.
   */
  private void blockOtherReplicas(BundleReplica probed, List<BundleReplica> replicas) {
    for (BundleReplica other : replicas) {
      if (other != probed) {
        rootDependencies.add(
            TaskDependency.of(
                orderingInput.resource(probed.container()),
                Task.MONITOR,
                orderingInput.resource(other.container()),
                Task.START,
                EnumSet.of(DependencyType.ORDERED, DependencyType.SAME_NODE)));
      }
    }
  }

  private @Nullable ActionDraft probeIfPresent(@Nullable ScheduledResource part, String node) {
    return part == null ? null : probePrimitive(part, node);
  }

  /** Returns whether a node is a bundle's container that does not run this resource. */
  private boolean isForBundleOnly(ScheduledResource scheduledResource, String node) {
    BundleReplica replica = replicasByConnection.get(node);
    return replica != null && !scheduledResource.id().equals(replica.service());
  }

  /**
   * Returns whether a resource cannot be probed on a guest node. In this case its start waits for
   * the stop or the probe of the node's launcher.
   */
  private boolean isOnGuestNotProbed(ScheduledResource scheduledResource, String node) {
    GuestNodeNotProbed fact = guestsNotProbed.get(node);
    if (fact == null) {
      return false;
    }
    ScheduledResource startedResource = scheduledResource.outermostBelowBundle();
    ScheduledResource launcher = orderingInput.resource(fact.launcher());
    if (launcher == null) {
      return true;
    }
    if (fact.launcherStops()) {
      rootDependencies.add(
          TaskDependency.of(
              launcher,
              Task.STOP,
              startedResource,
              Task.START,
              EnumSet.of(DependencyType.ORDERED)));
    } else {
      Placement placement =
          orderingInput.placements().getOrDefault(fact.launcher(), Placement.NONE);
      if (placement.node() != null && !knownNodes.contains(launcher, placement.node())) {
        rootDependencies.add(
            TaskDependency.of(
                launcher,
                Task.MONITOR,
                startedResource,
                Task.START,
                EnumSet.of(DependencyType.ORDERED)));
      }
    }
    return true;
  }

  /**
   * Returns the one instance of an anonymous clone to probe on a node: an instance with a known
   * state there, or else an instance that is placed there, or else the first.
   */
  private ScheduledResource instanceToProbe(ScheduledResource clone, String node) {
    for (ScheduledResource instance : clone.members()) {
      if (instance.primitives().anyMatch(primitive -> isKnown(primitive, node))) {
        return instance;
      }
    }
    for (ScheduledResource instance : clone.members()) {
      if (instance
          .primitives()
          .anyMatch(primitive -> node.equals(orderingInput.placementOf(primitive).node()))) {
        return instance;
      }
    }
    return clone.members().get(0);
  }

  private boolean isKnown(ScheduledResource primitive, String node) {
    return knownNodes.contains(primitive, node);
  }

  private @Nullable ActionDraft probePrimitive(ScheduledResource scheduledResource, String node) {
    if (notProbedResources.contains(scheduledResource.id())
        || (isKnown(scheduledResource, node) && !toProbeAgain.contains(scheduledResource, node))
        || isProbeForbidden(scheduledResource, node)
        || isForBundleOnly(scheduledResource, node)
        || isOnGuestNotProbed(scheduledResource, node)) {
      return null;
    }
    ActionDraft probe = actions.findOrCreate(scheduledResource, Task.MONITOR, 0, node, false);
    probe.required = true;
    PrimitiveState primitiveState = actions.stateOf(scheduledResource);
    if (!primitiveState.isActiveOn(node)) {
      probe.putSharedParameters(EXPECT_STOPPED);
    } else if (primitiveState.role() == Role.PROMOTED) {
      probe.putParameter("op_target_rc", "8");
    }
    ScheduledResource collective = scheduledResource.outermostBelowBundle();
    ScheduledResource startedResource = collective.isClone() ? collective : scheduledResource;
    boolean mustRun =
        !probe.runnable
            && startedResource
                .primitives()
                .noneMatch(primitive -> orderingInput.stateOf(primitive).isActive());
    boolean reloads = !actions.of(startedResource, Task.RELOAD_AGENT).isEmpty();
    if (startedResource == scheduledResource && !mustRun && !reloads) {
      probedBeforeOwnStart.add(scheduledResource);
    } else {
      rootDependencies.add(
          TaskDependency.of(
              probe, startedResource, Task.START, mustRun ? ORDERED_AND_MUST_RUN : ORDERED));
    }
    if (reloads) {
      rootDependencies.add(TaskDependency.of(probe, startedResource, Task.RELOAD_AGENT, ORDERED));
    }
    return probe;
  }

  private boolean isProbeForbidden(ScheduledResource scheduledResource, String node) {
    if (notProbedOn.isEmpty() && exclusiveResources.isEmpty()) {
      return false;
    }
    for (ScheduledResource ancestor = scheduledResource;
        ancestor != null;
        ancestor = ancestor.parent()) {
      boolean bundle = ancestor.kind() == ResourceKind.BUNDLE;
      for (String name : List.of(ancestor.id(), ancestor.baseName())) {
        if (notProbedOn.contains(name, node)
            || (!bundle
                && exclusiveResources.contains(name)
                && !probedOnlyOn.contains(name, node))) {
          return true;
        }
      }
    }
    return false;
  }
}
