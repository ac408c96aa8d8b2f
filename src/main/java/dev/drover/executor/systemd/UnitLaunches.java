package dev.drover.executor.systemd;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.drover.executor.container.ClientFinder;
import dev.drover.executor.container.Container;
import dev.drover.executor.container.ContainerLaunch;
import dev.drover.executor.container.ContainerLaunch.Policy;
import dev.drover.executor.container.ContainerSearch;
import dev.drover.executor.container.RestartPolicies;
import dev.drover.format.ComposeFile;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The containers that a guarded service starts. With a restart policy, their engine would start
 * them at boot, which systemd's guard cannot refuse.
 *
 * <p>Only the agent's thread uses this class.
 */
final class UnitLaunches {
  /**
   * The containers that exist for one launch.
   *
   * @param file null without Compose, or if its output cannot be read
   */
  record Launched(ContainerLaunch launch, @Nullable ComposeFile file, List<Container> containers) {
    Launched with(List<Container> others) {
      return new Launched(launch, file, others);
    }

    boolean mayHavePolicyInFile() {
      return file == null
          || file.startedWith(launch.services()).stream().anyMatch(file::mayHaveRestartPolicy);
    }

    private Stream<String> policiesInFile() {
      return file == null
          ? Stream.empty()
          : file.describeRestartPolicies(launch.services()).stream();
    }

    boolean usesPodman() {
      return launch.client().engine().stream().anyMatch(word -> word.matches("(.*/)?podman"));
    }

    /** Checks whether the launch may replace a container that was prepared without its policy. */
    boolean isRecreatedByFile() {
      return file != null
          && file.startedWith(launch.services()).stream()
              .anyMatch(each -> file.mayRecreate(each) && file.mayHaveRestartPolicy(each));
    }

    /** Returns the running containers that the launch starts, except for one-off ones. */
    Stream<Container> running() {
      return containers.stream()
          .filter(each -> each.isActive() && !each.isOneOff() && starts(each));
    }

    /** Checks whether the launch starts a container of its project. */
    boolean starts(Container container) {
      return file == null || file.startedWith(launch.services()).contains(container.service());
    }

    /** A service that is no longer in the file may be the launch's own under a former name. */
    boolean mayOwn(Container container) {
      return file == null || starts(container) || !file.has(container.service());
    }
  }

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

  /** Checks whether the main commands themselves do so. */
  static boolean existInMainCommands(ServiceState service) {
    List<List<String>> main =
        service
            .commands("ExecStart")
            .map(command -> command.expand(service.variables(), false))
            .toList();
    return !ClientFinder.findLaunches(main, service.variables()).isEmpty();
  }

  /** Creates the containers, and removes their policies, so that the service can start them. */
  CompletableFuture<?> prepare() {
    return commands.startDependencies().thenCompose(done -> forEachLaunch(this::prepare));
  }

  private CompletableFuture<Launched> prepare(ContainerLaunch launch) {
    // Any other launch has no policy, or a gap that `findGaps` reports.
    if (launch.policy() != Policy.KEPT) {
      return completedFuture(new Launched(launch, null, List.of()));
    }
    return readFile(launch)
        .thenCompose(this::create)
        .thenCompose(this::list)
        .thenCompose(this::removePolicies);
  }

  private CompletableFuture<Launched> readFile(ContainerLaunch launch) {
    if (launch.compose().isEmpty() || !launch.canBeListed()) {
      return completedFuture(new Launched(launch, null, List.of()));
    }
    return commands
        .run(Stream.concat(launch.compose().stream(), Stream.of("config")).toList(), timeout())
        .thenApply(text -> new Launched(launch, ComposeFile.parse(text).orElse(null), List.of()));
  }

  private CompletableFuture<Launched> create(Launched planned) {
    List<String> command = planned.launch.createCommand();
    return command.isEmpty() || !planned.mayHavePolicyInFile()
        ? completedFuture(planned)
        : commands.run(command, operation.remainingTime()).thenApply(output -> planned);
  }

  /** Describes the restart policies in the Compose files, which needs no engine. */
  CompletableFuture<List<String>> describePoliciesInFiles() {
    return forEachLaunch(this::readFile)
        .thenApply(all -> all.stream().flatMap(Launched::policiesInFile).distinct().toList());
  }

