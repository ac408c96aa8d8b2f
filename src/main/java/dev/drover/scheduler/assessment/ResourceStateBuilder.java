package dev.drover.scheduler.assessment;

import dev.drover.model.Role;
import dev.drover.model.fact.Active;
import dev.drover.model.fact.Blocked;
import dev.drover.model.fact.Failed;
import dev.drover.model.fact.FailureIgnored;
import dev.drover.model.fact.LostWithGuestNode;
import dev.drover.model.fact.ManagementSuspended;
import dev.drover.model.fact.RecoverForGuestNode;
import dev.drover.model.fact.RunsOn;
import dev.drover.model.fact.ShutdownLock;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** Combines the rules' conclusions about each primitive into one {@link PrimitiveState}. */
public final class ResourceStateBuilder {
  /** The node of a failure that is not tied to one. */
  private static final String NO_NODE = "";

  private final Map<String, List<Active>> activeFacts = new HashMap<>();
  private final Map<String, List<Failed>> failedFacts = new HashMap<>();
  private final Map<String, Boolean> unmanaged;
  private final Map<String, String> currentNodes;
  private final Set<String> blockedResources;
  private final Map<String, String> shutdownLockNode;
  private final Set<String> ignoredFailures;

  public ResourceStateBuilder(RuleSession session) {
    for (Active fact : session.facts(Active.class)) {
      activeFacts.computeIfAbsent(fact.resource(), r -> new ArrayList<>(1)).add(fact);
    }
    activeFacts.values().forEach(list -> list.sort(Comparator.comparing(Active::foundOrder)));
    session.facts(Failed.class).forEach(this::addFailure);
    for (LostWithGuestNode fact : session.facts(LostWithGuestNode.class)) {
      addFailure(new Failed(fact.resource(), fact.node(), true));
    }
    for (RecoverForGuestNode fact : session.facts(RecoverForGuestNode.class)) {
      List<Active> where = activeFacts.getOrDefault(fact.resource(), List.of());
      where.forEach(there -> addFailure(new Failed(fact.resource(), there.node(), true)));
      if (where.isEmpty()) {
        addFailure(new Failed(fact.resource(), NO_NODE, true));
      }
    }
    unmanaged =
        session.index(
            ManagementSuspended.class,
            ManagementSuspended::resource,
            ManagementSuspended::byMaintenance,
            Boolean::logicalOr);
    currentNodes = session.index(RunsOn.class, RunsOn::resource, RunsOn::node);
    blockedResources = session.values(Blocked.class, Blocked::resource);
    BinaryOperator<String> firstByName = BinaryOperator.minBy(String::compareTo);
    shutdownLockNode =
        session.index(ShutdownLock.class, ShutdownLock::resource, ShutdownLock::node, firstByName);
    ignoredFailures = session.values(FailureIgnored.class, FailureIgnored::resource);
  }

  private void addFailure(Failed fact) {
    failedFacts.computeIfAbsent(fact.resource(), r -> new ArrayList<>(1)).add(fact);
  }

  /**
   * Returns the id of the node that a resource is reserved for while that node is shut down, or
   * null.
   */
  @Nullable String shutdownLockNode(String resource) {
    return shutdownLockNode.get(resource);
  }

  boolean isFailureIgnored(String resource) {
    return ignoredFailures.contains(resource);
  }

  boolean isInMaintenance(String resource) {
    return unmanaged.getOrDefault(resource, false);
  }

  boolean isUnmanaged(String resource) {
    return unmanaged.containsKey(resource);
  }

  boolean isBlocked(String resource) {
    return blockedResources.contains(resource);
  }

  /** Returns the ids of the nodes on which a resource has failed. */
  List<String> failedOn(String resource) {
    return failedFacts.getOrDefault(resource, List.of()).stream()
        .map(Failed::node)
        .filter(node -> !node.equals(NO_NODE))
        .sorted()
        .distinct()
        .toList();
  }

  /** Returns the current state of a primitive. */
  public PrimitiveState stateOf(ScheduledResource resource, boolean startPending) {
    Map<String, Role> roles = new LinkedHashMap<>();
    for (Active fact : activeFacts.getOrDefault(resource.id(), List.of())) {
      roles.merge(
          fact.node(), fact.role(), (one, other) -> one.compareTo(other) >= 0 ? one : other);
    }
    Role role = roles.values().stream().max(Comparator.naturalOrder()).orElse(Role.STOPPED);
    List<Failed> failures = failedFacts.getOrDefault(resource.id(), List.of());
    List<String> activeOn = new ArrayList<>(roles.keySet());
    String current = currentNodes.get(resource.id());
    if (current != null) {
      activeOn.remove(current);
      activeOn.add(0, current);
    }
    return new PrimitiveState(
        role,
        activeOn,
        roles,
        !isUnmanaged(resource.id()),
        isInMaintenance(resource.id()),
        !failures.isEmpty(),
        isBlocked(resource.id()),
        startPending,
        failures.stream().anyMatch(Failed::mustStop));
  }
}
