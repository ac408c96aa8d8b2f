package dev.drover.controller.transition;

import dev.drover.model.Role;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.Notification;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds actions while the state of a resource is about to become known: while a probe of an earlier
 * transition is running, or an operation whose history a cleanup has erased.
 *
 * <p>A decision takes a resource for stopped until its probe has completed. After the first of
 * several probes, it could stop a service because it does not know yet that another one runs. So
 * all resources wait that are related to a probed one, by a group, a clone, an order or a
 * colocation. Their stops, demotions and promotions also wait for the probes with which the new
 * transition begins; the rules order only starts after them.
 */
public final class RunningProbes {
  private static final Set<Integer> ANSWERS =
      Set.of(OcfExitCode.OK, OcfExitCode.PROMOTED, OcfExitCode.NOT_RUNNING);

  private final RecordedResourceNames names;

  /** Leads from each resource to the one that represents all that are related to it. */
  private final Map<String, String> representatives = new HashMap<>();

  /** The probes that hold actions, by representative. */
  private final Map<String, Set<Instance>> awaitedProbes = new HashMap<>();

  private final Set<Integer> heldActions = new HashSet<>();

  public RunningProbes(
      ExecutableDecision decision,
      TransitionGraph transition,
      RecordedResourceNames names,
      List<Instance> runningProbes,
      ClusterState state,
      List<UnfinishedOperation> unfinished) {
    this.names = names;
    Set<Instance> unchecked = uncheckedInstances(state);
    List<Instance> probes = new ArrayList<>(runningProbes);
    if (!unfinished.isEmpty()) {
      Map<Instance, String> active = names.activeInstances();
      // After a failed migration, a resource can be listed on a node although it is stopped.
      active
          .values()
          .removeIf(id -> Objects.requireNonNull(names.assessment(id)).role() == Role.STOPPED);
      unfinished.stream()
          .filter(operation -> operation.changesRole() && !active.containsKey(operation.instance()))
          .forEach(operation -> probes.add(operation.instance()));
    }
    probes.addAll(
        firstOf(
            transition,
            action ->
                action.task() == Task.MONITOR
                    && unchecked.contains(names.instanceOf(action))
                    && (action.intervalMs() > 0 || isActive(action))
                    && !action.parameters().containsKey(Action.START_DELAY)));
    Set<Instance> running = knownToRun(state);
    // A cleanup hides such a service from the decision, which may then omit its restart.
    probes.addAll(
        firstOf(
            transition,
            action ->
                action.isProbe()
                    && running.contains(names.instanceOf(action))
                    && !isActive(action)));
    List<Instance> firstProbes =
        transition.executedActions().stream()
                .anyMatch(
                    action -> Set.of(Task.STOP, Task.DEMOTE, Task.PROMOTE).contains(action.task()))
            ? firstOf(transition, Action::isProbe)
            : List.of();
    if (probes.isEmpty() && firstProbes.isEmpty()) {
      return;
    }
    for (ResourceAssessment root : decision.decision().assessment().resources()) {
      root.selfAndDescendants().forEach(part -> relate(root.id(), part.id()));
    }
    decision.configuredColocations().forEach(pair -> relate(pair.dependent(), pair.primary()));
    decision
        .configuredOrders()
        .forEach(pair ->
            relate(
                pair.first() == null ? pair.firstAnyOf() : pair.first(),
                pair.next() == null ? pair.nextAnyOf() : pair.next()));
    List<Action> operations =
        decision.decision().transition().executedActions().stream()
            .filter(
                action -> action.kind() == ExecutorKind.RESOURCE && action.task() != Task.MONITOR)
            .toList();
    hold(operations.stream().filter(action -> !isEnding(action)).toList(), probes);
    holdForMachines(operations, runningProbes, decision.decision().assessment().nodes());
    probes.addAll(firstProbes);
    probes.removeAll(withFailedProbe(state));
    hold(operations.stream().filter(RunningProbes::isEnding).toList(), probes);
    // If an instance starts, the promotion follows it, and so the probes.
    Set<String> probed =
        firstProbes.stream().map(probe -> baseName(probe.resource())).collect(Collectors.toSet());
    operations.stream()
        .filter(action -> action.task() == Task.START)
        .forEach(start -> probed.remove(baseName(start.resource())));
    hold(
        operations.stream()
            .filter(action ->
                isAbout(action, Task.PROMOTE) && probed.contains(baseName(action.resource())))
            .toList(),
        firstProbes);
  }

  private static Set<Instance> knownToRun(ClusterState state) {
    Set<Instance> running = new HashSet<>();
    for (NodeState node : state.status().nodes()) {
      node.claims(any -> true).stream()
          .filter(claim -> claim.evidence() == Claim.Evidence.RUNNING)
          .forEach(claim -> running.add(new Instance(claim.resource(), node.name())));
    }
    return running;
  }

  /** Returns the resources that are marked to be probed again, as after a restart of the daemon. */
  public static Set<Instance> uncheckedInstances(ClusterState state) {
    Set<Instance> unchecked = new HashSet<>();
    for (NodeState node : state.status().nodes()) {
      node.history().stream()
          .filter(history -> history.attributes().containsKey(ResourceHistory.PROBE_AGAIN))
          .forEach(history -> unchecked.add(new Instance(history.resource(), node.name())));
    }
    return unchecked;
  }

