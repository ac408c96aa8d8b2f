package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.DependsOn;
import dev.drover.scheduler.placement.ScoreHistory.NeededByOther;
import dev.drover.scheduler.placement.search.ConnectedPart;
import dev.drover.scheduler.placement.search.Place;
import dev.drover.scheduler.placement.search.Primitive;
import dev.drover.scheduler.placement.search.TryBudget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Corrects the result of a {@link GreedyPass} where it leaves something down or evicts something.
 *
 * <p>The search decides what runs. A second pass then places only that, so that the scores still
 * decide the rest. Where that pass fails, a last one takes the places of the search, and records
 * the scores for explanations.
 */
final class PlacementReview {
  /** The tries of one decision. */
  private static final int MAX_TRIES = 50_000;

  private final PlacementInput input;
  private final GreedyPass pass;
  private final TryBudget budget = new TryBudget(MAX_TRIES);
  private final Set<String> undecided = new HashSet<>();

  PlacementReview(PlacementInput input, GreedyPass pass) {
    this.input = input;
    this.pass = pass;
  }

  /** Returns whether a pass may have missed a goal. Most decisions end with this quick test. */
  static boolean isNeeded(PlacementInput input) {
    for (ScoredResource root : input.roots()) {
      if (lacksPromotion(root) || lacksNode(input, root)) {
        return true;
      }
      for (ScoredResource primitive : root.primitives()) {
        if (leavesAllowedPlace(input, primitive)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns whether an instance is placed on a node that lacks what an interleaved order needs. */
  static boolean hasStrandedInstance(PlacementInput input, Prerequisites prerequisites) {
    return prerequisites.dependencies().stream()
        .filter(DependsOn::onSameNode)
        .anyMatch(order -> isUnmetOnSomeNode(input, order));
  }

  private static boolean isUnmetOnSomeNode(PlacementInput input, DependsOn order) {
    ScoredResource dependent = input.resources().get(order.dependent());
    ScoredResource provider = input.resources().get(order.provider());
    return dependent != null
        && provider != null
        && !nodesOf(provider, order.providerRole())
            .containsAll(nodesOf(dependent, order.dependentRole()));
  }

  private static Set<TargetNode> nodesOf(ScoredResource resource, Role role) {
    return resource.primitives().stream()
        .filter(each -> role != Role.PROMOTED || each.role == Role.PROMOTED)
        .flatMap(each -> Stream.ofNullable(each.node))
        .collect(Collectors.toSet());
  }

  private static boolean lacksPromotion(ScoredResource root) {
    CloneOptions options = root.resource.cloneOptions();
    return options != null
        && options.promotable()
        && !root.primitives().isEmpty()
        && root.members.stream().filter(PlacementReview::isPromoted).count()
            < options.promotedMax();
  }

  private static boolean isPromoted(ScoredResource instance) {
    return instance.primitives().get(0).role == Role.PROMOTED;
  }

  private static boolean leavesAllowedPlace(PlacementInput input, ScoredResource primitive) {
    TargetNode present = primitive.currentNode;
    return present != null
        && !primitive.chosenPlace().equals(primitive.presentPlace())
        && AllowedPlaces.isAllowed(input, primitive, present);
  }

  private static boolean lacksNode(PlacementInput input, ScoredResource root) {
    List<ScoredResource> unplaced =
        root.primitives().stream().filter(each -> each.node == null && !each.isHeld()).toList();
    if (unplaced.isEmpty()) {
      return false;
    }
    Map<String, Set<TargetNode>> fullNodes = findFullNodes(root);
    for (ScoredResource primitive : unplaced) {
      Set<TargetNode> full = fullNodes.getOrDefault(primitive.resource.baseName(), Set.of());
      for (TargetNode node : input.nodes()) {
        if (!full.contains(node) && AllowedPlaces.isAllowed(input, primitive, node)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns the nodes that have the only instance they may have, by the name of its primitive. */
  private static Map<String, Set<TargetNode>> findFullNodes(ScoredResource root) {
    CloneOptions options = root.resource.cloneOptions();
    Map<String, Set<TargetNode>> nodes = new HashMap<>();
    if (options != null && options.nodeMax() == 1) {
      for (ScoredResource each : root.primitives()) {
        if (each.node != null) {
          nodes.computeIfAbsent(each.resource.baseName(), name -> new HashSet<>()).add(each.node);
        }
      }
    }
    return nodes;
  }

  /** Corrects the placement, and returns the primitives for which the tries did not suffice. */
  Set<String> run(List<ConnectedPart> parts) {
    List<ConnectedPart> toCorrect = new ArrayList<>();
    for (ConnectedPart part : parts) {
      if (part.isDoubtful() && !part.decideWhatRuns(budget)) {
        toCorrect.add(part);
      }
    }
    if (!toCorrect.isEmpty()) {
      correct(toCorrect, parts);
    }
    parts.forEach(part -> part.findUndecided().forEach(each -> undecided.add(each.id())));
    return undecided;
  }

  private void correct(List<ConnectedPart> toCorrect, List<ConnectedPart> parts) {
    parts.forEach(this::keepFixed);
    toCorrect.forEach(this::leaveOutWhatCannotRun);
    pass.run();
    Set<ConnectedPart> prescribed = new HashSet<>();
    for (ConnectedPart part : toCorrect) {
      if (!part.choosePlaces(this::chosenPlace, each -> resourceOf(each).promotionRank, budget)) {
        prescribed.add(part);
      }
    }
    prescribed.forEach(this::prescribe);
    boolean needsPass = !prescribed.isEmpty();
    // Ties depend on how many resources a node has, so a pass can change the other parts too.
    do {
      if (needsPass) {
        pass.run();
      }
      needsPass = false;
      for (ConnectedPart part : parts) {
        if (!prescribed.contains(part) && !part.isAsGood(this::chosenPlace)) {
          prescribed.add(part);
          prescribe(part);
          needsPass = true;
        }
      }
    } while (needsPass);
  }

  private void keepFixed(ConnectedPart part) {
    for (Primitive primitive : part.primitives()) {
      ScoredResource resource = resourceOf(primitive);
      if (primitive.isFixed() && resource.concludedHold == null) {
        resource.prescription = Prescription.of(primitive.place());
      }
    }
  }

  private void leaveOutWhatCannotRun(ConnectedPart part) {
    for (Primitive primitive : part.primitives()) {
      ScoredResource resource = resourceOf(primitive);
      if (!primitive.place().isActive() && !primitive.isFixed()) {
        resource.prescription = Prescription.of(Place.NONE);
      }
    }
  }

  private void prescribe(ConnectedPart part) {
    for (Primitive primitive : part.primitives()) {
      if (!primitive.isFixed()) {
        resourceOf(primitive).prescription =
            new Prescription(
                primitive.place(),
                other ->
                    part.findConflict(primitive, other)
                        .map(found -> new NeededByOther(found.other().id(), found.needsRoom())));
      }
    }
  }

  private Place chosenPlace(Primitive primitive) {
    return resourceOf(primitive).chosenPlace();
  }

  private ScoredResource resourceOf(Primitive primitive) {
    return Objects.requireNonNull(input.resources().get(primitive.id()));
  }
}
