package dev.drover.executor.systemd;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.drover.executor.compose.ServiceClaim;
import dev.drover.executor.container.Container;
import dev.drover.executor.container.ContainerClient;
import dev.drover.executor.container.ContainerProcesses;
import dev.drover.executor.systemd.UnitLaunches.Launched;
import dev.drover.executor.tools.AgentTools;
import dev.drover.model.guard.StrayContainer;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The containers that run although their guarded unit is stopped, and that belong to no other
 * resource on this machine. They are a copy of the unit's service.
 *
 * <p>Only the agent's thread uses this class.
 */
final class StrayContainers {
  /** An engine that hangs must not hold up a probe or a stop for all of its timeout. */
  private static final long MAX_LISTING_MILLIS = 15_000;

  private final UnitOperation operation;
  private final SystemdConnection connection;
  private final ServiceState service;
  private final UnitLaunches launches;

  StrayContainers(UnitOperation operation, SystemdConnection connection, ServiceState service) {
    this.operation = operation;
    this.connection = connection;
    this.service = service;
    launches = new UnitLaunches(operation, connection, service);
  }

  /**
   * Finds them. The files of a stopped unit may be missing, so a listing that fails finds none but
   * those of the previous search.
   *
   * @return fails if a container was seen running, and it is unknown whether it is one of them
   */
  CompletableFuture<List<Launched>> find() {
    if (!operation.mayBeGuarded()
        || !UnitLaunches.existIn(service)
        || !ContainerProcesses.exist("docker")) {
      return findAmong(List.of());
    }
    long limit = Math.min(MAX_LISTING_MILLIS, operation.remainingTime().toMillis() / 2);
    return launches
        .list()
        .orTimeout(limit, TimeUnit.MILLISECONDS)
        .exceptionallyComposeAsync(failure -> listKnown(), operation.shared.agentThread())
        .thenCompose(this::findAmong);
  }

  private CompletableFuture<List<Launched>> listKnown() {
    return launches.refresh(operation.shared.strays().getOrDefault(operation.unit, List.of()));
  }

  /** Finds them in a list of the unit's containers. */
  CompletableFuture<List<Launched>> findAmong(List<Launched> listed) {
    boolean isAnyRunning = listed.stream().flatMap(Launched::running).findAny().isPresent();
    CompletableFuture<List<Launched>> found =
        isAnyRunning ? selectStrays(listed) : completedFuture(List.of());
    return found.thenApply(strays -> {
      operation
          .shared
          .strays()
          .compute(operation.unit, (unit, old) -> strays.isEmpty() ? null : strays);
      return strays;
    });
  }

  /** Removes their restart policies, and stops them. Only the next search shows the result. */
  CompletableFuture<?> stop(List<Launched> strays) {
    return launches
        .removePolicies(strays)
        .exceptionally(reportedByGuard -> strays)
        .thenCompose(launches::stop);
  }

  /** Describes the result of {@link #find}, which is not empty. */
  String describe(List<Launched> strays) {
    return StrayContainer.describe(operation.unit, strays.get(0).containers().get(0).name());
  }

  /** Describes a failure of {@link #find}. */
  String describeSilence() {
    return "`%s` is stopped, but its engine has not confirmed that its container has ended"
        .formatted(operation.unit);
  }

  private CompletableFuture<List<Launched>> selectStrays(List<Launched> listed) {
    return launches
        .selectOfLastCommand(listed)
        .thenApply(all -> UnitLaunches.select(all, StrayContainers::isUnclaimedPartOfService))
        .thenCompose(
            running -> running.isEmpty() ? completedFuture(running) : withoutOwned(running));
  }

  /** A service that only starts as a dependency may outlast the unit. */
  private static boolean isUnclaimedPartOfService(Launched launched, Container container) {
    ContainerClient client = launched.launch().client();
    return launched.running().anyMatch(container::equals)
        && client.isIdentified()
        && client.selector().matches(container, Instant.EPOCH)
        && !ServiceClaim.covers(AgentTools.STATE_FOLDER, container);
  }

  private CompletableFuture<List<Launched>> withoutOwned(List<Launched> running) {
    return connection
        .requestLiveUnits()
        .thenComposeAsync(
            units -> {
              if (units.stream().anyMatch(unit -> unit.name.equals(service.status().name))) {
                return completedFuture(List.of());
              }
              return findContainersOf(units)
                  .thenApply(owned ->
                      UnitLaunches.select(running, (launched, each) -> !owned.contains(each.id())))
                  .thenCompose(this::selectUnchanged);
            },
            operation.shared.agentThread());
  }

  /** Another resource may have stopped its container and its unit between two of the queries. */
  private CompletableFuture<List<Launched>> selectUnchanged(List<Launched> earlier) {
    List<Container> before = earlier.stream().flatMap(each -> each.containers().stream()).toList();
    return launches
        .refresh(earlier)
        .thenApply(now ->
            UnitLaunches.select(
                now, (launched, each) -> before.stream().anyMatch(each::stillRunsAs)));
  }

  private CompletableFuture<Set<String>> findContainersOf(List<UnitStatus> units) {
    Set<String> ids = new HashSet<>();
    CompletableFuture<?> previous = completedFuture(null);
    for (UnitStatus unit : units) {
      if (unit.name.endsWith(".service") && !TransientCommands.isQuery(unit.name)) {
        previous =
            previous
                .thenCompose(done -> connection.requestSettings(unit))
                .thenComposeAsync(this::findContainersOf, operation.shared.agentThread())
                .exceptionally(unknown -> List.of())
                .thenAccept(ids::addAll);
      }
    }
    return previous.thenApplyAsync(done -> ids, operation.shared.agentThread());
  }

  /**
   * A query also fails if a container is removed just then. A unit whose queries keep failing owns
   * nothing, or it could shield a second signer.
   */
  private CompletableFuture<List<String>> findContainersOf(ServiceState other) {
    if (!mayBeResource(other)) {
      return completedFuture(List.of());
    }
    UnitQueries queries = new UnitQueries(operation, connection, other);
    return queries
        .findContainers()
        .exceptionallyCompose(first -> queries.findContainers())
        .exceptionallyCompose(second -> queries.findContainers());
  }

  /** Until the guards are written, nothing shows which units are resources. */
  private boolean mayBeResource(ServiceState other) {
    return !hasGuardFile(operation.unit)
        || hasGuardFile(other.status().name)
        || other.texts("DropInPaths").anyMatch(UnitDropIns::isOfDrover);
  }

  private boolean hasGuardFile(String unit) {
    return UnitGuards.find(operation.shared.guardFolder(), unit).isPresent();
  }
}
