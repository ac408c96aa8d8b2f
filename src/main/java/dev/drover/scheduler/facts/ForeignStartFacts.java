package dev.drover.scheduler.facts;

import dev.drover.model.fact.ForeignStart;
import dev.drover.model.fact.NoticedStart;
import dev.drover.model.status.ResourceHistory;
import java.util.ArrayList;
import java.util.List;

/** Creates the facts about units that were started outside the cluster. */
final class ForeignStartFacts {
  private ForeignStartFacts() {}

  static List<Object> of(NodeTable nodes, List<SortedHistory> histories) {
    List<Object> facts = new ArrayList<>();
    for (SortedHistory history : histories) {
      ResourceHistory recorded = history.recordedHistory();
      String ownerName = recorded.attributes().get(ResourceHistory.COPY_OF);
      NodeTable.NodeEntry owner = ownerName == null ? null : nodes.byName(ownerName);
      if (owner != null) {
        facts.add(new ForeignStart(recorded.resource(), history.node(), owner.id()));
      }
      if (recorded.attributes().containsKey(ResourceHistory.FOREIGN_START)) {
        facts.add(new NoticedStart(recorded.resource(), history.node()));
      }
    }
    return facts;
  }
}
