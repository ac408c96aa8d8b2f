package dev.drover.executor.container;

import static dev.drover.executor.container.EngineCommand.concat;

import dev.drover.executor.container.ContainerSearch.CommandRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * Has an engine remove the restart policies of containers. That restarts none of them.
 *
 * @param engine the command of the engine, with its wrappers and global options
 */
public record PolicyRemoval(CommandRunner commands, List<String> engine, Duration timeout) {
  /**
   * With each update, these versions of Podman replace a container's limits for memory, processor
   * and processes by none. Podman prints the name by which it was called, and Docker a capital.
   */
  private static final Pattern DROPS_LIMITS =
      Pattern.compile("(?m)^(podman|docker)\\S* version 5\\.[123]\\.");

  /** Removes the policies one by one, because Podman accepts only one name. */
  public CompletableFuture<?> remove(List<String> names) {
    if (names.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<?> previous = run("--version").thenCompose(PolicyRemoval::requireHarmless);
    for (String name : names) {
      previous = previous.thenCompose(done -> run("update", "--restart=no", name));
    }
    return previous;
  }

  private static CompletableFuture<?> requireHarmless(String version) {
    return DROPS_LIMITS.matcher(version).find()
        ? CompletableFuture.failedFuture(
            new IOException(
                "Podman before 5.4 would drop a container's resource limits with its restart policy"))
        : CompletableFuture.completedFuture(null);
  }

  private CompletableFuture<String> run(String... arguments) {
    return commands.run(concat(engine, List.of(arguments)), timeout);
  }
}
