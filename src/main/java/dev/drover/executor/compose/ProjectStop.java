package dev.drover.executor.compose;

import static dev.drover.executor.compose.ComposeOperation.concat;

import dev.drover.executor.compose.ComposeProgram.Kind;
import dev.drover.model.status.OcfExitCode;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Stops and removes the containers of a resource.
 *
 * <p>Compose stops them in the order of their dependencies. Its exit code proves nothing: it skips
 * containers that its file does not describe, and some versions hide errors. So the engine stops
 * what is left, and the stop succeeds only if the engine then lists no active container.
 */
final class ProjectStop {

  private final ComposeProject project;
  private final ServiceClaim claim;
  private final ComposeOperation operation;

  /** Receives the reason if the engine cannot list the containers. */
  private final Consumer<String> whenEngineFails;

  /** The project's own periods; null if a timeout is stated, or if they are unknown. */
  private volatile @Nullable GracePeriods periods;

  ProjectStop(
      ComposeProject project,
      ServiceClaim claim,
      ComposeOperation operation,
      Consumer<String> whenEngineFails) {
    this.project = project;
    this.claim = claim;
    this.operation = operation;
    this.whenEngineFails = whenEngineFails;
  }

  void run() {
    ComposeContainer.list(
        operation,
        containers -> {
          List<String> services = claim.releaseForStop(containers);
          ComposeProgram.find(
              operation,
              compose -> withGracePeriods(containers, () -> stopWithCompose(compose, services)),
              reason -> withGracePeriods(containers, () -> stopWithEngine(services)));
        },
        whenEngineFails);
  }

  private void withGracePeriods(List<ComposeContainer> containers, Runnable next) {
    if (!operation.isTimeoutImplied()) {
      next.run();
      return;
    }
    GracePeriods.find(
        operation,
        containers,
        found -> {
          periods = found.orElse(null);
          next.run();
        });
  }

  /** Stops some services, or the whole project if none is given. */
  private void stopWithCompose(ComposeProgram compose, List<String> services) {
    if (!project.isInstalled() && compose.kind() != Kind.VERSION_2) {
      stopWithEngine(services);
      return;
    }
    List<String> command =
        compose.command(project, services.isEmpty() ? "down" : "stop", "--timeout", gracePeriod());
    if (services.isEmpty() && compose.kind() != Kind.PODMAN_COMPOSE) {
      command = concat(command, List.of("--remove-orphans"));
    }
    operation.attempt(concat(command, services), () -> stopWithEngine(services));
  }

  private void stopWithEngine(List<String> services) {
    list(
        services,
        containers -> {
          if (containers.isEmpty()) {
            operation.finish(OcfExitCode.OK);
            return;
          }
          operation.attempt(
              concat(
                  operation.engineCommand("stop", "-t", gracePeriod()),
                  ComposeContainer.namesOf(containers)),
              () -> remove(containers, services));
        });
  }

  /** Repeats while containers disappear, because podman keeps those on which others depend. */
  private void remove(List<ComposeContainer> containers, List<String> services) {
    operation.attempt(
        concat(operation.engineCommand("rm", "--force"), ComposeContainer.namesOf(containers)),
        () ->
            list(
                services,
                left -> {
                  if (!left.isEmpty() && left.size() < containers.size()) {
                    remove(left, services);
                  } else {
                    verify(left);
                  }
                }));
  }

  private void verify(List<ComposeContainer> containers) {
    String active =
        containers.stream()
            .filter(ComposeContainer::isActive)
            .map(ComposeContainer::describe)
            .collect(Collectors.joining(", "));
    if (active.isEmpty()) {
      operation.finish(OcfExitCode.OK);
    } else {
      operation.fail("after `%s rm --force`, %s".formatted(project.runtime(), active));
    }
  }

  /** Lists containers including one-off ones, which may use the project's volumes as well. */
  private void list(List<String> services, Consumer<List<ComposeContainer>> whenListed) {
    ComposeContainer.list(
        operation,
        containers ->
            whenListed.accept(
                containers.stream()
                    .filter(each -> services.isEmpty() || services.contains(each.service()))
                    .toList()),
        whenEngineFails);
  }

  /**
   * Returns the seconds that a container gets: the project's own if there is time for them, or else
   * half of the remaining ones, so that dependent containers can stop in turn.
   */
  private String gracePeriod() {
    GracePeriods own = periods;
    if (own != null && own.total().compareTo(operation.remaining()) < 0) {
      return Long.toString(own.longest().toSeconds());
    }
    return Long.toString(Math.max(1, Math.round(operation.remaining().toMillis() / 2000.0)));
  }
}
