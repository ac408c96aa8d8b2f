package dev.drover.cli.watch;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A command with a {@link WatchOption}. It is called without that option for each result. */
public interface Watchable {
  /** Returns the files and directories with clusters, scenarios and features that it reads. */
  List<Path> watchedInputs();

  /** Returns the directory of its rules; empty for the built-in ones. */
  Optional<Path> watchedRules();

  /** Returns whether it prints the warnings about its rules by itself. */
  default boolean checksRules() {
    return false;
  }

  /** Returns whether it reports its progress, which must appear at once. */
  default boolean showsProgress() {
    return false;
  }
}
