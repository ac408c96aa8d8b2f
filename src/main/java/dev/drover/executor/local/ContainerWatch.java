package dev.drover.executor.local;

import dev.drover.executor.compose.ProjectPolicyRemover;
import dev.drover.executor.container.ContainerProcesses;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Notices when any container of this machine starts or gets a restart policy. That is much cheaper
 * than to ask Compose about each guarded service. Only its thread uses this class.
 */
final class ContainerWatch {
  private static final Duration INTERVAL = Duration.ofSeconds(3);

  private final ProjectPolicyRemover engines;
  private final Executor thread;
  private final Executor afterInterval;

  /** Handles a change, and completes when it has ended; null while nothing is watched. */
  private @Nullable Supplier<CompletableFuture<?>> whenChanged;

  private Set<String> known = Set.of();
  private boolean isLooking;

  /**
   * Creates a watch.
   *
   * @param thread runs one task at a time, and may block
   */
  ContainerWatch(ProjectPolicyRemover engines, Executor thread) {
    this.engines = engines;
    this.thread = thread;
    afterInterval =
        CompletableFuture.delayedExecutor(INTERVAL.toMillis(), TimeUnit.MILLISECONDS, thread);
  }

  /** Replaces what handles a change; null ends the watch. */
  void handleWith(@Nullable Supplier<CompletableFuture<?>> handler) {
    whenChanged = handler;
    if (handler != null && !isLooking) {
      isLooking = true;
      afterInterval.execute(this::look);
    }
  }

  private void look() {
    Supplier<CompletableFuture<?>> handler = whenChanged;
    if (handler == null) {
      isLooking = false;
      return;
    }
    Set<String> present = describeContainers();
    boolean hasChanged = !known.containsAll(present);
    known = present;
    if (!hasChanged) {
      afterInterval.execute(this::look);
      return;
    }
    var unused = handler.get().thenRunAsync(this::forgetWhatIsGone, thread);
  }

  /** A policy that the handler has removed may be back before the next look. */
  private void forgetWhatIsGone() {
    known = describeContainers().stream().filter(known::contains).collect(Collectors.toSet());
    afterInterval.execute(this::look);
  }

  /** An engine is asked only if it has a process, because a question could start it. */
  private Set<String> describeContainers() {
    List<Long> ofDocker = ContainerProcesses.find(List.of("dockerd", "containerd-shim")).toList();
    List<Long> ofPodman = ContainerProcesses.find(List.of("conmon")).toList();
    return Stream.concat(describe("docker", ofDocker), describe("podman", ofPodman))
        .collect(Collectors.toSet());
  }

  private Stream<String> describe(String runtime, List<Long> processes) {
    return processes.isEmpty()
        ? Stream.empty()
        : Stream.concat(
            processes.stream().map(String::valueOf), engines.findAllRestarted(runtime).stream());
  }
}
