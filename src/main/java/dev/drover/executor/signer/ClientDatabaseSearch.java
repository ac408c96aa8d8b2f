package dev.drover.executor.signer;

import dev.drover.executor.AgentCall;
import dev.drover.executor.ProcFsProcessTable;
import dev.drover.executor.ProcessWatch.ProcessId;
import dev.drover.executor.ResourceProcessTag;
import dev.drover.executor.container.ServiceQueries;
import dev.drover.executor.signer.OpenDatabases.Found;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.status.DatabaseUse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the processes of one signer or follower, and their database. Its methods block, and run on
 * one thread at a time.
 */
final class ClientDatabaseSearch {
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(15);

  /** An engine that has named no container is asked again in each such search. */
  private static final int SEARCHES_PER_QUERY = 20;

  private static final DatabaseUse UNREADABLE =
      DatabaseUse.unknown("the daemon may not read the open files of its processes");

  private final Path procFolder;
  private final ProcFsProcessTable table;
  private final ServiceQueries services;
  private final AgentCall call;
  private final DataDirectory directory;

  /** The client's processes that had a database open, so that most searches read no others. */
  private List<ProcessId> holders = List.of();

  private Set<String> containersOfMachine = Set.of();
  private List<String> ownContainers = List.of();
  private int searchesSinceQuery;

  ClientDatabaseSearch(
      Path procFolder, ServiceQueries services, AgentCall monitor, DataDirectory directory) {
    this.procFolder = procFolder;
    this.table = new ProcFsProcessTable(procFolder, ProcessHandle.current().pid());
    this.services = services;
    this.call = monitor.withoutChecks().withTimeout(QUERY_TIMEOUT);
    this.directory = directory;
  }

  DatabaseUse run() {
    OpenDatabases databases = new OpenDatabases(procFolder, directory);
    DatabaseUse use = findOfKnownHolders(databases).orElseGet(() -> search(databases));
    return use.kind() == DatabaseUse.Kind.UNKNOWN && Files.notExists(Path.of(directory.path()))
        ? DatabaseUse.unknown("the daemon finds no such directory")
        : use;
  }

  private Optional<DatabaseUse> findOfKnownHolders(OpenDatabases databases) {
    return holders.stream().allMatch(table::isRunning)
        ? databases.of(holders.stream().map(ProcessId::pid).toList()).toUse()
        : Optional.empty();
  }

  private DatabaseUse search(OpenDatabases databases) {
    List<Long> own = new ArrayList<>(findTaggedProcesses());
    Optional<DatabaseUse> outsideContainers = remember(databases.of(own));
    if (outsideContainers.isPresent()) {
      return outsideContainers.get();
    }
    MachineProcesses machine = new MachineProcesses(procFolder);
    List<Long> contained = machine.inContainers(findOwnContainers(machine.containerIds()));
    own.addAll(contained);
    Found found = databases.of(own);
    Optional<DatabaseUse> use = remember(found);
    if (use.isPresent() || !found.isComplete()) {
      return use.orElse(UNREADABLE);
    }
    if (!contained.isEmpty()) {
      return DatabaseUse.CLOSED;
    }
    // A script may have started a container, and a program may have cleared its environment.
    return infer(
        databases.of(own.isEmpty() ? machine.all() : machine.inAnyContainer()), !own.isEmpty());
  }

  /** Judges all processes that may be the client. One that reports blocks has a database open. */
  private static DatabaseUse infer(Found candidates, boolean hasOwnProcess) {
    if (candidates.hasExpected()) {
      return candidates.others().isEmpty()
          ? DatabaseUse.CONFIRMED
          : DatabaseUse.unknown("several clients run, and it is unknown which is this one");
    }
    if (!candidates.others().isEmpty() || hasOwnProcess) {
      return candidates.isComplete() ? DatabaseUse.CLOSED : UNREADABLE;
    }
    return DatabaseUse.unknown("the daemon finds none of its processes");
  }

  private Optional<DatabaseUse> remember(Found found) {
    holders =
        found.holders().stream().flatMap(pid -> Stream.ofNullable(table.identify(pid))).toList();
    return found.toUse();
  }

  private List<Long> findTaggedProcesses() {
    ResourceProcessTag tag = ResourceProcessTag.of(call);
    if (tag == null) {
      return List.of();
    }
    return table.find(Set.of(tag)).getOrDefault(tag, List.of()).stream()
        .map(ProcessId::pid)
        .toList();
  }

  /** Asking an engine is slow, so its answer holds until a container starts or stops. */
  private List<String> findOwnContainers(Set<String> running) {
    boolean isRetryDue = ownContainers.isEmpty() && ++searchesSinceQuery >= SEARCHES_PER_QUERY;
    if (!running.isEmpty() && (isRetryDue || !running.equals(containersOfMachine))) {
      ownContainers = services.findContainers(call).join();
      searchesSinceQuery = 0;
    }
    containersOfMachine = running;
    return ownContainers;
  }
}
