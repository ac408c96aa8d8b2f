package dev.drover.cli.configuration;

import dev.drover.change.edit.NewResource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that add a new resource or fencing device to a group. */
public final class GroupOptions {
  @Option(names = "--group", paramLabel = "GROUP", description = "Add it to this group.")
  private @Nullable String group;

  @Mixin private GroupPlaceOptions placeOptions = new GroupPlaceOptions();

  /** Returns the place in the group; null if no group is given. */
  NewResource.@Nullable GroupPlace place() {
    return placeOptions.in(group);
  }
}
