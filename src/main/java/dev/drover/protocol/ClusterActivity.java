package dev.drover.protocol;

import dev.drover.state.Checkpoint;
import dev.drover.state.EventFact;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What has happened in a cluster, as one member knows it. Reports store it. Times are in
 * milliseconds since 1970.
 *
 * @param time when the member has answered
 * @param hasLeader whether the member knows a leader; otherwise events may be missing at the end
 * @param events the latest events without a gap, the oldest first
 * @param services the configured primitives, without fencing devices
 * @param present the state after the last event
 * @param silentSince the last contact with each node that counts as online but does not answer; 0
 *     if it is unknown
 * @param alone null unless the member decides for itself, for lack of a leader
 */
public record ClusterActivity(
    String cluster,
    long time,
    boolean hasLeader,
    List<Event> events,
    List<Service> services,
    Checkpoint present,
    Map<String, Long> silentSince,
    @Nullable Alone alone) {
  /** Sorts the answers of members so that the one that knows most comes last. */
  public static final Comparator<ClusterActivity> BY_KNOWLEDGE =
      Comparator.comparing(ClusterActivity::hasLeader)
          .thenComparingLong(ClusterActivity::lastIndex)
          .thenComparing(activity -> activity.alone != null);

  /**
   * An event.
   *
   * @param time when the leader has recorded it
   * @param fact null if it is of release 0.7.0
   * @param checkpoint the state before it; null for most events
   */
  public record Event(
      long index,
      long time,
      boolean problem,
      String text,
      @Nullable EventFact fact,
      @Nullable Checkpoint checkpoint) {
    Event withText(String newText) {
      return new Event(index, time, problem, newText, fact, checkpoint);
    }
  }

  /**
   * A primitive.
   *
   * @param group the outermost resource that contains it; its own name if there is none
   */
  public record Service(String name, String group) {}

  /**
   * A member that knows what its own node does without a leader. No log has that yet.
   *
   * @param eventCount how many events at the end are its own
   */
  public record Alone(String node, int eventCount) {}

  /** Returns the log index of the last event; 0 if there is none. */
  public long lastIndex() {
    return events.isEmpty() ? 0 : events.get(events.size() - 1).index;
  }

  /** Returns the same with other texts, such as masked ones. */
  public ClusterActivity mapTexts(UnaryOperator<String> change) {
    return with(events.stream().map(event -> event.withText(change.apply(event.text))).toList());
  }

  /** Keeps of the events before a time only the facts that show the state at that time. */
  public ClusterActivity since(long start) {
    List<Event> kept = new ArrayList<>();
    for (Event event : events) {
      if (event.time < start && event.checkpoint != null) {
        kept.clear();
      }
      kept.add(event.time < start ? event.withText("") : event);
    }
    return with(kept);
  }

  private ClusterActivity with(List<Event> newEvents) {
    return new ClusterActivity(
        cluster, time, hasLeader, newEvents, services, present, silentSince, alone);
  }
}
