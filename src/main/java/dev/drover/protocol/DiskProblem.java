package dev.drover.protocol;

import org.jspecify.annotations.Nullable;

/**
 * Why a member cannot write to its data directory.
 *
 * @param error the message of the last write; null if that has not ended
 * @param hasLasted whether the problem is old enough for the cluster to act on it
 */
public record DiskProblem(String folder, @Nullable String error, boolean hasLasted) {
  /** Describes the problem in a sentence without its full stop. */
  public String describe(String member) {
    return error == null
        ? "%s cannot write to %s: its disk hangs".formatted(member, folder)
        : "%s cannot write to %s: %s".formatted(member, folder, error);
  }
}
