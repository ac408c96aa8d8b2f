package dev.drover.executor.systemd;

import java.util.Optional;

/**
 * What a look at the containers of all guarded units has found.
 *
 * @param areStarted whether a unit visibly starts containers
 * @param danger the first danger that remains, with its remedy
 */
public record GuardedContainers(boolean areStarted, Optional<String> danger) {
  public static final GuardedContainers NONE = new GuardedContainers(false, Optional.empty());
}
