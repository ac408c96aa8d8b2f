package dev.drover.executor.container;

import static dev.drover.executor.container.EngineCommand.concat;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.drover.executor.container.ContainerSearch.CommandRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** Removes the restart policies with which an engine would start containers at boot. */
public final class RestartPolicies {
  /** Why nothing is known about the containers of a service, and what to do. */
  public static final String UNKNOWN_LAUNCH =
      "Drover cannot tell which containers it starts; call Compose or the engine directly in"
          + " `ExecStart`, or use the agent `compose:PROJECT`";

  /** Matches the output of {@code compose config}, in which each key has its own line. */
  private static final Pattern POLICY_IN_FILE =
      Pattern.compile("(?m)^ +(restart: ['\"]?(always|unless-stopped|on-failure)|restart_policy:)");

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
    List<String> update = concat(launch.client().engine(), List.of("update", "--restart=no"));
    String problem =
        "the engine has not removed the restart policy of `%s`; create that container anew, with `restart: \"no\"`"
            .formatted(names.get(0));
    return commands
        .run(concat(update, names), timeout)
        .exceptionallyCompose(cause -> CompletableFuture.failedFuture(new IOException(problem)))
        .thenAccept(output -> {});
  }

  /** Says why a launch may start a container with a policy despite all removals, and what to do. */
  public CompletableFuture<Optional<String>> findGap(ContainerLaunch launch, Duration timeout) {
    return switch (launch.policy()) {
      case NONE, KEPT -> completedFuture(Optional.empty());
      case UNKNOWN -> completedFuture(Optional.of(UNKNOWN_LAUNCH));
      case FROM_OPTION ->
          completedFuture(Optional.of("its commands set a restart policy; remove `--restart`"));
      case FROM_FILE ->
          commands
              .run(concat(launch.compose(), List.of("config")), timeout)
              .thenApply(RestartPolicies::findGapInFile);
    };
  }

  private static Optional<String> findGapInFile(String file) {
    return POLICY_IN_FILE.matcher(file).find()
        ? Optional.of(
            "its commands may create them anew, with the restart policy of their Compose file;"
                + " set `restart: \"no\"` there")
        : Optional.empty();
  }
}
