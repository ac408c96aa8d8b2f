package dev.drover.scheduler.actions;

import dev.drover.model.Role;
import dev.drover.model.fact.Cause;
import dev.drover.model.fact.Fence;
import dev.drover.model.fact.FencingBlocked;
import dev.drover.model.fact.FencingRevoked;
import dev.drover.model.fact.GuestNodeNotProbed;
import dev.drover.model.fact.Interrupted;
import dev.drover.model.fact.LeftAsIs;
import dev.drover.model.fact.LockedToNode;
import dev.drover.model.fact.MovesLive;
import dev.drover.model.fact.Pinned;
import dev.drover.model.fact.RoleBlocked;
import dev.drover.model.fact.RoleDue;
import dev.drover.model.fact.TakesRole;
import dev.drover.model.fact.Unavailable;
import dev.drover.model.fact.Unclean;
import dev.drover.model.fact.Unreachable;
import dev.drover.model.status.ResourceHistory;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.ordering.Step.Status;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** Looks up what the rules have concluded about each primitive. */
final class Outcomes {
  private static final Comparator<Cause> BY_IMPORTANCE =
      Comparator.comparing(Cause::kind).thenComparing(Cause::subject).thenComparing(Cause::task);

  private record ResourceRole(String resource, Role role) {}

  private final Map<ResourceRole, Cause> interruptions;
  private final Map<ResourceRole, Cause> blocks;
  private final Map<ResourceRole, Cause> pins;
  private final Set<String> unfenceableGuests;
  private final Map<String, GuestNodeNotProbed> unprobedGuests;
  private final Set<ResourceRole> due;
  private final Set<ResourceRole> taken;
  private final Set<ResourceRole> unavailable;
  private final Map<String, MovesLive> liveMoves;
  private final Map<String, List<LockedToNode>> locks;
  private final Set<String> leftAsIs;
  private final Set<String> unreachableNodes;
  private final Set<String> fencedNodes;
  private final Set<String> uncleanNodes;

  Outcomes(RuleSession session) {
    BinaryOperator<Cause> first = BinaryOperator.minBy(BY_IMPORTANCE);
    interruptions =
        session.index(
            Interrupted.class,
            fact -> new ResourceRole(fact.resource(), fact.role()),
            Interrupted::cause,
            first);
    blocks =
        session.index(
            RoleBlocked.class,
            fact -> new ResourceRole(fact.resource(), fact.role()),
            RoleBlocked::cause,
            first);
    pins =
        session.index(
            Pinned.class,
            fact -> new ResourceRole(fact.resource(), fact.role()),
            Pinned::cause,
            first);
    unfenceableGuests = session.values(FencingBlocked.class, FencingBlocked::node);
    unprobedGuests =
        session.index(
            GuestNodeNotProbed.class,
            GuestNodeNotProbed::node,
            fact -> fact,
            (one, other) -> one.launcherStops() ? one : other);
    due = session.values(RoleDue.class, fact -> new ResourceRole(fact.resource(), fact.role()));
    taken = session.values(TakesRole.class, fact -> new ResourceRole(fact.resource(), fact.role()));
    unavailable =
        session.values(Unavailable.class, fact -> new ResourceRole(fact.resource(), fact.role()));
    liveMoves = session.index(MovesLive.class, MovesLive::resource, fact -> fact);
    locks = Steps.group(session, LockedToNode.class, LockedToNode::resource);
    leftAsIs = session.values(LeftAsIs.class, LeftAsIs::resource);
    unreachableNodes = session.values(Unreachable.class, Unreachable::node);
    fencedNodes = session.values(Fence.class, Fence::node);
    uncleanNodes = session.values(Unclean.class, Unclean::node);
    uncleanNodes.removeAll(session.values(FencingRevoked.class, FencingRevoked::node));
    uncleanNodes.addAll(fencedNodes);
  }

  @Nullable Cause interruption(ScheduledResource primitive, Role role) {
    return interruptions.get(new ResourceRole(primitive.id(), role));
  }

  @Nullable Cause block(ScheduledResource primitive, Role role) {
    return blocks.get(new ResourceRole(primitive.id(), role));
  }

  @Nullable Cause pin(ScheduledResource primitive, Role role) {
    return pins.get(new ResourceRole(primitive.id(), role));
  }

  boolean isFencingBlocked(String node) {
    return unfenceableGuests.contains(node);
  }

  @Nullable GuestNodeNotProbed unprobedGuest(String node) {
    return unprobedGuests.get(node);
  }

  @Nullable MovesLive liveMove(ScheduledResource primitive) {
    return liveMoves.get(primitive.id());
  }

  boolean isLeftAsIs(ScheduledResource primitive) {
    return leftAsIs.contains(primitive.id());
  }

  boolean isReachable(String node) {
    return !unreachableNodes.contains(node);
  }

  /**
   * Returns whether a node can be asked to cancel an operation or to delete a history. One that is
   * fenced may never answer, and the fencing has both effects.
   */
  boolean acceptsBookkeeping(String node) {
    return isReachable(node) && !fencedNodes.contains(node);
  }

  boolean isUnclean(String node) {
    return uncleanNodes.contains(node);
  }

  boolean isUnavailable(String resource) {
    return unavailable.contains(new ResourceRole(resource, Role.STARTED));
  }

  /** Returns the shutdown lock as a parameter, so that it is stored with the result. */
  Map<String, String> lockOn(ScheduledResource primitive, String node) {
    for (LockedToNode lock : locks.getOrDefault(primitive.id(), List.of())) {
      if (lock.node().equals(node)) {
        return Map.of(ResourceHistory.SHUTDOWN_LOCK, Long.toString(lock.since()));
      }
    }
    return Map.of();
  }

  /** Returns the status of the start or promotion of a primitive. */
  Status statusOfTaking(ScheduledResource primitive, Role role) {
    ResourceRole key = new ResourceRole(primitive.id(), role);
    if (!due.contains(key) || isLeftAsIs(primitive)) {
      return Status.IDLE;
    }
    return taken.contains(key) ? Status.EXECUTED : Status.BLOCKED;
  }

  /**
   * Returns the roles that are lost because a restart cannot be completed. The rules cannot
   * conclude that themselves: the loss could withdraw the restart that caused it.
   */
  List<Unavailable> findLostRoles() {
    return interruptions.keySet().stream()
        .filter(key -> blocks.containsKey(key) && !unavailable.contains(key))
        .filter(key ->
            Objects.requireNonNull(interruptions.get(key)).kind() == Cause.Kind.PROVIDER_STARTS)
        .sorted(Comparator.comparing(ResourceRole::resource).thenComparing(ResourceRole::role))
        .map(key -> new Unavailable(key.resource, key.role))
        .toList();
  }
}
