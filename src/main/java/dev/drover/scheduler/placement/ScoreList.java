package dev.drover.scheduler.placement;

import dev.drover.model.Score;
import dev.drover.model.plan.Decision.AllocationScore;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;

/**
 * Lists scores. It creates each entry on request, since there is one for each primitive and node.
 */
final class ScoreList extends AbstractList<AllocationScore> {
  private final List<String> ids;
  private final List<NodeScores> totals;
  private final List<String> nodes;
  private final List<AllocationScore> promotions;

  ScoreList(
      Map<ScoredResource, NodeScores> totals,
      List<TargetNode> nodes,
      List<AllocationScore> promotions) {
    this.ids = totals.keySet().stream().map(ScoredResource::id).toList();
    this.totals = List.copyOf(totals.values());
    this.nodes = nodes.stream().map(node -> node.name).toList();
    this.promotions = List.copyOf(promotions);
  }

  @Override
  public AllocationScore get(int index) {
    if (index >= ids.size() * nodes.size()) {
      return promotions.get(index - ids.size() * nodes.size());
    }
    int row = index / nodes.size();
    int column = index % nodes.size();
    Score score = new Score(totals.get(row).at(column));
    return new AllocationScore(AllocationScore.PLACEMENT, ids.get(row), nodes.get(column), score);
  }

  @Override
  public int size() {
    return ids.size() * nodes.size() + promotions.size();
  }
}
