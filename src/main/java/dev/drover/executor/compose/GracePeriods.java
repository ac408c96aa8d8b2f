package dev.drover.executor.compose;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The time that the containers of a project get between the request to stop and their kill.
 *
 * @param longest the greatest {@code stop_grace_period}, and at least the engines' default
 * @param services how many services are active; they may have to stop one after the other
 */
record GracePeriods(Duration longest, long services) {
  private static final long DEFAULT_SECONDS = 10;

  /** Returns the time that a stop of all services may take. */
  Duration total() {
    return longest.multipliedBy(services);
  }

  /**
   * Asks the engine, which knows the periods even if the project's file is gone.
   *
   * @param whenFound receives nothing if the engine gives no answer
   */
  static void find(
      ComposeOperation operation,
      List<ComposeContainer> containers,
      Consumer<Optional<GracePeriods>> whenFound) {
    List<ComposeContainer> active = containers.stream().filter(ComposeContainer::isActive).toList();
    long services = active.stream().map(ComposeContainer::service).distinct().count();
    if (active.isEmpty()) {
      whenFound.accept(Optional.of(read("", services)));
      return;
    }
    operation.run(
        ComposeOperation.concat(
            operation.engineCommand(
                "container", "inspect", "--format", "{{json .Config.StopTimeout}}"),
            ComposeContainer.namesOf(active)),
        output -> whenFound.accept(Optional.of(read(output, services))),
        reason -> whenFound.accept(Optional.empty()));
  }

  /** Reads a number of seconds, or {@code null}, from each line. */
  private static GracePeriods read(String output, long services) {
    long seconds =
        output
            .lines()
            .map(String::strip)
            .filter(line -> line.matches("\\d{1,9}"))
            .mapToLong(Long::parseLong)
            .reduce(DEFAULT_SECONDS, Math::max);
    return new GracePeriods(Duration.ofSeconds(seconds), services);
  }
}
