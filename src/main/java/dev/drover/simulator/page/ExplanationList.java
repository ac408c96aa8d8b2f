package dev.drover.simulator.page;

import dev.drover.model.plan.Decision;
import dev.drover.model.plan.SubjectExplanation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Collects the explanations of a page. Equal ones are stored once. In a large cluster, only the
 * first ones are complete, because these need several decisions each. Most others are brief.
 */
final class ExplanationList {
  /** Stands for the index of an explanation that the page has no room for. */
  static final int NO_ROOM = -1;

  /** The sum of the cluster's resources over all complete explanations, for about 10 s. */
  static final int MAX_EXPLAINED_RESOURCES = 50_000;

  /** The number of nodes in all brief explanations, for about 20 MB. */
  private static final int MAX_LISTED_NODES = 200_000;

  /**
   * An explanation in the page.
   *
   * @param isBrief whether it lacks changes and causes
   */
  record ListedExplanation(SubjectExplanation explanation, boolean isBrief) {}

  private final int maxExplainedResources;
  private final Map<ListedExplanation, Integer> indexes = new LinkedHashMap<>();
  private long explainedResources;
  private long listedNodes;

  ExplanationList(int maxExplainedResources) {
    this.maxExplainedResources = maxExplainedResources;
  }

  /**
   * Explains a resource or node.
   *
   * @return the index in the list, or {@link #NO_ROOM}; empty if the decision does not know the
   *     subject
   */
  Optional<Integer> add(Decision decision, String subject) {
    // The node of a remote connection has its name, and is explained as a resource.
    boolean isResource = decision.assessment().resourcesNamed(subject).findAny().isPresent();
    boolean isNode = !isResource && decision.assessment().findNode(subject).isPresent();
    if (!isResource && !isNode) {
      return Optional.empty();
    }
    if (explainedResources < maxExplainedResources) {
      explainedResources += decision.assessment().resources().size() + 1;
      return decision.explanation().explain(subject).map(found -> add(found, false));
    }
    int nodes = isNode ? 0 : decision.assessment().nodes().size();
    if (listedNodes + nodes > MAX_LISTED_NODES) {
      return Optional.of(NO_ROOM);
    }
    listedNodes += nodes;
    return decision.explanation().explainBriefly(subject).map(found -> add(found, true));
  }

  private int add(SubjectExplanation explanation, boolean isBrief) {
    return indexes.computeIfAbsent(
        new ListedExplanation(explanation, isBrief), unknown -> indexes.size());
  }

  List<ListedExplanation> explanations() {
    return new ArrayList<>(indexes.keySet());
  }
}
