package dev.drover.executor.container;

import static dev.drover.executor.container.EngineCommand.concat;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.drover.executor.container.ContainerSearch.CommandRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Removes the restart policies with which an engine would start containers at boot. */
public final class RestartPolicies {
  /** Why nothing is known about the containers of a service, and what to do. */
  public static final String UNKNOWN_LAUNCH =
      "Drover cannot tell which containers it starts; call Compose or the engine directly in"
          + " `ExecStart`, or use the agent `compose:PROJECT`";

  private static final String POLICY_AND_DIRECTORY =
      "{{.HostConfig.RestartPolicy.Name}}|{{index .Config.Labels \"com.docker.compose.project.working_dir\"}}";

  private final CommandRunner commands;

  public RestartPolicies(CommandRunner commands) {
    this.commands = commands;
  }

  /** Removes the policies of some containers of a launch. That restarts none of them. */
  public CompletableFuture<Void> remove(
      ContainerLaunch launch, List<Container> containers, Duration timeout) {
    List<String> names =
        containers.stream().filter(Container::hasRestartPolicy).map(Container::name).toList();
    if (names.isEmpty()) {
      return completedFuture(null);
    }
    String problem =
        "the engine has not removed the restart policy of `%s`; create that container anew, with `restart: \"no\"`"
            .formatted(names.get(0));
    return new PolicyRemoval(commands, launch.client().engine(), timeout)
        .remove(names)
        .thenAccept(output -> {})
        .exceptionallyCompose(cause -> CompletableFuture.failedFuture(new IOException(problem)));
  }

  /**
   * Checks without the Compose file whether a container of a project may have a policy.
   *
   * @param directory the directory of the service's commands; empty if it has none
   */
  public CompletableFuture<Boolean> mayRemain(
      ContainerLaunch launch, String directory, Duration timeout) {
    if (!launch.canBeListed() || launch.compose().isEmpty()) {
      return completedFuture(launch.policy() != ContainerLaunch.Policy.NONE);
    }
    List<String> engine = launch.client().engine();
    List<String> inspect = concat(engine, List.of("inspect", "--format", POLICY_AND_DIRECTORY));
    String command = directory + " " + String.join(" ", launch.compose());
    return commands
        .run(
            concat(engine, List.of("ps", "-aq", "--filter=label=com.docker.compose.project")),
            timeout)
        .thenCompose(ids ->
            ids.isBlank()
                ? completedFuture("")
                : commands.run(concat(inspect, ids.strip().lines().toList()), timeout))
        .thenApply(output -> output.lines().anyMatch(line -> mayBeRestartedAndOwn(line, command)));
  }

  /** Compares only the last name of the directory, because the command may have a relative path. */
  private static boolean mayBeRestartedAndOwn(String line, String command) {
    String[] fields = line.split("\\|", 2);
    return Container.isRestartedBy(fields[0])
        && (!line.contains("/")
            || ShellScript.isUnresolved(command)
            || command.contains(line.substring(line.lastIndexOf('/') + 1)));
  }

  /**
   * Says why a launch may start a container with a policy despite all removals, and what to do.
   *
   * @param isRecreatedByFile whether the Compose file has a service with a policy built or pulled
   *     at each start
   */
  public static Optional<String> findGap(
      ContainerLaunch launch, boolean isPolicyInFile, boolean isRecreatedByFile) {
    return switch (launch.policy()) {
      case NONE -> Optional.empty();
      case KEPT ->
          isRecreatedByFile
              ? Optional.of(
                  "`pull_policy` may create them anew, with the restart policy of their Compose file;"
                      + " set `restart: \"no\"` there")
              : Optional.empty();
      case UNKNOWN -> Optional.of(UNKNOWN_LAUNCH);
      case FROM_OPTION -> Optional.of("its commands set a restart policy; remove `--restart`");
      case FROM_FILE ->
          isPolicyInFile
              ? Optional.of(
                  "its commands may create them anew, with the restart policy of their Compose file;"
                      + " set `restart: \"no\"` there")
              : Optional.empty();
    };
  }
}
