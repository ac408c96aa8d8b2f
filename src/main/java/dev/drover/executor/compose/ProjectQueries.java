package dev.drover.executor.compose;

import dev.drover.executor.container.ComposeLaunches;
import dev.drover.executor.container.ProgramLaunch;
import dev.drover.format.ComposeFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Asks the engine and Compose what a project runs. */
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
    Path folder = project.file() == null ? project.folder() : null;
    readFile(
        operation,
        found ->
            answer.accept(
                found
                    .map(file -> new ComposeLaunches(file, folder).of(project.services()))
                    .orElse(List.of())));
  }

  static void findRestartPolicies(
      ComposeOperation operation, Consumer<Optional<List<String>>> answer) {
    List<String> services = operation.project().services();
    readFile(
        operation,
        found -> answer.accept(found.map(file -> file.describeRestartPolicies(services))));
  }

  /** Answers with the project as Compose reads it; empty if it cannot. */
  static void readFile(ComposeOperation operation, Consumer<Optional<ComposeFile>> answer) {
    readFile(operation, List.of(), answer);
  }

  /** Does the same with some words before the command of Compose. */
  static void readFile(
      ComposeOperation operation, List<String> wrapper, Consumer<Optional<ComposeFile>> answer) {
    ComposeProject project = operation.project();
    Consumer<String> whenUnknown = reason -> answer.accept(Optional.empty());
    if (!project.isInstalled()) {
      answer.accept(Optional.empty());
      return;
    }
    ComposeProgram.find(
        operation,
        compose ->
            operation.run(
                ComposeOperation.concat(wrapper, compose.command(project, "config")),
                text -> answer.accept(ComposeFile.parse(text)),
                whenUnknown),
        whenUnknown);
  }
}
