package dev.drover.cli.configuration;

import dev.drover.cli.configuration.edit.InvalidWordsException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select a place among the members of a group. */
public final class GroupPlaceOptions {
  @Option(
      names = "--before",
      paramLabel = "RESOURCE",
      description = "Insert before this member of the group.")
  private @Nullable String before;

  @Option(
      names = "--after",
      paramLabel = "RESOURCE",
      description = "Insert after this member of the group.")
  private @Nullable String after;

  /**
   * Returns the member next to the place; null if no option is given, which means the end.
   *
   * @throws InvalidWordsException if both options are given
   */
  @Nullable String neighbour() {
    if (before != null && after != null) {
      throw new InvalidWordsException("--before and --after", "one of them");
    }
    return before == null ? after : before;
  }

  boolean isAfter() {
    return after != null;
  }
}
