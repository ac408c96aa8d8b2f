package dev.drover.scheduler.facts;

import dev.drover.model.Role;
import dev.drover.model.fact.MissedStart;
import dev.drover.model.fact.StartedAlone;
import dev.drover.model.status.ResourceHistory;
import java.util.ArrayList;
import java.util.List;

/** Creates the facts about starts and promotions that happened without a leader. */
final class MissedStartFacts {
  private MissedStartFacts() {}

  static List<Object> of(List<SortedHistory> histories) {
    List<Object> facts = new ArrayList<>();
    for (SortedHistory history : histories) {
      ResourceHistory recorded = history.recordedHistory();
      if (recorded.attributes().containsKey(ResourceHistory.STARTED_ALONE)) {
        facts.add(new StartedAlone(recorded.resource(), history.node(), Role.STARTED));
      }
      if (recorded.attributes().containsKey(ResourceHistory.PROMOTED_ALONE)) {
        facts.add(new StartedAlone(recorded.resource(), history.node(), Role.PROMOTED));
      }
      if (recorded.attributes().containsKey(ResourceHistory.MISSED_START)) {
        facts.add(new MissedStart(recorded.resource(), history.node()));
      }
    }
    return facts;
  }
}
