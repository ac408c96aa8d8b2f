package dev.drover.executor.systemd;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.drover.executor.container.ClientFinder;
import dev.drover.executor.container.ComposeLaunches;
import dev.drover.executor.container.Container;
import dev.drover.executor.container.ContainerClient;
import dev.drover.executor.container.ContainerLaunch;
import dev.drover.executor.container.ProgramLaunch;
import dev.drover.executor.container.RunArguments;
import dev.drover.executor.systemd.UnitLaunches.Launched;
import dev.drover.format.ComposeFile;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Finds out what a service runs. Only the agent's thread uses this class. */
final class UnitQueries {
  /** With any of these, a service sees other files than the daemon does. */
  private static final List<String> ROOT_SETTINGS = List.of("RootDirectory", "RootImage");

  private static final List<String> MOUNT_SETTINGS = List.of("BindPaths", "MountImages");

  private final UnitOperation operation;
  private final SystemdConnection connection;
  private final ServiceState service;

  UnitQueries(UnitOperation operation, SystemdConnection connection, ServiceState service) {
    this.operation = operation;
    this.connection = connection;
    this.service = service;
  }

  /** Returns the ids of the running containers that its commands identify. */
  CompletableFuture<List<String>> findContainers() {
    return listLaunched()
        .thenApply(all -> all.stream().flatMap(Launched::running).map(Container::id).toList());
  }

  /** Describes the restart policies in its Compose files; fails if one cannot be read. */
  CompletableFuture<List<String>> findRestartPolicies() {
    return UnitLaunches.existIn(service)
        ? new UnitLaunches(operation, connection, service).describePoliciesInFiles()
        : completedFuture(List.of());
  }

  private CompletableFuture<List<Launched>> listLaunched() {
    return UnitLaunches.existIn(service)
        ? new UnitLaunches(operation, connection, service).list()
        : completedFuture(List.of());
  }

  /** Returns the programs of its main commands, and those of its Compose projects. */
  CompletableFuture<List<ProgramLaunch>> findLaunches() {
    return listLaunched()
        .thenCompose(launched ->
            readVariables()
                .thenApply(variables ->
                    Stream.concat(
                            launched.stream().flatMap(UnitQueries::readProject),
                            readMainCommands(variables))
                        .toList()));
  }

  private CompletableFuture<Map<String, String>> readVariables() {
    return service.texts("EnvironmentFiles").findAny().isEmpty()
        ? completedFuture(service.variables())
        : new TransientCommands(operation, connection, service)
            .readVariables(operation.remainingTime());
  }

  private static Stream<ProgramLaunch> readProject(Launched launched) {
    ContainerLaunch launch = launched.launch();
    ComposeFile file = launched.file();
    if (launch.compose().isEmpty()) {
      return Stream.empty();
    }
    // `compose run` may have mounts of its own.
    return file != null && launch.client().selector() instanceof ContainerClient.Project
        ? new ComposeLaunches(file, null).of(launch.services()).stream()
        : Stream.of(ProgramLaunch.UNKNOWN);
  }

  private Stream<ProgramLaunch> readMainCommands(Map<String, String> variables) {
    return service
        .commands("ExecStart")
        .flatMap(command -> read(command.expand(variables, false), variables));
  }

  private Stream<ProgramLaunch> read(List<String> words, Map<String, String> variables) {
    List<ContainerLaunch> launches = ClientFinder.findLaunches(List.of(words), variables);
    if (launches.isEmpty()) {
      return Stream.of(
          hasOwnMounts() ? ProgramLaunch.UNKNOWN : new ProgramLaunch(words, variables, null));
    }
    // Projects are read from their files.
    return launches.stream()
        .filter(launch -> launch.compose().isEmpty())
        .map(launch -> RunArguments.read(words));
  }

  private boolean hasOwnMounts() {
    return ROOT_SETTINGS.stream().anyMatch(name -> !service.text(name).isEmpty())
        || MOUNT_SETTINGS.stream().flatMap(service::texts).findAny().isPresent();
  }
}
