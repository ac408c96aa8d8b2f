package dev.drover.daemon.recording;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The recordings of one or more members, oldest first.
 *
 * @param gaps why recordings are missing from the list
 */
public record RecordingList(List<RecordingSummary> recordings, List<Gap> gaps) {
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
      OLDER_RELEASE,
      /** The member's site file turns recording off. */
      DISABLED,
      /** The member could not save decisions. */
      LOST,
      /** A file is damaged, or has a later format. */
      UNREADABLE
    }
  }

  public RecordingList {
    recordings = recordings.stream().sorted(RecordingSummary.BY_TIME).toList();
  }

  /** Creates a list without recordings. */
  public static RecordingList ofGap(Gap.Kind kind, String node, String text) {
    return new RecordingList(List.of(), List.of(new Gap(kind, node, text)));
  }

  public static RecordingList merge(List<RecordingList> lists) {
    return new RecordingList(
        lists.stream().flatMap(list -> list.recordings.stream()).toList(),
        lists.stream().flatMap(list -> list.gaps.stream()).toList());
  }
}