  /** Lists the containers that exist. */
  CompletableFuture<List<Launched>> list() {
    return forEachLaunch(launch -> readFile(launch).thenCompose(this::list));
  }

  /**
   * Selects the launches of the command that runs the service itself. An earlier command may start
   * a dependency that should outlast the unit.
   */
  CompletableFuture<List<Launched>> selectOfLastCommand(List<Launched> all) {
    return resolve(this::findInLastCommand)
        .thenApply(last -> last.stream().map(ContainerLaunch::client).toList())
        .thenApply(clients ->
            all.stream().filter(each -> clients.contains(each.launch.client())).toList());
  }

  private List<ContainerLaunch> findInLastCommand(
      Map<String, String> variables, boolean areVariablesComplete) {
    return service
        .commands("ExecStartPre", "ExecStartPost", "ExecStart")
        .map(command -> List.of(command.expand(variables, areVariablesComplete)))
        .map(command -> ClientFinder.findLaunches(command, variables))
        .reduce(List.of(), (earlier, later) -> later.isEmpty() ? earlier : later);
  }

  /** Stops some containers. Only the next query shows whether that has worked. */
  CompletableFuture<?> stop(List<Launched> all) {
    return CompletableFuture.allOf(
        all.stream()
            .flatMap(launched ->
                launched.containers.stream()
                    .map(each ->
                        search.stop(launched.launch.client(), each, operation.remainingTime())))
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Removes the policies of all containers, and returns those that still have one. */
  CompletableFuture<List<Launched>> findRemainingPolicies() {
    return list()
        .thenApply(UnitLaunches::selectWithPolicy)
        .thenCompose(all -> removePolicies(all).exceptionally(shownByRefresh -> all))
        .thenCompose(this::refresh)
        .thenApply(UnitLaunches::selectWithPolicy);
  }

  private static List<Launched> selectWithPolicy(List<Launched> all) {
    return select(all, (launched, container) -> container.hasRestartPolicy());
  }

  /** Keeps some containers, and the launches that have one of them. */
  static List<Launched> select(List<Launched> all, BiPredicate<Launched, Container> isWanted) {
    return all.stream()
        .map(launched ->
            launched.with(
                launched.containers.stream()
                    .filter(each -> isWanted.test(launched, each))
                    .toList()))
        .filter(launched -> !launched.containers.isEmpty())
        .toList();
  }

  private CompletableFuture<Launched> list(Launched planned) {
    return search
        .list(planned.launch, timeout())
        .thenApply(all -> planned.with(all.stream().filter(planned::mayOwn).toList()));
  }

  /** Checks whether a container may have a policy, without reading any file of the service. */
  CompletableFuture<Boolean> mayPolicyRemain() {
    return inTurn(
            find(service, service.variables(), false),
            launch -> policies.mayRemain(launch, service.workingDirectory(), timeout()))
        .thenApply(answers -> answers.contains(true));
  }

  /** Asks for the present state of some containers, and leaves out those that are gone. */
  CompletableFuture<List<Launched>> refresh(List<Launched> known) {
    return inTurn(
        known,
        each ->
            search.refresh(each.launch.client(), each.containers, timeout()).thenApply(each::with));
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
  static List<String> findGaps(List<Launched> all) {
    return all.stream()
        .flatMap(each ->
            RestartPolicies.findGap(
                each.launch, each.mayHavePolicyInFile(), each.isRecreatedByFile())
                .stream())
        .toList();
  }

  /** Leaves time to act on a missing answer. */
  private Duration timeout() {
    return operation.remainingTime().dividedBy(2);
  }

  private <T> CompletableFuture<List<T>> forEachLaunch(
      Function<ContainerLaunch, CompletableFuture<T>> step) {
    return resolve((variables, areComplete) -> find(service, variables, areComplete))
        .thenCompose(launches -> inTurn(launches, step));
  }

  /**
   * Lets systemd print the environment if the commands contain variables.
   *
   * @param finder receives the variables, and whether they are complete
   */
  private CompletableFuture<List<ContainerLaunch>> resolve(
      BiFunction<Map<String, String>, Boolean, List<ContainerLaunch>> finder) {
    if (service.startCommands().stream().noneMatch(line -> line.contains("$"))) {
      return completedFuture(finder.apply(service.variables(), false));
    }
    return commands.readVariables(timeout()).thenApply(all -> finder.apply(all, true));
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
