package dev.drover.scheduler.placement;

import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.PromotionCriterion;
import dev.drover.scheduler.placement.InstancePlacer.InstanceComparator;
import dev.drover.scheduler.placement.PlacementInput.PromotionScore;
import dev.drover.scheduler.sorting.MergeSort;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Chooses which instances of a promotable clone are promoted. */
final class InstancePromoter {
  private final PlacementRun run;
  private final NodeRanking nodeRanking;
  private final InstancePlacer instancePlacer;
  private final PromotionHistory history;

  InstancePromoter(PlacementRun run, InstancePlacer instancePlacer) {
    this.run = run;
    this.nodeRanking = run.nodeRanking;
    this.instancePlacer = instancePlacer;
    this.history = run.scoreHistory.promotions();
  }

  /**
   * Adds promotion scores to the instances' scores, so that instances are placed where they can be
   * promoted.
   */
  void addPromotionScores(PlaceableResource clone) {
    if (clone.hasPromotionScores) {
      return;
    }
    clone.hasPromotionScores = true;
    for (PlaceableResource instance : clone.members) {
      for (CandidateNode node : nodeRanking.nodes) {
        if (instance.scores[node.index] == ScoreArrays.NO_SCORE || !node.canRun) {
          continue;
        }
        Integer promotionScore = instance.promotionScore(node);
        int score = promotionScore == null ? 0 : promotionScore;
        if (score > 0) {
          instance.scores[node.index] = ScoreArrays.add(instance.scores[node.index], score);
          run.scoreHistory.add(
              instance,
              node,
              score,
              new PromotionScore(instance.id(), node.properties.id(), new Score(score)));
        }
        instance.priority = Math.max(instance.priority, score);
      }
    }
  }

  /** Sorts the placed instances and promotes the first ones, up to the maximum. */
  void assignRoles(PlaceableResource clone, CloneOptions cloneOptions) {
    Arrays.fill(clone.instanceCounts, 0);
    clone.members.forEach(
        instance -> setPriority(clone, instance, cloneOptions.defaultPromotionScore()));
    sortForPromotion(clone, cloneOptions.promotionCriteria());
    int promotedCount = 0;
    for (PlaceableResource instance : clone.members) {
      run.scoreRecorder.recordPromotionScore(instance, instance.onlyAssignedNode());
      history.addCandidate(clone, instance);
      boolean isPromotionAllowed = promotedCount < cloneOptions.promotedMax() || !clone.isManaged();
      CandidateNode node =
          instance.promotionPriority >= 0 && isPromotionAllowed
              ? findNodeToPromoteOn(instance, clone, cloneOptions)
              : null;
      if (node == null || (instance.options.frozen() && instance.currentRole() != Role.PROMOTED)) {
        demote(instance);
      } else {
        clone.instanceCounts[node.index]++;
        promote(instance);
        promotedCount++;
      }
    }
  }

  private void setPriority(
      PlaceableResource clone, PlaceableResource instance, int defaultPromotionScore) {
    if (instance.currentRole() == Role.STARTED) {
      instance
          .withDescendants()
          .filter(p -> p.currentRole == Role.STARTED)
          .forEach(p -> p.currentRole = Role.UNPROMOTED);
    }
    CandidateNode node = instance.onlyAssignedNode();
    if (node == null) {
      return;
    }
    history.begin(clone, instance, node);
    Role nextRole = instance.nextRole();
    if (nextRole == Role.STARTED || nextRole == Role.UNKNOWN) {
      Integer score = instance.promotionScore(node);
      instance.priority = score == null ? defaultPromotionScore : score;
      history.addAgentScore(instance, node, score != null);
    } else if (nextRole != Role.PROMOTED) {
      instance.priority = ScoreArrays.MINUS_INFINITY;
    }
    instance.priority =
        ScoreArrays.add(instance.priority, instance.promotedRoleScores.getOrDefault(node, 0));
    instance.priority =
        ScoreArrays.add(instance.priority, clone.promotedRoleScores.getOrDefault(node, 0));
    for (ResourceColocation colocation : ColocationLookup.asDependent(instance)) {
      int before = instance.priority;
      run.colocationApplier.apply(instance, colocation.primary(), colocation);
      history.addChange(instance, node, before, colocation);
    }
    instance.promotionPriority =
        nextRole == Role.PROMOTED ? ScoreArrays.INFINITY : instance.priority;
  }

