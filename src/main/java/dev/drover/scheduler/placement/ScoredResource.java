package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.model.fact.AvoidsNode;
import dev.drover.model.fact.AwaitsSuccessor;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.LimitedReadiness;
import dev.drover.model.fact.Stays;
import dev.drover.scheduler.placement.search.Place;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Holds the rules' conclusions about the placement of one resource, and the result. */
final class ScoredResource {
  final ScheduledResource resource;
  final @Nullable ScoredResource parent;
  final List<ScoredResource> members = new ArrayList<>(0);
  final PrimitiveState state;

  /** The scores that do not depend on where other resources are placed. */
  final NodeScores preferences;

  /** The colocations in which this resource is the dependent. */
  final List<ColocationLink> primaries = new ArrayList<>(0);

  /** The colocations in which this resource is the primary. */
  final List<ColocationLink> dependents = new ArrayList<>(0);

  final List<ScoredResource> leadingMembers = new ArrayList<>(0);
  final List<ScoredResource> requiredMembers = new ArrayList<>(0);
  final Map<TargetNode, AvoidsNode> avoidedNodes = new LinkedHashMap<>();
  final Map<TargetNode, LimitedReadiness> limitedReadiness = new LinkedHashMap<>();
  @Nullable AwaitsSuccessor awaitsSuccessor;

  /** The scores for the promoted role; null if there are none. */
  @Nullable NodeScores promotionPreferences;

  /** The clone or bundle that distributes this primitive as one of its instances. */
  @Nullable ScoredResource collective;

  /** The guest node that exists for this primitive. */
  @Nullable TargetNode reservedNode;

  /** The node on which a primitive is active, or to which it is on its way while it is stopped. */
  @Nullable TargetNode currentNode;

  /** The node on which the interrupted transition was to start the primitive. */
  @Nullable TargetNode destination;

  /** Whether the interrupted transition was to promote the primitive on its current node. */
  boolean isToBePromoted;

  /** Whether, in addition, no other instance has the role. */
  boolean countsAsPromoted;

  /** The hold that the rules have concluded. */
  @Nullable Stays concludedHold;

  /** The same, unless a mandatory colocation has ended it. */
  @Nullable Stays hold;

  /** Whether the cluster can stop the resource despite its hold. */
  boolean isHeldByPolicy;

  /** Whether the hold covers only the node. */
  boolean isRoleReleased;

  /** The fact that keeps the primitive from all nodes, whatever its scores. */
  @Nullable Object stopCause;

  /** For a clone or bundle, what one instance requires. */
  Map<String, Integer> requiredCapacity = Map.of();

  int priority;
  boolean isPromotionAllowed = true;
  boolean isFrozen;

  /** Whether a start of the primitive would have to wait, so that a move would keep it down. */
  boolean hasToWait;

  /** The nodes that it does not give up for the sake of other resources. */
  final Set<TargetNode> preferredNodes = new HashSet<>();

  boolean takesOnlyFreeCapacity;
  boolean usesHostAttributes;

  /** The place of a primitive if the search has decided on one. */
  @Nullable Prescription prescription;

  /** Whether an instance is not promoted yet, because one that is readier keeps the role. */
  boolean isPromotionDeferred;

  /** The position of an instance in the order of promotion. One without a node comes last. */
  int promotionRank = Integer.MAX_VALUE;

  /** For a primitive, whether its node is chosen; for a promotable clone, whether its roles are. */
  boolean isDecided;

  @Nullable TargetNode node;
  Role role = Role.STOPPED;

  ScoredResource(
      ScheduledResource resource,
      @Nullable ScoredResource parent,
      PrimitiveState state,
      NodeScores preferences) {
    this.resource = resource;
    this.parent = parent;
    this.state = state;
    this.preferences = preferences;
  }

  String id() {
    return resource.id();
  }

  boolean isHeld() {
    return hold != null;
  }

  boolean isRoleHeld() {
    return isHeld() && !isRoleReleased;
  }

  boolean isActive() {
    return resource.isPrimitive()
        ? state.isActive() || currentNode != null
        : members.stream().anyMatch(ScoredResource::isActive);
  }

  /** Returns whether the interrupted transition was to start this resource, or a part of it. */
  boolean hasDestination() {
    return destination != null || members.stream().anyMatch(ScoredResource::hasDestination);
  }

  /** Returns whether this is a clone or bundle. */
  boolean hasInstances() {
    return !resource.isPrimitive() && !resource.isGroup();
  }

  /** Returns the promotable clone that is or contains this resource; null if there is none. */
  @Nullable ScoredResource promotableClone() {
    CloneOptions options = resource.cloneOptions();
    if (resource.isClone()) {
      return options != null && options.promotable() ? this : null;
    }
    return parent == null ? null : parent.promotableClone();
  }

