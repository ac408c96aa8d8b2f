package dev.drover.state;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Composes and reads the version of an {@link EligibilityRecord}, which is {@code
 * LOSS-INDEX-FLAGS-[NOTE]RANDOM}. The note says which data is eligible, and only the agent
 * understands it. As a part of the version, it ends with any write that does not repeat it.
 */
public final class RecordVersion {
  /** The note of a record that may be outdated. */
  public static final String VOID = "void";

  /** The note with which an operator vouches for the data of the node that has no mark. */
  public static final String ACCEPTED = "accepted";

  private static final Pattern NOTE = Pattern.compile("\\[(.*)]");

  /** Lists what the leader tells the agent by a version. */
  public enum Flag {
    /** The primary is not managed, so no other node becomes eligible. */
    PAUSED,
    /** That time has ended, and the primary has not written the record since. */
    RESUMED,
    /** An operator wants the primary to continue alone. */
    RELEASED;

    private String text() {
      return name().toLowerCase(Locale.ROOT) + "-";
    }
  }

  private RecordVersion() {}

  /**
   * Returns a version that no record has had.
   *
   * @param loss identifies the latest accepted loss of the log to which the version is written
   * @param index the index of the present configuration
   * @param id is random, because a new cluster repeats the indexes of a lost one
   */
  public static String of(long loss, long index, Set<Flag> flags, String id) {
    String words = flags.stream().sorted().map(Flag::text).collect(Collectors.joining());
    return loss + "-" + index + "-" + words + id;
  }

  /** Returns the id of a write, with a note unless that is empty. */
  public static String id(String note, long random) {
    return (note.isEmpty() ? "" : "[" + note + "]") + Long.toHexString(random);
  }

  /** Returns the note in a version; empty if it has none. */
  public static String noteOf(String version) {
    Matcher matcher = NOTE.matcher(version);
    return matcher.find() ? matcher.group(1) : "";
  }

  /** Returns the flags of a version, in a set that the caller may change. */
  public static Set<Flag> flagsOf(String version) {
    String withoutNote = NOTE.matcher(version).replaceFirst("");
    Set<Flag> flags = EnumSet.allOf(Flag.class);
    flags.removeIf(flag -> !withoutNote.contains("-" + flag.text()));
    return flags;
  }
}
