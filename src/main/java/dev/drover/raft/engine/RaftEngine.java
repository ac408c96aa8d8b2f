package dev.drover.raft.engine;

import dev.drover.raft.ReplicaDependencies;
import dev.drover.raft.log.LogFolder;
import dev.drover.raft.log.LogFolder.LogOrigin;
import dev.drover.raft.log.LogIdentity;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/** Port: an implementation of Raft, with its files and its connections. */
public interface RaftEngine {
  /** Prepares the files of a new log, before its origin is written. */
  void initialize(LogFolder folder, LogOrigin origin) throws IOException;

  /**
   * Opens a log, and completes an interrupted copy first.
   *
   * @throws DamagedLogException if the log is damaged
   */
  RaftNode open(
      ReplicaDependencies dependencies,
      LogFolder folder,
      LogOrigin origin,
      RaftNode.Listener listener)
      throws IOException;

  /**
   * Removes the remains of a crash from a closed log, and checks that a survivor could continue it.
   *
   * @param shortened is told what was removed from the end of the log
   * @throws DamagedLogException if the log is damaged
   */
  void check(
      ReplicaDependencies dependencies,
      LogFolder folder,
      LogOrigin origin,
      Consumer<String> shortened)
      throws IOException;

  /** Copies the readable part of a damaged group to a directory without a log. */
  void salvage(ReplicaDependencies dependencies, LogFolder damaged, UUID group, LogFolder target)
      throws IOException;

  /** Checks whether a log has ever had an entry. The log may be open. */
  boolean hasEntry(LogFolder folder, LogIdentity identity) throws IOException;

  /**
   * Reads the index of the last entry of a closed group; at most 0 if it has none, or is missing.
   *
   * @throws DamagedLogException if the log is damaged
   */
  long readLastIndex(LogFolder folder, UUID group) throws IOException;

  /** Reads the latest term that a log knows; empty if it has stored none. */
  Optional<Long> readTerm(LogFolder folder, LogIdentity identity) throws IOException;

  /** Reads the names of all members that have a vote by the last entries of a closed log. */
  Set<String> readVoters(LogFolder folder, LogIdentity identity) throws IOException;

  /** Creates a thread, which the caller shuts down. */
  ScheduledExecutorService newThread(String name);

  /** Reads a clock that never jumps. */
  long nanoTime();
}
