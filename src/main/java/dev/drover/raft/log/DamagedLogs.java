package dev.drover.raft.log;

import dev.drover.format.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The logs that a member has set aside as damaged. The newest is {@code damaged-1}. */
public final class DamagedLogs {
  private static final int MAX_COPIES = 3;

  private final LogFolder log;

  DamagedLogs(LogFolder log) {
    this.log = log;
  }

  /**
   * Sets the member's log aside, which must not be open. Can be repeated after a power failure.
   *
   * @return the new directory
   */
  public Path setAside() throws IOException {
    LogFolder newest = copy(1);
    if (Files.exists(newest.groupsFolder())) {
      makeRoom();
    }
    Files.createDirectories(newest.folder());
    DurableFiles.write(unreplacedMarker(newest), new byte[0]);
    DurableFiles.syncFolder(log.folder());
    if (log.hasLog()) {
      DurableFiles.replace(log.originFile(), newest.originFile());
    }
    if (Files.exists(log.groupsFolder())) {
      DurableFiles.replace(log.groupsFolder(), newest.groupsFolder());
    }
    log.delete();
    DurableFiles.syncFolder(log.folder());
    return newest.folder();
  }

  /** Completes {@link #setAside} if the process ended when it had moved only the origin. */
  public void finishSettingAside() throws IOException {
    LogFolder newest = copy(1);
    boolean awaitsEntries =
        Files.exists(unreplacedMarker(newest))
            && newest.hasLog()
            && !Files.exists(newest.groupsFolder());
    if (awaitsEntries && !log.hasLog() && Files.exists(log.groupsFolder())) {
      setAside();
    }
  }

  /** Sets the member's previous log aside, and returns the new directory. */
  public Path setPreviousAside() throws IOException {
    Path newest = copy(1).folder();
    if (Files.exists(newest)) {
      makeRoom();
    }
    DurableFiles.write(unreplacedMarker(log.previous()), new byte[0]);
    DurableFiles.replace(log.previous().folder(), newest);
    return newest;
  }

  /** Deletes the oldest copy that was replaced, or else the newest, an incomplete transfer. */
  private void makeRoom() throws IOException {
    int free = MAX_COPIES;
    while (free > 1 && Files.exists(unreplacedMarker(copy(free)))) {
      free--;
    }
    DurableFiles.delete(copy(free).folder());
    for (int number = free - 1; number > 0; number--) {
      if (Files.exists(copy(number).folder())) {
        DurableFiles.replace(copy(number).folder(), copy(number + 1).folder());
      }
    }
  }

  /** Checks whether a log was ever set aside. Such a member must not create the cluster again. */
  public boolean exist() {
    return copies().anyMatch(copy -> Files.exists(copy.folder()));
  }

  /** Returns the copies since which the member has had no complete log, the newest first. */
  public List<LogFolder> unreplaced() {
    return copies().filter(copy -> Files.exists(unreplacedMarker(copy))).toList();
  }

  /** Stores that the copies are outdated, and only remain for people to examine. */
  public void markReplaced() throws IOException {
    for (LogFolder copy : unreplaced()) {
      DurableFiles.delete(unreplacedMarker(copy));
    }
  }

  private Stream<LogFolder> copies() {
    return IntStream.rangeClosed(1, MAX_COPIES).mapToObj(this::copy);
  }

  private LogFolder copy(int number) {
    return new LogFolder(log.folder().resolve("damaged-" + number));
  }

  private static Path unreplacedMarker(LogFolder copy) {
    return copy.folder().resolve("unreplaced");
  }
}
