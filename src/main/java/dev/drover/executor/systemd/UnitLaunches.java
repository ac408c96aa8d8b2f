package dev.drover.executor.systemd;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.drover.executor.container.ClientFinder;
import dev.drover.executor.container.Container;
import dev.drover.executor.container.ContainerLaunch;
import dev.drover.executor.container.ContainerLaunch.Policy;
import dev.drover.executor.container.ContainerSearch;
import dev.drover.executor.container.RestartPolicies;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The containers that a guarded service starts. With a restart policy, their engine would start
 * them at boot, which systemd's guard cannot refuse.
 *
 * <p>Only the agent's thread uses this class.
 */
final class UnitLaunches {
  /** The containers that exist for one launch. */
  record Launched(ContainerLaunch launch, List<Container> containers) {}

  private final UnitOperation operation;
  private final ServiceState service;
  private final TransientCommands commands;
  private final ContainerSearch search;
  private final RestartPolicies policies;

  UnitLaunches(UnitOperation operation, SystemdConnection connection, ServiceState service) {
    this.operation = operation;
    this.service = service;
    commands = new TransientCommands(operation, connection, service);
    search = new ContainerSearch(commands, Instant.EPOCH);
    policies = new RestartPolicies(commands);
  }

  /** Checks whether the commands of a service visibly start containers. */
  static boolean existIn(ServiceState service) {
    return !find(service, service.variables(), false).isEmpty();
  }

  /** Creates the containers, and removes their policies, so that the service can start them. */
  CompletableFuture<?> prepare() {
    return commands.startDependencies().thenCompose(done -> forEachLaunch(this::prepare));
  }

  private CompletableFuture<Launched> prepare(ContainerLaunch launch) {
    // Any other launch has no policy, or a gap that `findGaps` reports.
    if (launch.policy() != Policy.KEPT) {
      return completedFuture(new Launched(launch, List.of()));
    }
    CompletableFuture<String> created =
        launch.createCommand().isEmpty()
            ? completedFuture("")
            : commands.run(launch.createCommand(), operation.remainingTime());
    return created.thenCompose(output -> list(launch)).thenCompose(this::removePolicies);
  }

  /** Lists the containers that exist. */
  CompletableFuture<List<Launched>> list() {
    return forEachLaunch(this::list);
  }

  private CompletableFuture<Launched> list(ContainerLaunch launch) {
    return search.list(launch, timeout()).thenApply(found -> new Launched(launch, found));
  }

  /** Asks for the present state of some containers, and leaves out those that are gone. */
  CompletableFuture<List<Launched>> refresh(List<Launched> known) {
    return inTurn(
        known,
        each ->
            search
                .refresh(each.launch.client(), each.containers, timeout())
                .thenApply(found -> new Launched(each.launch, found)));
  }

  /** Removes the policies of some containers, and returns them. */
  CompletableFuture<List<Launched>> removePolicies(List<Launched> all) {
    return inTurn(all, this::removePolicies);
  }

  private CompletableFuture<Launched> removePolicies(Launched launched) {
    return policies
        .remove(launched.launch, launched.containers, timeout())
        .thenApply(done -> launched);
  }

  /** Says why the next start may give a container a policy. */
  CompletableFuture<List<String>> findGaps(List<Launched> all) {
    return inTurn(all, each -> policies.findGap(each.launch, timeout()))
        .thenApply(gaps -> gaps.stream().flatMap(Optional::stream).toList());
  }

  /** Leaves time to act on a missing answer. */
  private Duration timeout() {
    return operation.remainingTime().dividedBy(2);
  }

  private <T> CompletableFuture<List<T>> forEachLaunch(
      Function<ContainerLaunch, CompletableFuture<T>> step) {
    return resolve().thenCompose(launches -> inTurn(launches, step));
  }

  /** Lets systemd print the environment if the commands contain variables. */
  private CompletableFuture<List<ContainerLaunch>> resolve() {
    List<ContainerLaunch> visible = find(service, service.variables(), false);
    if (service.startCommands().stream().noneMatch(line -> line.contains("$"))) {
      return completedFuture(visible);
    }
    return commands.readVariables(timeout()).thenApply(all -> find(service, all, true));
  }

  private static List<ContainerLaunch> find(
      ServiceState service, Map<String, String> variables, boolean areVariablesComplete) {
    return ClientFinder.findLaunches(
        service
            .commands("ExecStartPre", "ExecStart", "ExecStartPost")
            .map(command -> command.expand(variables, areVariablesComplete))
            .toList(),
        variables);
  }

  private static <A, B> CompletableFuture<List<B>> inTurn(
      List<A> items, Function<A, CompletableFuture<B>> step) {
    List<B> results = new ArrayList<>();
    CompletableFuture<Void> previous = completedFuture(null);
    for (A item : items) {
      previous = previous.thenCompose(done -> step.apply(item)).thenAccept(results::add);
    }
    return previous.thenApply(done -> results);
  }
}