  /** Lets stops and demotions begin without the probes that are repeated after a failure. */
  public static void releaseStops(
      List<Action> executed,
      ClusterState state,
      RecordedResourceNames names,
      DependencyEditor editor) {
    Set<Instance> failed = withFailedProbe(state);
    List<Action> repeated =
        failed.isEmpty()
            ? List.of()
            : executed.stream()
                .filter(each -> each.isProbe() && failed.contains(names.instanceOf(each)))
                .toList();
    executed.stream()
        .filter(RunningProbes::isEnding)
        .forEach(each -> editor.release(each, repeated));
  }

  private static boolean isEnding(Action action) {
    return isAbout(action, Task.STOP) || isAbout(action, Task.DEMOTE);
  }

  /**
   * Returns the resources whose last operation is a probe without an answer. When that failure
   * expires, they are probed again; two such probes in turn would hold a stop for ever.
   */
  private static Set<Instance> withFailedProbe(ClusterState state) {
    Set<Instance> failed = new HashSet<>();
    for (NodeState node : state.status().nodes()) {
      for (ResourceHistory history : node.history()) {
        history
            .latestOperation()
            .filter(last ->
                last.operation() == Task.MONITOR && last.intervalMs() == 0 && last.hasFailed())
            .filter(
                last -> last.status() != OperationResult.DONE || !ANSWERS.contains(last.exitCode()))
            .ifPresent(last -> failed.add(new Instance(history.resource(), node.name())));
      }
    }
    return failed;
  }

  /** Returns the resources and nodes of the matching actions that wait for nothing. */
  private List<Instance> firstOf(TransitionGraph transition, Predicate<Action> matches) {
    List<Action> actions = transition.executedActions().stream().filter(matches).toList();
    if (actions.isEmpty()) {
      return List.of();
    }
    Set<Integer> waiting =
        transition.dependencies().stream()
            .filter(ActionDependency::isInGraph)
            .map(ActionDependency::after)
            .collect(Collectors.toSet());
    return actions.stream()
        .filter(action -> !waiting.contains(action.id()))
        .map(action -> Objects.requireNonNull(names.instanceOf(action)))
        .toList();
  }

  /** Whether the decision takes the resource of an action for active on the action's node. */
  private boolean isActive(Action action) {
    ResourceAssessment resource = names.assessment(String.valueOf(action.resource()));
    return resource != null
        && resource.roles().getOrDefault(action.node(), Role.STOPPED) != Role.STOPPED;
  }

  /** Whether an action is a task, or a notification about it. */
  private static boolean isAbout(Action action, TaskName task) {
    Notification notification = Notification.of(action.parameters());
    return task.equals(notification == null ? action.task() : notification.task());
  }

  private static String baseName(@Nullable String resource) {
    return InstanceName.primitiveOf(String.valueOf(resource));
  }

  /** Holds the actions whose resources are related to one of the probes. */
  private void hold(List<Action> actions, List<Instance> probes) {
    Map<String, List<Instance>> running =
        probes.stream().collect(Collectors.groupingBy(this::representativeOf));
    for (Action action : actions) {
      String representative = representativeOf(Objects.requireNonNull(action.resource()));
      List<Instance> related = running.get(representative);
      if (related != null) {
        heldActions.add(action.id());
        awaitedProbes.computeIfAbsent(representative, first -> new HashSet<>()).addAll(related);
      }
    }
  }

  /** Any service may run in a guest that is not connected, if a probe finds its machine running. */
  private void holdForMachines(
      List<Action> actions, List<Instance> probes, List<NodeAssessment> nodes) {
    for (Instance probe : probes) {
      if (nodes.stream()
          .anyMatch(node -> !node.online() && probe.resource().equals(node.container()))) {
        actions.stream()
            .filter(action -> isAbout(action, Task.START))
            .forEach(start -> heldActions.add(start.id()));
        awaitedProbes.computeIfAbsent(representativeOf(probe), first -> new HashSet<>()).add(probe);
      }
    }
  }

  private void relate(@Nullable String one, @Nullable String other) {
    if (one != null && other != null && !representativeOf(one).equals(representativeOf(other))) {
      representatives.put(representativeOf(other), representativeOf(one));
    }
  }

  private String representativeOf(Instance probe) {
    ResourceAssessment resource = names.assessment(probe.resource());
    return representativeOf(resource == null ? probe.resource() : resource.id());
  }

  private String representativeOf(String resource) {
    String found = resource;
    for (String next = found; next != null; next = representatives.get(next)) {
      found = next;
    }
    if (!found.equals(resource)) {
      representatives.put(resource, found);
    }
    return found;
  }

  /** Returns the numbers of the actions that must not start. */
  public Set<Integer> heldActions() {
    return heldActions;
  }

  /** Notes the end of a probe, and returns whether it was the last that some actions waited for. */
  public boolean probeEnded(Instance probe) {
    Set<Instance> related = awaitedProbes.get(representativeOf(probe));
    return related != null && related.remove(probe) && related.isEmpty();
  }
}
