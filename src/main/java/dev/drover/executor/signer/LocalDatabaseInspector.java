package dev.drover.executor.signer;

import dev.drover.executor.AgentCall;
import dev.drover.executor.container.ServiceQueries;
import dev.drover.format.DaemonThreads;
import dev.drover.format.PrintableText;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.status.DatabaseUse;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Looks at the open files of clients on threads of its own, because a file system may hang. */
public final class LocalDatabaseInspector implements DatabaseInspector {
  /** Longer than a question to a container engine may take. */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static final int MAX_DETAIL_LENGTH = 200;
  private static final DatabaseUse LATE =
      DatabaseUse.unknown("the search for its files does not end, so a file system may hang");

  private final Path procFolder;
  private final ServiceQueries services;
  private final ThreadFactory threads = DaemonThreads.named("database");
  private final Map<DataDirectory, CompletableFuture<Boolean>> spaceQueries =
      new ConcurrentHashMap<>();

  /** Creates an inspector for the processes that a directory such as {@code /proc} describes. */
  public LocalDatabaseInspector(Path procFolder, ServiceQueries services) {
    this.procFolder = procFolder;
    this.services = services;
  }

  @Override
  public Inspection of(AgentCall monitor, DataDirectory directory) {
    var search = new ClientDatabaseSearch(procFolder, services, monitor, directory);
    AtomicBoolean isRunning = new AtomicBoolean();
    return () -> {
      // Threads must not pile up behind one that hangs.
      if (isRunning.getAndSet(true)) {
        return CompletableFuture.completedFuture(LATE);
      }
      CompletableFuture<DatabaseUse> result = new CompletableFuture<>();
      threads.newThread(() -> result.complete(run(search, isRunning))).start();
      return result.completeOnTimeout(LATE, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    };
  }

  @Override
  public CompletableFuture<Boolean> isFull(DataDirectory directory) {
    // Threads must not pile up behind one that hangs.
    return spaceQueries
        .compute(
            directory, (same, last) -> last == null || last.isDone() ? askForSpace(same) : last)
        .exceptionally(unusablePath -> false)
        .completeOnTimeout(false, 1, TimeUnit.SECONDS);
  }

  private CompletableFuture<Boolean> askForSpace(DataDirectory directory) {
    return CompletableFuture.supplyAsync(
        () -> FreeSpace.in(Path.of(directory.path())).isFull(),
        task -> threads.newThread(task).start());
  }

  private static DatabaseUse run(ClientDatabaseSearch search, AtomicBoolean isRunning) {
    try {
      DatabaseUse use = search.run();
      return new DatabaseUse(
          use.kind(), PrintableText.inShortLine(use.detail(), MAX_DETAIL_LENGTH));
    } catch (InvalidPathException unusable) {
      return DatabaseUse.unknown("the daemon's locale cannot encode the path");
    } finally {
      isRunning.set(false);
    }
  }
}
