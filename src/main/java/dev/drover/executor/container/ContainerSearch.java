package dev.drover.executor.container;

import static dev.drover.executor.container.EngineCommand.concat;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.drover.executor.container.ContainerClient.Named;
import dev.drover.executor.container.ContainerClient.Project;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/** Asks engines for the containers that clients have left, and ends them. */
public final class ContainerSearch {
  /** Keeps the command line of {@code inspect} and its output within their limits. */
  private static final int MAX_CONTAINERS = 2000;

  private final CommandRunner commands;

  /** A time before the clients were started. */
  private final Instant since;

  public ContainerSearch(CommandRunner commands, Instant since) {
    this.commands = commands;
    this.since = since;
  }

  /** Port: runs a command with the user and the environment of the clients. */
  @FunctionalInterface
  public interface CommandRunner {
    /** Returns the whole output; fails unless the command exits with 0 within the timeout. */
    CompletableFuture<String> run(List<String> command, Duration timeout);
  }

  /**
   * A container that is active, or that would make the next start fail.
   *
   * @param isDisposable whether the client has created it, and needs its name to create the next
   */
  public record Leftover(ContainerClient client, Container container, boolean isDisposable) {
    public boolean isActive() {
      return container.isActive();
    }

    /** Describes the container for a message. */
    public String describe() {
      String text = "the container `%s` is `%s`".formatted(container.name(), container.state());
      return client.isIdentified()
          ? text
          : text + ", and may be its own; hint: name the unit's container with `--name`";
    }
  }

  /** Lists what some clients have left. Fails if an engine gives no complete answer. */
  public CompletableFuture<List<Leftover>> find(List<ContainerClient> clients, Duration timeout) {
    CompletableFuture<Stream<Leftover>> all = completedFuture(Stream.empty());
    for (ContainerClient client : clients) {
      all = all.thenCombine(find(client, timeout), Stream::concat);
    }
    return all.thenApply(Stream::toList);
  }

  /** Lists the containers of a launch in any state. For Compose, these are the whole project. */
  public CompletableFuture<List<Container>> list(ContainerLaunch launch, Duration timeout) {
    ContainerClient client = launch.client();
    if (!launch.canBeListed()) {
      return completedFuture(List.of());
    }
    if (launch.compose().isEmpty()) {
      return describe(client, listCommand(client), timeout)
          .thenApply(
              all -> all.stream().filter(each -> client.selector().matches(each, since)).toList());
    }
    // podman-compose and early versions of Docker Compose lack `--all`, and list all without it.
    List<String> list = concat(launch.compose(), List.of("ps", "-q"));
    return commands
        .run(concat(list, List.of("--all")), timeout)
        .exceptionallyCompose(failure -> commands.run(list, timeout.dividedBy(2)))
        .thenCompose(
            ids -> inspect(client, ids.strip().lines().toList(), Container.FORMAT, timeout));
  }

  /** Lists the containers that now have the names of some earlier ones. */
  public CompletableFuture<List<Container>> refresh(
      ContainerClient client, List<Container> earlier, Duration timeout) {
    if (earlier.isEmpty()) {
      return completedFuture(List.of());
    }
    List<String> filters = earlier.stream().map(each -> "--filter=name=" + each.name()).toList();
    List<String> list = concat(client.engine(), List.of("ps", "--all", "--quiet"));
    return describe(client, concat(list, filters), timeout)
        .thenApply(all ->
            all.stream().filter(each -> earlier.stream().anyMatch(each::hasSameName)).toList());
  }

  private CompletableFuture<List<Container>> describe(
      ContainerClient client, List<String> listCommand, Duration timeout) {
    return commands
        .run(listCommand, timeout)
        .thenCompose(
            ids -> inspect(client, ids.strip().lines().toList(), Container.FORMAT, timeout));
  }

  /**
   * Stops the containers that certainly belong to their clients, and removes the disposable ones.
   * Only the next {@link #find} shows whether that has worked.
   */
  public CompletableFuture<Void> end(List<Leftover> leftovers, Duration timeout) {
    return CompletableFuture.allOf(
        leftovers.stream()
            .filter(leftover -> leftover.client.isIdentified())
            .map(leftover -> end(leftover, timeout))
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Stops a container within its own grace period. Only the next query shows the result. */
  public CompletableFuture<String> stop(
      ContainerClient client, Container container, Duration timeout) {
    return attempt(client, List.of("stop", container.id()), timeout);
  }

  private CompletableFuture<String> end(Leftover leftover, Duration timeout) {
    String id = leftover.container.id();
    String gracePeriod = Long.toString(timeout.toSeconds() / 2);
    CompletableFuture<String> stop =
        leftover.isActive()
            ? attempt(leftover.client, List.of("stop", "-t", gracePeriod, id), timeout)
            : completedFuture("");
    return leftover.isDisposable
        ? stop.thenCompose(any -> attempt(leftover.client, List.of("rm", "--force", id), timeout))
        : stop;
  }

  private CompletableFuture<String> attempt(
      ContainerClient client, List<String> arguments, Duration timeout) {
    return commands.run(concat(client.engine(), arguments), timeout).exceptionally(failure -> "");
  }

  private CompletableFuture<Stream<Leftover>> find(ContainerClient client, Duration timeout) {
    if (!client.canAskEngine()) {
      return CompletableFuture.failedFuture(
          new IOException("the unit's command does not show how to reach it"));
    }
    return commands
        .run(listCommand(client), timeout)
        .thenCompose(ids ->
            inspect(client, ids.strip().lines().toList(), Container.FORMAT_WITHOUT_POLICY, timeout))
        .thenApply(containers ->
            containers.stream()
                .filter(container -> client.selector().matches(container, since))
                .map(each -> new Leftover(client, each, isDisposable(client, each)))
                .filter(leftover -> leftover.isActive() || leftover.isDisposable));
  }

  /** An older container of that name was not created by the client, and may contain data. */
  private boolean isDisposable(ContainerClient client, Container container) {
    return client.selector() instanceof Named named
        && named.blocksNextRun()
        && !container.created().isBefore(since);
  }

  /** The filter for names also accepts longer names. */
  private static List<String> listCommand(ContainerClient client) {
    if (client.selector() instanceof Project project) {
      return project.listCommand();
    }
    List<String> all = concat(client.engine(), List.of("ps", "--all", "--quiet"));
    return client.selector() instanceof Named named && !named.isId()
        ? concat(all, List.of("--filter", "name=" + named.name()))
        : all;
  }

  private CompletableFuture<List<Container>> inspect(
      ContainerClient client, List<String> ids, String format, Duration timeout) {
    if (ids.isEmpty()) {
      return completedFuture(List.of());
    }
    if (ids.size() > MAX_CONTAINERS || !ids.stream().allMatch(id -> id.matches("[0-9a-f]+"))) {
      throw invalidAnswer(
          "`ps` did not print the ids of at most " + MAX_CONTAINERS + " containers");
    }
    List<String> arguments = concat(List.of("container", "inspect", "--format", format), ids);
    return commands
        .run(concat(client.engine(), arguments), timeout)
        .thenApply(output -> parse(output, ids.size()));
  }

  private static List<Container> parse(String output, int expected) {
    List<Container> containers =
        output.lines().map(Container::parse).flatMap(Optional::stream).toList();
    if (containers.size() != expected) {
      throw invalidAnswer(
          "`inspect` described %d containers, expected %d".formatted(containers.size(), expected));
    }
    return containers;
  }

  private static CompletionException invalidAnswer(String problem) {
    return new CompletionException(new IOException(problem));
  }
}
