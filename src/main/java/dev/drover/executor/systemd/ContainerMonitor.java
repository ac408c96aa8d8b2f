package dev.drover.executor.systemd;

import dev.drover.executor.container.Container;
import dev.drover.executor.container.ContainerClient;
import dev.drover.executor.container.ContainerLaunch;
import dev.drover.executor.container.ContainerProcesses;
import dev.drover.executor.systemd.UnitLaunches.Launched;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Notices the dead containers of guarded services, which systemd still reports as active.
 *
 * <p>Compose is asked only once after each start or reload. It is slow, and an edit of its file
 * must not fail a healthy service. Only the agent's thread uses this class.
 */
final class ContainerMonitor {
  /** The containers that a service has had since a change of its state. */
  private record Known(long stateChange, List<Launched> launched) {}

  private final Map<String, Known> knownByUnit = new HashMap<>();

  /**
   * Describes a dead container. Fails if the engine gives no answer.
   *
   * @param countsUnseen whether a container counts that was never seen running. Under an implied
   *     guard it does not, because the service may have been accepted without it for long
   */
  CompletableFuture<Optional<String>> findDead(
      UnitLaunches launches, ServiceState service, boolean countsUnseen) {
    String unit = service.status().name;
    Known known = knownByUnit.get(unit);
    if (known != null && known.stateChange == service.lastStateChange()) {
      return launches
          .refresh(known.launched)
          .thenApply(now -> {
            Optional<String> dead = judge(service, known.launched, now);
            if (dead.isEmpty()) {
              // A container that has completed its work may be pruned later.
              knownByUnit.put(unit, new Known(known.stateChange, now));
            }
            return dead;
          });
    }
    return launches
        .list()
        .thenApply(all -> {
          List<Launched> started =
              all.stream()
                  .filter(each -> keepsRunning(each.launch(), service))
                  .map(each -> selectOwn(each, service.startTime()))
                  .toList();
          List<Launched> own =
              countsUnseen
                  ? started
                  : UnitLaunches.select(started, (launched, each) -> each.isActive());
          // An attached client may still be creating or starting its containers.
          if (started.isEmpty()
              || !service.hasMainProcess()
              || hasStartedAll(all, service.startTime())) {
            knownByUnit.put(unit, new Known(service.lastStateChange(), own));
          }
          return judge(service, own, own);
        });
  }

  /** Checks without the engine whether the containers of a service have ended together with it. */
  boolean haveAllEnded(ServiceState service) {
    Known known = knownByUnit.get(service.status().name);
    return known != null
        && containersOf(known.launched).stream().anyMatch(Container::isActive)
        && !ContainerProcesses.exist("docker");
  }

  private static boolean hasStartedAll(List<Launched> all, Instant start) {
    List<Container> containers = containersOf(all);
    return !containers.isEmpty() && containers.stream().allMatch(each -> hasRunSince(each, start));
  }

  private static boolean hasRunSince(Container container, Instant start) {
    return container.isActive() || container.finished().isAfter(start);
  }

  /** An attached client ends with its only container, and a oneshot unit has waited for that. */
  private static boolean keepsRunning(ContainerLaunch launch, ServiceState service) {
    boolean isProject = launch.client().selector() instanceof ContainerClient.Project;
    return launch.canBeListed()
        && launch.client().isIdentified()
        && (launch.client().isDetached() || (isProject && service.hasMainProcess()));
  }

  /** Leaves out other services of a project, and the containers that earlier starts have left. */
  private static Launched selectOwn(Launched all, Instant start) {
    ContainerClient.Selector selector = all.launch().client().selector();
    return all.with(
        all.containers().stream()
            .filter(each -> selector.matches(each, start) && all.starts(each))
            .filter(each -> !each.isOneOff() || selector instanceof ContainerClient.Named)
            .filter(each -> hasRunSince(each, start))
            .toList());
  }

  private static Optional<String> judge(
      ServiceState service, List<Launched> known, List<Launched> now) {
    List<Container> present = containersOf(now);
    for (Container container : present) {
      if (container.hasFailed()) {
        return Optional.of(
            "its container `%s` is `%s` (exit code %d)"
                .formatted(container.name(), container.state(), container.exitCode()));
      }
    }
    for (Container former : containersOf(known)) {
      if (former.isActive() && present.stream().noneMatch(former::hasSameName)) {
        return Optional.of("its container `%s` is gone".formatted(former.name()));
      }
    }
    boolean doesAnyRun = service.hasMainProcess() || present.stream().anyMatch(Container::isActive);
    return doesAnyRun || known.isEmpty()
        ? Optional.empty()
        : Optional.of("none of its containers runs");
  }

  private static List<Container> containersOf(List<Launched> all) {
    return all.stream().flatMap(each -> each.containers().stream()).toList();
  }
}
