package dev.drover.executor.compose;

import static dev.drover.executor.compose.ComposeOperation.concat;

import dev.drover.executor.compose.ComposeProgram.Kind;
import dev.drover.executor.container.PolicyRemoval;
import dev.drover.model.status.OcfExitCode;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Starts a project after disabling the restart policies of its containers.
 *
 * <p>With a restart policy, the engine would start the containers after this machine was fenced,
 * although the project may then run on another node. So this class creates the containers, disables
 * their restart policies, and then starts them. The start fails if one keeps a policy.
 */
final class ProjectStart {
  private static final Executor AFTER_POLL_INTERVAL =
      CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS, Runnable::run);

  private final ComposeProject project;
  private final ComposeProgram compose;
  private final ComposeOperation operation;

  ProjectStart(ComposeProject project, ComposeProgram compose, ComposeOperation operation) {
    this.project = project;
    this.compose = compose;
    this.operation = operation;
  }

  void run() {
    operation.run(
        upCommand("up", "--no-start"),
        output -> ComposeContainer.list(operation, this::disableRestartPolicies, operation::fail),
        operation::fail);
  }

  private List<String> upCommand(String... arguments) {
    return concat(compose.command(project, arguments), project.services());
  }

  private void disableRestartPolicies(List<ComposeContainer> containers) {
    if (ProjectHealth.containersOf(project.services(), containers).isEmpty()) {
      operation.fail(
          "`%s` created no container".formatted(String.join(" ", upCommand("up", "--no-start"))));
      return;
    }
    removePolicies(containers, this::startContainers);
  }

  private void removePolicies(List<ComposeContainer> containers, Runnable next) {
    PolicyRemoval removal =
        new PolicyRemoval(
            (command, timeout) -> operation.run(command),
            operation.engineCommand(),
            operation.remaining());
    var unused =
        removal
            .remove(namesWithPolicy(containers))
            .whenComplete((done, failure) -> {
              if (failure == null) {
                next.run();
              } else {
                failForPolicy(Objects.requireNonNullElse(failure.getCause(), failure).getMessage());
              }
            });
  }

  private static List<String> namesWithPolicy(List<ComposeContainer> containers) {
    return ComposeContainer.namesOf(
        containers.stream().filter(ComposeContainer::hasRestartPolicy).toList());
  }

  private void failForPolicy(@Nullable String reason) {
    operation.fail(
        reason
            + ": the engine would restart the containers even after this machine was fenced; set `restart: \"no\"` for the services");
  }

  /** Compose would replace a container whose image it builds or pulls at each call. */
  private void startContainers() {
    if (compose.kind() == Kind.VERSION_2) {
      operation.run(
          upCommand("up", "--detach", "--no-recreate", "--wait"),
          output -> confirmNoPolicy(() -> operation.finish(OcfExitCode.OK)),
          operation::fail);
    } else {
      operation.run(
          upCommand("up", "--detach", "--no-recreate"),
          output -> confirmNoPolicy(() -> ProjectHealth.findServices(operation, this::awaitHealth)),
          operation::fail);
    }
  }

  /** Another resource of the project may just have created its containers. */
  private void confirmNoPolicy(Runnable next) {
    ComposeContainer.list(
        operation,
        containers -> {
          List<String> names = namesWithPolicy(containers);
          if (names.isEmpty()) {
            next.run();
          } else {
            removePolicies(containers, () -> confirmRemoval(names, next));
          }
        },
        operation::fail);
  }

  private void confirmRemoval(List<String> names, Runnable next) {
    ComposeContainer.list(
        operation,
        containers ->
            namesWithPolicy(containers).stream()
                .filter(names::contains)
                .findFirst()
                .ifPresentOrElse(
                    name ->
                        failForPolicy("container `%s` keeps its restart policy".formatted(name)),
                    next),
        operation::fail);
  }

  /**
   * Does what {@code --wait} does. Health checks of podman are not awaited, because only timers of
   * systemd run them.
   */
  private void awaitHealth(List<String> services) {
    ComposeContainer.list(
        operation,
        containers -> {
          boolean isStarting =
              ProjectHealth.containersOf(services, containers).stream()
                  .anyMatch(container -> container.health().equals("starting"));
          if (isStarting
              && compose.kind() == Kind.VERSION_1
              && ProjectHealth.findUnhealthy(services, containers).isEmpty()) {
            AFTER_POLL_INTERVAL.execute(() -> awaitHealth(services));
          } else {
            ProjectHealth.report(services, containers, operation);
          }
        },
        operation::fail);
  }
}
