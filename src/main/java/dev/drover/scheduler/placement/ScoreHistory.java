package dev.drover.scheduler.placement;

import dev.drover.model.Score;
import dev.drover.model.fact.Colocation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Records how the score of each resource for each node came about. Only explanations need this, so
 * that other decisions record nothing.
 */
public final class ScoreHistory {
  /**
   * States what changed the score of a resource for a node.
   *
   * @param node the node's id
   * @param cause the fact that contains the score, the {@link Colocation}, the {@link
   *     CapacityShortage} or the {@link InstanceLimit}
   */
  public record ScoreChange(String node, Score score, Object cause) {}

  /** A node has too little free capacity. The missing amounts have the names of the capacities. */
  public record CapacityShortage(Map<String, Integer> missingAmounts) {}

  /** A node has as many instances of a clone or bundle as it may have, or may have none. */
  public record InstanceLimit(String collective) {}

  /** Lists what decides between two nodes with equal scores. */
  public enum TieBreak {
    CURRENT_NODE,
    FREE_CAPACITY,
    FEWER_RESOURCES,
    NAME
  }

  private static final class ResourceScores {
    private final Map<String, TieBreak> tieBreaks = new HashMap<>();
    private List<ScoreChange> changes = new ArrayList<>();
    private final Map<String, Score> totals = new HashMap<>();
    private final Set<String> allowedNodes = new HashSet<>();
  }

  private static final Runnable NOTHING_TO_UNDO = () -> {};

  private final boolean isEnabled;
  private final PromotionHistory promotions;
  private final Map<String, ResourceScores> scoresByResource = new HashMap<>();

  private List<String> capacityNames = List.of();

  /**
   * Creates an empty history.
   *
   * @param isEnabled whether to record anything
   */
  public ScoreHistory(boolean isEnabled) {
    this.isEnabled = isEnabled;
    this.promotions = new PromotionHistory(isEnabled);
  }

  public PromotionHistory promotions() {
    return promotions;
  }

  /** Returns why a resource did not get a node that has the same score as its own. */
  public Optional<TieBreak> tieBreak(String resource, String otherNode) {
    ResourceScores scores = scoresByResource.get(resource);
    return scores == null ? Optional.empty() : Optional.ofNullable(scores.tieBreaks.get(otherNode));
  }

  /** Returns the recorded changes of a resource's scores, in order. */
  public List<ScoreChange> changes(String resource) {
    ResourceScores scores = scoresByResource.get(resource);
    return scores == null ? List.of() : List.copyOf(scores.changes);
  }

  /**
   * Returns the score of a resource for a node when the resource was placed; empty if it had none,
   * because only named nodes are allowed.
   */
  public Optional<Score> total(String resource, String node) {
    ResourceScores scores = scoresByResource.get(resource);
    return scores == null ? Optional.empty() : Optional.ofNullable(scores.totals.get(node));
  }

  /** Returns whether a resource had a score with which it may run on a node. */
  public boolean isAllowed(String resource, String node) {
    ResourceScores scores = scoresByResource.get(resource);
    return scores != null && scores.allowedNodes.contains(node);
  }

  /** Sets the names of all capacities, in the order of their indexes. */
  void useCapacityNames(Collection<String> names) {
    capacityNames = List.copyOf(names);
  }

  void add(PlaceableResource resource, CandidateNode node, int score, Object cause) {
    if (isEnabled && score != 0) {
      scores(resource).changes.add(new ScoreChange(node.properties.id(), new Score(score), cause));
    }
  }

  /** Records that a node lacks capacity. */
  void addShortage(PlaceableResource resource, CandidateNode node, int[] required) {
    if (isEnabled) {
      Map<String, Integer> missing = new LinkedHashMap<>();
      for (int i = 0; i < required.length; i++) {
        if (required[i] > 0 && required[i] > node.freeCapacity[i]) {
          missing.put(capacityNames.get(i), required[i] - node.freeCapacity[i]);
        }
      }
      add(resource, node, ScoreArrays.MINUS_INFINITY, new CapacityShortage(missing));
    }
  }

  /** Returns the present scores of a resource, to compare them later. */
  int[] copyScores(PlaceableResource resource) {
    return isEnabled ? resource.scores.clone() : resource.scores;
  }

  /** Records how a colocation has changed the scores of a resource. */
  void addChanges(
      PlaceableResource resource,
      List<CandidateNode> nodes,
      int[] before,
      ResourceColocation colocation) {
    if (!isEnabled) {
      return;
    }
    for (CandidateNode node : nodes) {
      int oldScore = before[node.index];
      int newScore = resource.scores[node.index];
      if (newScore != oldScore) {
        boolean isAbsolute =
            Math.abs(newScore) >= ScoreArrays.INFINITY || oldScore == ScoreArrays.NO_SCORE;
        add(resource, node, isAbsolute ? newScore : newScore - oldScore, colocation.toFact());
      }
    }
  }

  /** Records the present scores of a resource as those that its placement is based on. */
  void recordTotals(PlaceableResource resource, List<CandidateNode> nodes) {
    if (!isEnabled) {
      return;
    }
    Map<String, Score> totals = scores(resource).totals;
    Set<String> allowedNodes = scores(resource).allowedNodes;
    totals.clear();
    allowedNodes.clear();
    for (CandidateNode node : nodes) {
      int score = resource.scores[node.index];
      if (score != ScoreArrays.NO_SCORE) {
        totals.put(node.properties.id(), new Score(score));
      }
      if (node.allowsScore(score)) {
        allowedNodes.add(node.properties.id());
      }
    }
  }

  /** Records why a node was chosen instead of others with the same score. */
  void recordTieBreaks(
      PlaceableResource resource, @Nullable CandidateNode chosen, NodeRanking ranking) {
    if (!isEnabled || chosen == null) {
      return;
    }
    for (CandidateNode other : ranking.nodes) {
      if (other != chosen && resource.scores[other.index] == resource.scores[chosen.index]) {
        scores(resource)
            .tieBreaks
            .put(other.properties.id(), ranking.findTieBreak(resource, chosen, other));
      }
    }
  }

  /** Records that an instance gets no place on a node where it might run otherwise. */
  void addLimit(PlaceableResource collective, PlaceableResource instance, CandidateNode node) {
    if (isEnabled && node.allowsScore(instance.scores[node.index])) {
      InstanceLimit limit = new InstanceLimit(collective.id());
      instance
          .withDescendants()
          .forEach(member -> add(member, node, ScoreArrays.MINUS_INFINITY, limit));
    }
  }

  /**
   * Returns a function that forgets what is recorded for an instance and its members from now on.
   * It is called if a trial placement is undone.
   */
  Runnable markTrial(PlaceableResource instance) {
    if (!isEnabled) {
      return NOTHING_TO_UNDO;
    }
    Map<ResourceScores, List<ScoreChange>> changesBefore = new IdentityHashMap<>();
    instance
        .withDescendants()
        .map(this::scores)
        .forEach(scores -> changesBefore.put(scores, List.copyOf(scores.changes)));
    return () ->
        changesBefore.forEach((scores, changes) -> scores.changes = new ArrayList<>(changes));
  }

  private ResourceScores scores(PlaceableResource resource) {
    return scoresByResource.computeIfAbsent(resource.id(), id -> new ResourceScores());
  }
}
