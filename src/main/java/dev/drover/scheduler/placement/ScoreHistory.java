package dev.drover.scheduler.placement;

import dev.drover.model.Score;
import dev.drover.model.fact.NodeCriterion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Records how the score of each resource for each node came about. Only explanations need this, so
 * that other decisions record nothing.
 */
public final class ScoreHistory {
  /**
   * One term of the score of a resource for a node.
   *
   * @param resource the id of the resource that has the score
   * @param node the node's id
   * @param cause the concluded fact, such as a ban or a colocation, or else a {@link
   *     CapacityShortage}, an {@link InstanceLimit}, a {@link NeededByOther} or an {@link
   *     AgentScore}
   * @param sources if the cause is the colocation of a dependent: the terms of that dependent, and
   *     of those that follow it
   */
  public record ScoreTerm(
      String resource, String node, Score score, Object cause, List<ScoreTerm> sources) {}

  /** A node has too little free capacity. The missing amounts have the names of the capacities. */
  public record CapacityShortage(Map<String, Integer> missingAmounts) {}

  /** A node has as many instances of a clone or bundle as it may have. */
  public record InstanceLimit(String collective) {}

  /**
   * Another primitive could not run if this one had the node, or were promoted there.
   *
   * @param needsRoom whether the other one needs the capacity; otherwise a colocation would break
   */
  public record NeededByOther(String primitive, boolean needsRoom) {}

  /** The promotion score that the agent has set for a node, or the default if it has set none. */
  public record AgentScore(boolean isSet) {}

  /**
   * An instance that has a node, and was considered for promotion.
   *
   * @param node the node's id
   */
  public record Candidate(String instance, String node, Score score, List<ScoreTerm> terms) {}

  /**
   * Describes one node at the moment a resource was placed.
   *
   * @param total the sum of the terms; null if the resource may only run on nodes that a constraint
   *     names, and none names this one
   * @param isAllowed whether the resource may run there with that score
   * @param tieBreak what decided against this node although its score was as high; null if the
   *     score or the name did
   */
  public record NodeResult(
      @Nullable Score total,
      List<ScoreTerm> terms,
      boolean isAllowed,
      @Nullable NodeCriterion tieBreak) {
    private static final NodeResult NONE = new NodeResult(null, List.of(), false, null);
  }

  final boolean isEnabled;
  final Map<String, Map<String, NodeResult>> resultsByResource = new HashMap<>();
  final Map<String, List<Candidate>> candidatesByClone = new HashMap<>();
  Set<String> undecided = Set.of();

  /**
   * Creates an empty history.
   *
   * @param isEnabled whether to record anything
   */
  public ScoreHistory(boolean isEnabled) {
    this.isEnabled = isEnabled;
  }

  /** Returns how a primitive judged a node, by their ids. */
  public NodeResult result(String primitive, String node) {
    return resultsByResource.getOrDefault(primitive, Map.of()).getOrDefault(node, NodeResult.NONE);
  }

  /** Returns whether a primitive may lack its role only because the search ran out of tries. */
  public boolean isUndecided(String primitive) {
    return undecided.contains(primitive);
  }

  /** Returns the instances of a clone that were considered for promotion, the best first. */
  public List<Candidate> candidates(String clone) {
    return candidatesByClone.getOrDefault(clone, List.of());
  }
}
