package dev.drover.cli.common;

import dev.drover.recording.RecordingSummary;
import dev.drover.recording.Recurrences;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Shortens a list of decisions, for {@code drover history}. */
public final class DecisionFolding {
  private static final int MIN_RECURRENCES = 3;
  private static final Duration MAX_REPETITION_GAP = Duration.ofSeconds(2);

  private DecisionFolding() {}

  /** How often a decision was made, and when first and last. */
  public record Series(int count, Instant first, Instant last) {
    private Series followedBy(Series later) {
      return new Series(count + later.count, first, later.last);
    }

    public String describe() {
      return "planned %d times from %s to %s"
          .formatted(count, HistoryReport.TIME.format(first), HistoryReport.TIME.format(last));
    }
  }

  /**
   * Returns the decisions, and how often each was made in a row. The leader plans again whenever an
   * agent sets an attribute, so that one failover could fill a page.
   */
  public static Map<RecordingSummary, Series> countRepetitions(List<RecordingSummary> recordings) {
    Map<RecordingSummary, Series> counts = new LinkedHashMap<>();
    int first = 0;
    for (int i = 0; i < recordings.size(); i++) {
      if (i == 0 || !repeats(recordings.get(i), recordings.get(i - 1))) {
        first = i;
      }
      Instant time = recordings.get(i).time();
      counts.merge(recordings.get(first), new Series(1, time, time), Series::followedBy);
    }
    return counts;
  }

  /** Keeps only the last of a plan that recurs, as that for a flapping resource does. */
  public static void foldRecurrences(Map<RecordingSummary, Series> counts) {
    for (List<RecordingSummary> same :
        Recurrences.findSeries(
            counts.keySet(), RecordingSummary::content, RecordingSummary::time)) {
      if (same.size() >= MIN_RECURRENCES) {
        Series total = same.stream().map(counts::get).reduce(Series::followedBy).orElseThrow();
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
