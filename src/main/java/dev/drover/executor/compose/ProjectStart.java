package dev.drover.executor.compose;

import static dev.drover.executor.compose.ComposeOperation.concat;

import dev.drover.executor.compose.ComposeProgram.Kind;
import dev.drover.model.status.OcfExitCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Starts a project after disabling the restart policies of its containers.
 *
 * <p>With a restart policy, the engine would start the containers after this machine was fenced,
 * although the project may then run on another node. So this class creates the containers, disables
 * their restart policies, and then starts them. If a step fails, no container is started.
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
    List<ComposeContainer> restarted =
        containers.stream().filter(ComposeContainer::hasRestartPolicy).toList();
    if (restarted.isEmpty()) {
      startContainers();
      return;
    }
    operation.run(
        concat(
            operation.engineCommand("update", "--restart=no"), ComposeContainer.namesOf(restarted)),
        output -> startContainers(),
        reason ->
            operation.fail(
                reason
                    + ": the engine would restart the containers even after this machine was fenced; set `restart: \"no\"` for the services"));
  }

  private void startContainers() {
    if (compose.kind() == Kind.VERSION_2) {
      operation.run(
          upCommand("up", "--detach", "--wait"),
          output -> operation.finish(OcfExitCode.OK),
          operation::fail);
    } else {
      operation.run(
          upCommand("up", "--detach"),
          output -> ProjectHealth.findServices(operation, this::awaitHealth),
          operation::fail);
    }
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
              && ProjectHealth.findProblems(services, containers).isEmpty()) {
            AFTER_POLL_INTERVAL.execute(() -> awaitHealth(services));
          } else {
            ProjectHealth.report(services, containers, operation);
          }
        },
        operation::fail);
  }
}
