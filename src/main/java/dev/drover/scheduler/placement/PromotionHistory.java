package dev.drover.scheduler.placement;

import dev.drover.model.Score;
import dev.drover.scheduler.placement.PlacementInput.NodePreference;
import dev.drover.scheduler.placement.ScoreHistory.ScoreChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records how the promotion score of each instance came about. Like {@link ScoreHistory}, it
 * records nothing unless the decision is to be explained.
 */
public final class PromotionHistory {
  /**
   * An instance that has a node, and was considered for promotion.
   *
   * @param node the node's id
   * @param changes the instance's own parts of the score. If their sum is not negative, the score
   *     also contains that of the clone for the node.
   */
  public record Candidate(String instance, String node, Score score, List<ScoreChange> changes) {}

  /** The promotion score that the agent has set for a node, or the default if it has set none. */
  public record AgentScore(boolean isSet) {}

  private final boolean isEnabled;
  private final Map<String, List<ScoreChange>> preferencesByResource = new HashMap<>();
  private final Map<String, List<ScoreChange>> changesByInstance = new HashMap<>();
  private final Map<String, Map<String, Candidate>> candidatesByClone = new HashMap<>();

  PromotionHistory(boolean isEnabled) {
    this.isEnabled = isEnabled;
  }

  /** Returns the candidates of a clone, the best first. */
  public List<Candidate> candidates(String clone) {
    return List.copyOf(candidatesByClone.getOrDefault(clone, Map.of()).values());
  }

  void addPreferences(List<NodePreference> preferences) {
    if (isEnabled) {
      for (NodePreference each : preferences) {
        preferencesByResource
            .computeIfAbsent(each.resource(), resource -> new ArrayList<>())
            .add(new ScoreChange(each.node(), each.score(), each.cause()));
      }
    }
  }

  /** Begins the score of an instance with the preferences for its node. */
  void begin(PlaceableResource clone, PlaceableResource instance, CandidateNode node) {
    if (isEnabled) {
      changesByInstance.put(
          instance.id(),
          Stream.of(instance, clone)
              .flatMap(each -> preferencesByResource.getOrDefault(each.id(), List.of()).stream())
              .filter(change -> change.node().equals(node.properties.id()))
              .collect(Collectors.toCollection(ArrayList::new)));
    }
  }

  /** Records the present priority of an instance as the score of its agent. */
  void addAgentScore(PlaceableResource instance, CandidateNode node, boolean isSet) {
    if (isEnabled) {
      changes(instance)
          .add(
              0,
              new ScoreChange(
                  node.properties.id(), new Score(instance.priority), new AgentScore(isSet)));
    }
  }

  /** Records how a colocation has changed the priority of an instance. */
  void addChange(
      PlaceableResource instance, CandidateNode node, int before, ResourceColocation colocation) {
    int after = instance.priority;
    if (isEnabled && after != before) {
      Score change = new Score(Math.abs(after) >= ScoreArrays.INFINITY ? after : after - before);
      changes(instance).add(new ScoreChange(node.properties.id(), change, colocation.toFact()));
    }
  }

  /** Records the final score of an instance. Instances are recorded in the order of promotion. */
  void addCandidate(PlaceableResource clone, PlaceableResource instance) {
    CandidateNode node = isEnabled ? instance.onlyAssignedNode() : null;
    if (node != null) {
      candidatesByClone
          .computeIfAbsent(clone.id(), id -> new LinkedHashMap<>())
          .put(
              instance.id(),
              new Candidate(
                  instance.id(),
                  node.properties.id(),
                  new Score(instance.promotionPriority),
                  List.copyOf(changes(instance))));
    }
  }

  private List<ScoreChange> changes(PlaceableResource instance) {
    return changesByInstance.computeIfAbsent(instance.id(), id -> new ArrayList<>());
  }
}
