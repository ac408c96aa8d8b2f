package dev.drover.executor.compose;

import dev.drover.executor.container.ComposeLaunches;
import dev.drover.executor.container.ProgramLaunch;
import dev.drover.format.ComposeFile;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Asks the engine and Compose what a project runs. A command that fails ends the operation. */
final class ProjectQueries {
  private ProjectQueries() {}

  /** Lists the running containers of the resource's own services. */
  static void findContainers(ComposeOperation operation, Consumer<List<String>> answer) {
    ComposeContainer.list(
        operation,
        all -> {
          List<ComposeContainer> own =
              ProjectHealth.containersOf(operation.project().services(), all).stream()
                  .filter(container -> container.isActive() && !container.isOneOff())
                  .toList();
          if (own.isEmpty()) {
            answer.accept(List.of());
            return;
          }
          operation.run(
              ComposeOperation.concat(
                  operation.engineCommand("container", "inspect", "--format", "{{.Id}}"),
                  ComposeContainer.namesOf(own)),
              ids -> answer.accept(ids.strip().lines().toList()),
              operation::fail);
        },
        operation::fail);
  }

  static void findLaunches(ComposeOperation operation, Consumer<List<ProgramLaunch>> answer) {
    ComposeProject project = operation.project();
    if (!project.isInstalled()) {
      answer.accept(List.of());
      return;
    }
    Path folder = project.file() == null ? project.folder() : null;
    ComposeProgram.find(
        operation,
        compose ->
            operation.run(
                compose.command(project, "config"),
                text ->
                    answer.accept(
                        ComposeFile.parse(text)
                            .map(file -> new ComposeLaunches(file, folder).of(project.services()))
                            .orElse(List.of())),
                operation::fail),
        operation::fail);
  }
}
