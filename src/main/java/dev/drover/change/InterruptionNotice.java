package dev.drover.change;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Knows what the command of this process leaves behind if a signal ends it now. */
public final class InterruptionNotice {
  private static volatile boolean hasSentChange;
  private static volatile @Nullable String unfinished;

  private InterruptionNotice() {}

  /** Notes that the cluster may receive a change from now on. */
  public static void changeSent() {
    hasSentChange = true;
  }

  /** Describes the state between the steps of a command, with a hint; null after the last step. */
  public static void set(@Nullable String text) {
    unfinished = text;
  }

  /** Returns the notice; empty if the command has changed nothing in a cluster. */
  public static Optional<String> find() {
    String sent =
        "a change was sent, and the cluster carries it out if it has accepted it\nhint: see `drover events` and `drover status`";
    return Optional.ofNullable(unfinished)
        .or(() -> Optional.ofNullable(hasSentChange ? sent : null));
  }
}
