package dev.drover.cli.common;

import dev.drover.daemon.recording.RecordingSummary;
import dev.drover.daemon.recording.Recurrences;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Shortens a list of decisions, for {@code drover history} and the console. */
public final class DecisionFolding {
  private static final int MIN_RECURRENCES = 3;
  private static final Duration MAX_REPETITION_GAP = Duration.ofSeconds(2);

  private DecisionFolding() {}

  /**
   * Returns the decisions, and how often each was made in a row. The leader plans again whenever an
   * agent sets an attribute, so that one failover could fill a page.
   */
  public static Map<RecordingSummary, Integer> countRepetitions(List<RecordingSummary> recordings) {
    Map<RecordingSummary, Integer> counts = new LinkedHashMap<>();
    int first = 0;
    for (int i = 0; i < recordings.size(); i++) {
      if (i == 0 || !repeats(recordings.get(i), recordings.get(i - 1))) {
        first = i;
      }
      counts.merge(recordings.get(first), 1, Integer::sum);
    }
    return counts;
  }

  /** Keeps only the last of a plan that recurs, as that for a flapping resource does. */
  public static void foldRecurrences(Map<RecordingSummary, Integer> counts) {
    for (List<RecordingSummary> same :
        Recurrences.findSeries(
            counts.keySet(), RecordingSummary::content, RecordingSummary::time)) {
      if (same.size() >= MIN_RECURRENCES) {
        int total = same.stream().mapToInt(counts::get).sum();
        same.subList(0, same.size() - 1).forEach(counts::remove);
        counts.put(same.get(same.size() - 1), total);
      }
    }
  }

  private static boolean repeats(RecordingSummary later, RecordingSummary earlier) {
    return later.node().equals(earlier.node())
        && later.content().equals(earlier.content())
        && later.changes().equals(earlier.changes())
        && !later.time().isAfter(earlier.time().plus(MAX_REPETITION_GAP));
  }
}