  boolean isPromotable() {
    return promotableClone() != null || members.stream().anyMatch(ScoredResource::isPromotable);
  }

  /** Returns the members that take this resource's scores and colocations. */
  List<ScoredResource> leading() {
    return leadingMembers.isEmpty() ? members : leadingMembers;
  }

  /** Returns the members that a resource needs which must run with this one. */
  List<ScoredResource> required() {
    return requiredMembers.isEmpty() ? leading() : requiredMembers;
  }

  List<ScoredResource> primitives() {
    return primitives(each -> each.members);
  }

  /** Returns the primitives that are reached by selecting members at each level. */
  List<ScoredResource> primitives(Function<ScoredResource, List<ScoredResource>> selection) {
    if (resource.isPrimitive()) {
      return List.of(this);
    }
    List<ScoredResource> found = new ArrayList<>();
    selection.apply(this).forEach(member -> found.addAll(member.primitives(selection)));
    return found;
  }

  /** Returns the colocations in which this resource, or the clone around it, is the dependent. */
  List<ColocationLink> allPrimaries() {
    return collective == null
        ? primaries
        : Stream.concat(primaries.stream(), collective.primaries.stream()).toList();
  }

  /** Returns the colocations in which this resource, or the clone around it, is the primary. */
  List<ColocationLink> allDependents() {
    return collective == null
        ? dependents
        : Stream.concat(dependents.stream(), collective.dependents.stream()).toList();
  }

  /** Returns whether a mandatory colocation draws the resource to the node of another one. */
  boolean followsPrimary() {
    for (ColocationLink link : allPrimaries()) {
      if (link.colocation().score().isInfinity() && link.affectsPlacement()) {
        return true;
      }
    }
    return false;
  }

  /** Returns the preferences, without the nodes that placed primaries forbid. */
  NodeScores scoresBesidePrimaries(List<TargetNode> nodes) {
    NodeScores scores = preferences.copy();
    for (ColocationLink link : allPrimaries()) {
      if (link.isMandatory() && link.affectsPlacement() && link.isDecided() && !isHeld()) {
        link.addTo(scores, nodes);
      }
    }
    return scores;
  }

  /** Returns whether another resource is this one, or a member of its group. */
  boolean sharesGroupWith(ScoredResource other) {
    return other == this || (parent != null && other.parent == parent && parent.resource.isGroup());
  }

  boolean isPrescribedToStop() {
    return prescription != null && !prescription.place().isActive();
  }

  /** Returns whether it is known in advance that the resource gets no node. */
  boolean isLeftOut() {
    return resource.isPrimitive()
        ? stopCause != null || isPrescribedToStop()
        : members.stream().allMatch(ScoredResource::isLeftOut);
  }

  Place presentPlace() {
    boolean isPromoted =
        countsAsPromoted || (state.role() == Role.PROMOTED && promotableClone() != null);
    return currentNode == null ? Place.NONE : new Place(currentNode.index, isPromoted);
  }

  /** Returns whether the primitive has its present place only according to the interrupted plan. */
  boolean isOnItsWay() {
    return currentNode != null && !state.isActive();
  }

  Place chosenPlace() {
    return node == null ? Place.NONE : new Place(node.index, role == Role.PROMOTED);
  }

  /** Forgets the places of this resource and its members. */
  void clear() {
    isDecided = false;
    isPromotionDeferred = false;
    promotionRank = Integer.MAX_VALUE;
    node = null;
    role = Role.STOPPED;
    hold = concludedHold;
    members.forEach(ScoredResource::clear);
  }

  /** Records the node of a primitive, which uses up capacity there. */
  void assign(@Nullable TargetNode chosen) {
    isDecided = true;
    node = chosen;
    if (chosen == null) {
      role = Role.STOPPED;
      return;
    }
    Role lowest = promotableClone() == null ? Role.STARTED : Role.UNPROMOTED;
    role = isRoleHeld() ? state.role() : lowest;
    chosen.resourceCount++;
    subtractFrom(chosen.freeCapacity);
    if (currentNode != null && currentNode != chosen) {
      currentNode.isBeingLeft = true;
    }
  }

  /** Uses up the capacity of a primitive that cannot leave, before any other one can take it. */
  void reserveIfHeld() {
    if (isHeld() && currentNode != null) {
      subtractFrom(currentNode.capacity);
      requiredCapacity = Map.of();
    }
  }

  private void subtractFrom(Map<String, Integer> capacity) {
    requiredCapacity.forEach((name, amount) -> capacity.merge(name, -amount, Integer::sum));
  }
}
