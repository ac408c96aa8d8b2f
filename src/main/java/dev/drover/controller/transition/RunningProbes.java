package dev.drover.controller.transition;

import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.NotificationRound.Instance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds actions while the state of a resource is about to become known: while a probe of an earlier
 * transition is running, or an operation whose history a cleanup has erased.
 *
 * <p>A decision takes a resource for stopped until its probe has ended. After the first of several
 * probes, it could stop a service because it does not know yet that another one runs. So all
 * resources wait that are related to a probed one, by a group, a clone, an order or a colocation.
 */
public final class RunningProbes {
  private final RecordedResourceNames names;

  /** Leads from each resource to the one that represents all that are related to it. */
  private final Map<String, String> representatives = new HashMap<>();

  /** The probes that hold actions, by representative. */
  private final Map<String, Set<Instance>> awaitedProbes = new HashMap<>();

  private final Set<Integer> heldActions = new HashSet<>();

  public RunningProbes(
      ExecutableDecision decision,
      RecordedResourceNames names,
      List<Instance> runningProbes,
      List<UnfinishedOperation> unfinished) {
    this.names = names;
    List<Instance> probes = new ArrayList<>(runningProbes);
    if (!unfinished.isEmpty()) {
      Set<Instance> active = names.activeInstances().keySet();
      unfinished.stream()
          .filter(operation -> operation.changesRole() && !active.contains(operation.instance()))
          .forEach(operation -> probes.add(operation.instance()));
    }
    if (probes.isEmpty()) {
      return;
    }
    for (ResourceAssessment root : decision.decision().assessment().resources()) {
      root.selfAndDescendants().forEach(part -> relate(root.id(), part.id()));
    }
    decision.configuredColocations().forEach(pair -> relate(pair.dependent(), pair.primary()));
    decision
        .configuredOrders()
        .forEach(
            pair ->
                relate(
                    pair.first() == null ? pair.firstAnyOf() : pair.first(),
                    pair.next() == null ? pair.nextAnyOf() : pair.next()));
    Map<String, Set<Instance>> running = new HashMap<>();
    probes.forEach(
        probe ->
            running.computeIfAbsent(representativeOf(probe), unseen -> new HashSet<>()).add(probe));
    for (Action action : decision.decision().transition().executedActions()) {
      String resource = action.resource();
      if (resource != null
          && action.kind() == ExecutorKind.RESOURCE
          && !action.task().equals("monitor")) {
        String representative = representativeOf(resource);
        Set<Instance> related = running.get(representative);
        if (related != null) {
          heldActions.add(action.id());
          awaitedProbes.put(representative, related);
        }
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
