package dev.drover.executor.systemd;

import dev.drover.executor.container.ContainerClient;
import dev.drover.executor.container.RunningClients;
import java.util.List;
import java.util.stream.Stream;

/**
 * Remembers the container clients that were found among the processes of a {@link TimerJob}, for a
 * job whose commands show none because it runs a script. The file survives a restart of the daemon.
 */
final class ObservedClients {
  private static final String FILE_NAME = "drover-observed-clients";

  private static final int MAX_CLIENTS = 20;

  private ObservedClients() {}

  /** Returns the clients that ran when the job was last seen at work, or have run since. */
  static List<ContainerClient> update(UnitDropIns files, ServiceState job) {
    if (JobContainers.areVisibleIn(job) || !UnitContainers.clientsOf(job).isEmpty()) {
      return List.of();
    }
    String name = job.status().name;
    List<String> known = files.readNote(name, FILE_NAME).orElse("").lines().toList();
    List<String> running =
        RunningClients.summarize(job.processes().stream().map(each -> each.commandLine).toList());
    // A client that has ended while its script goes on has seen the end of its container.
    boolean goesOn =
        job.status().activeState.matches("activ.*")
            && !job.processes().isEmpty()
            && !JobContainers.hasSurvivor(files, name);
    List<String> all =
        Stream.concat(running.stream(), goesOn ? Stream.empty() : known.stream())
            .distinct()
            .limit(MAX_CLIENTS)
            .toList();
    if (!all.equals(known)) {
      files.writeNote(name, FILE_NAME, String.join("\n", all));
    }
    return all.stream().flatMap(summary -> RunningClients.read(summary).stream()).toList();
  }

  /** Forgets the clients, because their containers are gone. */
  static void forget(UnitDropIns files, String job) {
    files.removeNote(job, FILE_NAME);
  }
}
