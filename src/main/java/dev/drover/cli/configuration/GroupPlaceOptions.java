package dev.drover.cli.configuration;

import dev.drover.change.edit.InvalidWordsException;
import dev.drover.change.edit.NewResource;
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

  /**
   * Returns the place in a group; null if there is no group.
   *
   * @throws InvalidWordsException if there is a neighbour without a group
   */
  NewResource.@Nullable GroupPlace in(@Nullable String group) {
    if (group == null && neighbour() != null) {
      throw new InvalidWordsException(isAfter() ? "--after" : "--before", "`--group` with it");
    }
    return group == null ? null : new NewResource.GroupPlace(group, neighbour(), isAfter());
  }
}