  /**
   * Sorts instances by the criteria for promotion. Promotion scores include those of resources
   * colocated with the promoted role.
   */
  private void sortForPromotion(PlaceableResource clone, List<PromotionCriterion> criteria) {
    if (clone.isSortedForPromotion) {
      return;
    }
    clone.isSortedForPromotion = true;
    clone.isMergingScores = true;
    for (PlaceableResource instance : clone.members) {
      CandidateNode node = instance.onlyAssignedNode();
      if (instance.promotionPriority >= 0
          && node != null
          && clone.scores[node.index] != ScoreArrays.NO_SCORE) {
        clone.scores[node.index] =
            ScoreArrays.add(instance.promotionPriority, clone.scores[node.index]);
      }
    }
    for (ResourceColocation colocation : ColocationLookup.asPrimary(clone)) {
      if (colocation.primaryRole() == Role.PROMOTED) {
        int[] before = run.scoreHistory.copyScores(clone);
        run.colocationScores.addDependentScores(
            colocation, clone, ColocationScores.MergeMode.NOT_BELOW_ZERO);
        run.scoreHistory.addChanges(clone, nodeRanking.nodes, before, colocation);
      }
    }
    if (clone.options.neverPromoted()) {
      clone.withDescendants().forEach(resource -> ScoreArrays.banAll(resource.scores));
    }
    for (PlaceableResource instance : clone.members) {
      CandidateNode node = instance.onlyAssignedNode();
      if (mustStayPromoted(instance)) {
        instance.promotionPriority = ScoreArrays.INFINITY;
      } else if (node == null) {
        instance.promotionPriority = ScoreArrays.MINUS_INFINITY;
      } else if (instance.promotionPriority >= 0) {
        instance.promotionPriority = Math.max(ScoreArrays.MINUS_INFINITY, clone.scores[node.index]);
      }
    }
    InstanceComparator instanceComparator = instancePlacer.createComparator(clone);
    clone.members =
        MergeSort.sort(
            clone.members, (one, other) -> compare(one, other, criteria, instanceComparator));
    clone.isMergingScores = false;
  }

  private static int compare(
      PlaceableResource one,
      PlaceableResource other,
      List<PromotionCriterion> criteria,
      InstanceComparator instanceComparator) {
    int fixedFirst = Boolean.compare(mustStayPromoted(other), mustStayPromoted(one));
    if (fixedFirst != 0) {
      return fixedFirst;
    }
    for (PromotionCriterion criterion : criteria) {
      int order =
          switch (criterion) {
            case PROMOTION_SCORE -> Integer.compare(other.promotionPriority, one.promotionPriority);
            case CURRENT_ROLE -> other.currentRole().compareTo(one.currentRole());
          };
      if (order != 0) {
        return order;
      }
    }
    return instanceComparator.compare(one, other);
  }

  /**
   * Returns whether the cluster cannot demote an instance, so that it takes the place of another.
   */
  private static boolean mustStayPromoted(PlaceableResource instance) {
    return !instance.isManaged() && instance.nextRole == Role.PROMOTED;
  }

  /** Returns the node to promote an instance on, or null if the instance cannot be promoted. */
  private @Nullable CandidateNode findNodeToPromoteOn(
      PlaceableResource resource, PlaceableResource clone, CloneOptions cloneOptions) {
    for (PlaceableResource member : resource.members) {
      if (findNodeToPromoteOn(member, clone, cloneOptions) == null) {
        return null;
      }
    }
    CandidateNode node = resource.onlyAssignedNode();
    if (node == null || clone.scores[node.index] == ScoreArrays.NO_SCORE) {
      return null;
    }
    if (!resource.isManaged()) {
      return resource.currentRole() == Role.PROMOTED ? node : null;
    }
    boolean isUsable =
        node.canRun && (node.container == null || node.container.onlyAssignedNode() != null);
    return resource.priority >= 0
            && isUsable
            && clone.instanceCounts[node.index] < cloneOptions.promotedNodeMax()
        ? node
        : null;
  }

  private static void demote(PlaceableResource instance) {
    List<PlaceableResource> resources = instance.withDescendants().toList();
    for (PlaceableResource resource : resources) {
      boolean isUnassigned =
          resource.is(ResourceKind.PRIMITIVE)
              ? resource.assignedNode == null
              : resource.assignedNodes().isEmpty();
      resource.nextRole = isUnassigned ? Role.STOPPED : Role.UNPROMOTED;
    }
  }

  private static void promote(PlaceableResource instance) {
    instance
        .withDescendants()
        .filter(resource -> resource.nextRole == Role.UNKNOWN)
        .forEach(resource -> resource.nextRole = Role.PROMOTED);
  }
}
