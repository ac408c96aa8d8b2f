package dev.drover.raft;

import org.jspecify.annotations.Nullable;

/** Thrown when an append was not acknowledged. */
public abstract sealed class AppendException extends Exception {
  private static final long serialVersionUID = 1;

  AppendException(String message) {
    super(message);
  }

  /**
   * Thrown when an entry was not appended because this member does not lead. The entry is not in
   * the log.
   */
  public static final class NotLeaderAppendException extends AppendException {
    private static final long serialVersionUID = 1;

    private final @Nullable String leader;

    public NotLeaderAppendException(@Nullable String leader) {
      super(
          leader == null
              ? "no leader is known: an election is in progress, or a majority is unreachable"
              : "the leader is `" + leader + "`");
      this.leader = leader;
    }

    /** Returns the leader, or null if it is unknown. */
    public @Nullable String leader() {
      return leader;
    }
  }

  /**
   * Thrown when an entry was not appended because too many appends are pending. It can be appended
   * later.
   */
  public static final class TooManyAppendsException extends AppendException {
    private static final long serialVersionUID = 1;

    public TooManyAppendsException(int limit) {
      super("`" + limit + "` appends are pending, which is the limit; a member may be slow");
    }
  }

  /**
   * Thrown when leadership was lost before an entry was committed. The entry may be in the log, or
   * get there later. If the caller appends it again, it may be applied twice.
   */
  public static final class UncertainAppendException extends AppendException {
    private static final long serialVersionUID = 1;

    public UncertainAppendException(String why) {
      super("it is unknown whether the entry will be committed: " + why);
    }
  }
}
