package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.StickinessOnNode;
import dev.drover.model.status.Destination;
import dev.drover.model.status.InstanceName;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets a decision complete the plan of the transition that it interrupts.
 *
 * <p>A primitive that is stopped on its way to a node counts as if it had arrived, and its
 * stickiness applies there. The decision then finds what it would find after that transition. For a
 * primitive that has not left yet, the destination only breaks ties, so that it stays if the reason
 * for its move is gone.
 */
final class DestinationReader {
  private final Map<String, List<ScoredResource>> named;
  private final Map<String, TargetNode> nodesByName = new HashMap<>();
  private final List<ScoredResource> onTheirWay = new ArrayList<>();

  DestinationReader(PlacementInput input, Map<String, List<ScoredResource>> named) {
    this.named = named;
    input.nodes().forEach(node -> nodesByName.put(node.name, node));
  }

  /**
   * Applies the destinations to the resources.
   *
   * @param stickiness the stickiness of each primitive, by its id
   */
  void read(Collection<Destination> destinations, Map<String, Integer> stickiness) {
    destinations.stream().filter(each -> !each.isPromotion()).forEach(this::readStart);
    destinations.stream().filter(Destination::isPromotion).forEach(this::readPromotion);
    releaseThoseWhosePrimaryStays();
    for (ScoredResource primitive : onTheirWay) {
      TargetNode node = primitive.currentNode;
      int score = stickiness.getOrDefault(primitive.id(), 0);
      if (node != null && score > 0) {
        primitive.preferences.add(
            node, score, new StickinessOnNode(primitive.id(), node.id, new Score(score)));
      }
    }
  }

  private void readStart(Destination destination) {
    TargetNode node = nodesByName.get(destination.node());
    ScoredResource primitive = node == null ? null : findTraveller(destination, node);
    if (node == null || primitive == null || !mayGo(primitive, node)) {
      return;
    }
    primitive.destination = node;
    if (!primitive.state.isActive()) {
      primitive.currentNode = node;
      onTheirWay.add(primitive);
    }
  }

  private static boolean mayGo(ScoredResource primitive, TargetNode node) {
    return node.isUsable
        && !primitive.isHeld()
        && !primitive.isFrozen
        && primitive.stopCause == null
        && primitive.preferences.on(node) > NodeScores.BAN;
  }

  /** Each decision numbers the instances of an anonymous clone anew. */
  private @Nullable ScoredResource findTraveller(Destination destination, TargetNode node) {
    List<ScoredResource> candidates = findCandidates(destination);
    if (candidates.size() == 1) {
      return candidates.get(0);
    }
    if (candidates.stream().anyMatch(each -> each.currentNode == node)) {
      return null;
    }
    List<ScoredResource> stopped =
        candidates.stream().filter(each -> each.currentNode == null).toList();
    return stopped.stream()
        .filter(each -> InstanceDistribution.presentNode(each) == node)
        .findFirst()
        .or(() -> stopped.stream().filter(DestinationReader::isNowhere).findFirst())
        .orElse(null);
  }

  private static boolean isNowhere(ScoredResource instance) {
    return InstanceDistribution.presentNode(instance) == null && !instance.resource.isRemoved();
  }

  private List<ScoredResource> findCandidates(Destination destination) {
    return named.getOrDefault(InstanceName.primitiveOf(destination.primitive()), List.of()).stream()
        .filter(each -> each.resource.isPrimitive())
        .filter(each -> isInterchangeable(each) || each.id().equals(destination.primitive()))
        .toList();
  }

  /** The instances in a bundle are not, because each belongs to its container. */
  private static boolean isInterchangeable(ScoredResource primitive) {
    ScheduledResource outermost = primitive.resource.outermost();
    CloneOptions options = outermost.isClone() ? outermost.cloneOptions() : null;
    return options != null && !options.globallyUnique();
  }

  private void readPromotion(Destination destination) {
    TargetNode node = nodesByName.get(destination.node());
    List<ScoredResource> instances =
        named.getOrDefault(InstanceName.primitiveOf(destination.primitive()), List.of());
    boolean isRoleVacant = instances.stream().noneMatch(each -> each.state.role() == Role.PROMOTED);
    for (ScoredResource instance : findCandidates(destination)) {
      if (node != null && instance.currentNode == node && mayGo(instance, node)) {
        instance.isToBePromoted = true;
        instance.countsAsPromoted = isRoleVacant;
      }
    }
  }

  /**
   * The stickiness of a dependent must not draw a primary to a node that it has not set out for.
   */
  private void releaseThoseWhosePrimaryStays() {
    Deque<ScoredResource> toCheck = new ArrayDeque<>(onTheirWay);
    while (!toCheck.isEmpty()) {
      ScoredResource primitive = toCheck.remove();
      TargetNode node = primitive.currentNode;
      if (node != null && primitive.isOnItsWay() && !arePrimariesAt(primitive, node)) {
        primitive.currentNode = null;
        primitive.allDependents().forEach(link -> toCheck.addAll(link.dependentPrimitives()));
      }
    }
  }

  private static boolean arePrimariesAt(ScoredResource primitive, TargetNode node) {
    return primitive.allPrimaries().stream()
        .filter(link -> link.colocation().score().isInfinity() && link.affectsPlacement())
        .allMatch(link -> link.hasPresentPrimaryAt(node));
  }
}
