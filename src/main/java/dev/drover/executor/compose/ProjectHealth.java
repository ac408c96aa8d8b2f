package dev.drover.executor.compose;

import dev.drover.model.status.OcfExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Finds out whether all services of a resource have healthy containers. */
final class ProjectHealth {
  private ProjectHealth() {}

  /** Returns the containers of some services, or of all if none is given, without one-off ones. */
  static List<ComposeContainer> containersOf(
      List<String> services, List<ComposeContainer> containers) {
    return containers.stream()
        .filter(container -> !container.isOneOff())
        .filter(container -> services.isEmpty() || services.contains(container.service()))
        .toList();
  }

  /**
   * Finds the services that must have a container: the configured ones, or else those in the file.
   *
   * @param whenFound receives an empty list if Compose cannot tell; the existing containers count
   *     then
   */
  static void findServices(ComposeOperation operation, Consumer<List<String>> whenFound) {
    ComposeProject project = operation.project();
    if (!project.services().isEmpty() || !project.isInstalled()) {
      whenFound.accept(project.services());
      return;
    }
    Consumer<String> whenUnknown = reason -> whenFound.accept(List.of());
    ComposeProgram.find(
        operation,
        compose ->
            operation.run(
                compose.command(project, "config", "--services"),
                output ->
                    whenFound.accept(
                        output.lines().map(String::strip).filter(line -> !line.isEmpty()).toList()),
                whenUnknown),
        whenUnknown);
  }

  /** Finishes an operation with success, or with each service and container that has a problem. */
  static void report(
      List<String> services, List<ComposeContainer> containers, ComposeOperation operation) {
    List<String> empty =
        services.stream()
            .filter(each -> containersOf(List.of(each), containers).isEmpty())
            .toList();
    List<String> unhealthy = findUnhealthy(services, containers);
    if (empty.isEmpty()) {
      finish(empty, unhealthy, operation);
      return;
    }
    ProjectQueries.readFile(
        operation,
        file -> {
          List<String> missing =
              empty.stream()
                  .filter(service -> file.filter(read -> read.hasNoReplicas(service)).isEmpty())
                  .toList();
          finish(missing, unhealthy, operation);
        });
  }

  private static void finish(
      List<String> missingServices, List<String> unhealthy, ComposeOperation operation) {
    List<String> problems = new ArrayList<>();
    missingServices.forEach(each -> problems.add("service `%s` has no container".formatted(each)));
    problems.addAll(unhealthy);
    if (problems.isEmpty()) {
      operation.finish(OcfExitCode.OK);
    } else {
      operation.fail(String.join(", ", problems));
    }
  }

  /** Describes the containers of some services that have crashed; empty if there are none. */
  static String describeCrashes(List<String> services, List<ComposeContainer> containers) {
    return containersOf(services, containers).stream()
        .filter(ComposeContainer::hasCrashed)
        .map(container -> "%s (exit code %d)".formatted(container.describe(), container.exitCode()))
        .collect(Collectors.joining(", "));
  }

  /** Describes the containers of some services that are not healthy. */
  static List<String> findUnhealthy(List<String> services, List<ComposeContainer> containers) {
    return containersOf(services, containers).stream()
        .filter(container -> !container.isHealthy())
        .map(ComposeContainer::describe)
        .toList();
  }
}
