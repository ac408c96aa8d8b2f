package dev.drover.recording;

import dev.drover.transport.peer.NodeList;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The recordings of one or more members, oldest first.
 *
 * @param gaps why recordings are missing from the list
 * @param nodesChangedAt when the list of nodes changed last, in milliseconds since 1970; null if
 *     unknown
 */
public record RecordingList(
    List<RecordingSummary> recordings, List<Gap> gaps, @Nullable Long nodesChangedAt) {
  /** How long a list without a start time mentions a change of nodes. */
  private static final Duration NOTICE_PERIOD = Duration.ofDays(30);

  /**
   * A reason why recordings are missing.
   *
   * @param node the member; null for a file
   * @param text a message for people
   */
  public record Gap(Kind kind, @Nullable String node, String text) {
    /** The reasons for a gap. */
    public enum Kind {
      NO_ANSWER,
      /** The member's site file turns recording off. */
      DISABLED,
      /** The member could not save decisions, or not in time. */
      LOST,
      /** A file is damaged, or has a later format. */
      UNREADABLE,
      /**
       * Repetitions have made room, or a node has left with its recordings. Only clients add it.
       */
      DELETED
    }
  }

  public RecordingList {
    recordings = recordings.stream().sorted(RecordingSummary.BY_TIME).toList();
  }

  /** Creates a list without recordings. */
  public static RecordingList ofGap(Gap.Kind kind, String node, String text) {
    return new RecordingList(List.of(), List.of(new Gap(kind, node, text)), null);
  }

  /** Returns the members that have not answered. */
  public Set<String> silentMembers() {
    return gaps.stream()
        .filter(gap -> gap.kind == Gap.Kind.NO_ANSWER)
        .flatMap(gap -> Stream.ofNullable(gap.node))
        .collect(Collectors.toSet());
  }

  /** Adds a gap for each member whose numbers have holes that no damaged file explains. */
  public RecordingList withDeletedRepetitions() {
    Map<String, Long> numbers = new TreeMap<>();
    Map<String, Gap> found = new TreeMap<>();
    for (RecordingSummary each : recordings) {
      Long previous = numbers.put(each.node(), each.number());
      if (previous != null && each.number() > previous + 1) {
        String text =
            "%s has deleted repeated decisions before %s".formatted(each.node(), each.time());
        found.put(each.node(), new Gap(Gap.Kind.DELETED, each.node(), text));
      }
    }
    return gaps.stream().anyMatch(gap -> gap.kind == Gap.Kind.UNREADABLE)
        ? this
        : with(found.values());
  }

  /**
   * Adds a gap for each node that may have taken decisions since a time out of the cluster. A start
   * of {@link Instant#MIN} means that none was given.
   */
  public RecordingList withFormerNodes(NodeList nodes, Instant start, Instant now) {
    Instant since = start.equals(Instant.MIN) ? now.minus(NOTICE_PERIOD) : start;
    if (nodesChangedAt != null && Instant.ofEpochMilli(nodesChangedAt).isBefore(since)) {
      return this;
    }
    List<Gap> found = new ArrayList<>();
    for (String node : nodes.certifiedSince().keySet()) {
      Instant joined = Instant.ofEpochMilli(nodes.certifiedSince().get(node));
      if (nodes.wasRemoved(node)) {
        String text =
            " was removed, so any decisions that it made are missing\nhint: read its data directory with `drover history --from DIR`";
        found.add(new Gap(Gap.Kind.DELETED, node, node + text));
      } else if (nodes.member(node).isPresent() && joined.isAfter(since)) {
        String text = " was added or replaced, and has no decisions before " + joined;
        found.add(new Gap(Gap.Kind.DELETED, node, node + text));
      }
    }
    return with(found);
  }

  private RecordingList with(Collection<Gap> more) {
    return new RecordingList(
        recordings, Stream.concat(gaps.stream(), more.stream()).toList(), nodesChangedAt);
  }

  public static RecordingList merge(List<RecordingList> lists) {
    Stream<Long> times = lists.stream().flatMap(list -> Stream.ofNullable(list.nodesChangedAt));
    return new RecordingList(
        lists.stream().flatMap(list -> list.recordings.stream()).toList(),
        lists.stream().flatMap(list -> list.gaps.stream()).toList(),
        times.max(Long::compare).orElse(null));
  }
}
