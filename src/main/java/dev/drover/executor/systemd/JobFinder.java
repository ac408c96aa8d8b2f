package dev.drover.executor.systemd;

import dev.drover.executor.process.ProgramRunner;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Asks {@code systemctl} which unit a timer starts. */
final class JobFinder {
  private JobFinder() {}

  /**
   * Finds it without blocking.
   *
   * @param timer a full and valid name
   * @param whenFound receives the job, or none for a missing timer, on any thread; empty if systemd
   *     does not answer
   */
  static void find(ProgramRunner runner, String timer, Consumer<Optional<List<String>>> whenFound) {
    UnitDefinitions.show(
        runner,
        List.of(timer),
        "Triggers",
        answer -> whenFound.accept(answer.map(JobFinder::read)));
  }

  private static List<String> read(String answer) {
    return UnitProperties.readAll(answer).stream()
        .flatMap(timer -> timer.words("Triggers").stream())
        .toList();
  }
}
