package dev.drover.executor.systemd;

import dev.drover.executor.container.ClientFinder;
import dev.drover.executor.container.ContainerClient;
import dev.drover.executor.container.ContainerSearch;
import dev.drover.executor.container.ContainerSearch.Leftover;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The containers of a service whose main process is the client of an engine. */
final class UnitContainers {
  private final UnitOperation operation;
  private final ServiceState service;
  private final TransientCommands commands;
  private final ContainerSearch search;
  private final ClientReader reader;

  /** The clients, with the variables from files once {@link #find} has read them. */
  private volatile List<ContainerClient> knownClients;

  /** Whether a variable that {@link #find} has not read may have options for the clients. */
  private volatile boolean areVariablesUnread;

  /** Finds the clients among the commands of a service. */
  @FunctionalInterface
  interface ClientReader {
    List<ContainerClient> read(
        ServiceState service, Map<String, String> variables, boolean areVariablesComplete);
  }

  UnitContainers(
      UnitOperation operation, SystemdConnection connection, ServiceState service, UnitRun run) {
    this(operation, connection, service, run, UnitContainers::findClients);
  }

  UnitContainers(
      UnitOperation operation,
      SystemdConnection connection,
      ServiceState service,
      UnitRun run,
      ClientReader reader) {
    this.reader = reader;
    this.operation = operation;
    this.service = service;
    commands = new TransientCommands(operation, connection, service);
    search = new ContainerSearch(commands, run.since());
    knownClients = reader.read(service, service.variables(), false);
    areVariablesUnread = usesVariables();
  }

  /** Returns the clients of a service, as far as its files of variables need not be read. */
  static List<ContainerClient> clientsOf(ServiceState service) {
    return findClients(service, service.variables(), false);
  }

  /** Checks whether {@code ExecStartPre} starts a container that the main command only follows. */
  static boolean startsBeforeMainCommand(ServiceState service) {
    Map<String, String> variables = service.variables();
    long clientsOfMain =
        service
            .commands("ExecStart")
            .map(main -> ClientFinder.find(List.of(), main.expand(variables, false), variables))
            .mapToLong(List::size)
            .sum();
    return clientsOf(service).size() > clientsOfMain;
  }

  /** Checks whether a container may still run after {@link #find} has failed. */
  boolean needsAnswer(ClientEnd end) {
    return end == ClientEnd.UNEXPLAINED
        || (end == ClientEnd.ASKED && areVariablesUnread)
        || knownClients.stream().anyMatch(end::needsAnswerAbout);
  }

  /**
   * What the engines have answered.
   *
   * @param isComplete whether they were asked about all clients
   */
  record Answer(List<Leftover> leftovers, boolean isComplete) {}

  /** Asks for what some of the clients have left. */
  CompletableFuture<Answer> find(Predicate<ContainerClient> isWanted) {
    return resolveClients()
        .thenCompose(clients -> {
          knownClients = clients;
          areVariablesUnread = false;
          List<ContainerClient> wanted = clients.stream().filter(isWanted).toList();
          boolean isComplete = !wanted.isEmpty() && wanted.equals(clients);
          return search.find(wanted, queryTimeout()).thenApply(l -> new Answer(l, isComplete));
        });
  }

  CompletableFuture<Void> end(List<Leftover> leftovers) {
    return end(leftovers, operation.remainingTime());
  }

  /** Gives each container half of the timeout to end by itself. */
  CompletableFuture<Void> end(List<Leftover> leftovers, Duration timeout) {
    return search.end(leftovers, timeout);
  }

  String describeSilence(Throwable cause) {
    return "%s, and its container engine has not confirmed that the container is gone: %s"
        .formatted(service.status().describe(), SystemdConnection.errorMessage(cause));
  }

  /** Lets systemd print the environment if the commands contain variables. */
  private CompletableFuture<List<ContainerClient>> resolveClients() {
    if (!usesVariables()) {
      return CompletableFuture.completedFuture(reader.read(service, service.variables(), false));
    }
    return commands.readVariables(queryTimeout()).thenApply(all -> reader.read(service, all, true));
  }

  private boolean usesVariables() {
    // Only a job has clients among the commands that follow the main one.
    Stream<UnitCommand> withClients =
        service.text("Type").equals("oneshot")
            ? service.commands("ExecStartPre", "ExecStart", "ExecStartPost")
            : service.commands("ExecStartPre", "ExecStart");
    return withClients.anyMatch(command -> command.line().contains("$"));
  }

  /** Leaves time to act on a missing answer. */
  private Duration queryTimeout() {
    return operation.remainingTime().dividedBy(2);
  }

  /** A unit that only launches its container depends on its stop commands instead. */
  private static List<ContainerClient> findClients(
      ServiceState service, Map<String, String> variables, boolean areVariablesComplete) {
    List<UnitCommand> main = service.commands("ExecStart").toList();
    if (main.size() != 1 || service.text("Type").equals("oneshot")) {
      return List.of();
    }
    List<List<String>> preparations =
        service
            .commands("ExecStartPre")
            .map(command -> command.expand(variables, areVariablesComplete))
            .toList();
    return ClientFinder.find(
            preparations, main.get(0).expand(variables, areVariablesComplete), variables)
        .stream()
        .filter(client -> !(client.isDetached() && service.remainsAfterExit()))
        .toList();
  }
}
