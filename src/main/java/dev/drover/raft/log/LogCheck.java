package dev.drover.raft.log;

import dev.drover.raft.log.RatisLogFiles.LogSegmentFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Checks that the vote, snapshot, segments and voters of a closed log fit together. Only content
 * and missing files count as damage. A failure to read a file is passed on as it is.
 *
 * <p>A torn last write and an interrupted truncation are what a crash leaves, so they are no
 * damage. With three or more votes, a gap before intact entries always is.
 */
public final class LogCheck {
  private final RatisLogFiles log;

  /** Whether this member began the log. Ratis then falls back to the voters of that time. */
  private final boolean isFounder;

  public LogCheck(RatisLogFiles log, LogFolder.LogOrigin origin) {
    this.log = log;
    this.isFounder = !origin.initialMembers().isEmpty();
  }

  /**
   * Checks the log, and changes nothing.
   *
   * @param isComplete whether the member has received the whole log, and so must know the voters
   * @throws DamagedLogException if its files do not fit together
   */
  public void run(boolean isComplete) throws IOException {
    checkVote();
    checkChecksumFiles();
    boolean hasVotersEntry = checkSegments();
    checkVoters((isFounder || isComplete) && !hasVotersEntry);
    log.requireCommittedEntries(log.lastIndex());
  }

  private void checkVote() throws IOException {
    VoteFile vote = new VoteFile(log);
    if (vote.readTerm().isEmpty()
        && (isFounder || log.lastIndex() >= 0 || Files.exists(vote.path()))) {
      throw new DamagedLogException(vote.path(), "the term and vote are missing or incomplete");
    }
  }

  /** Ratis loads no snapshot if it cannot parse the checksum of any of them. */
  private void checkChecksumFiles() throws IOException {
    for (Path snapshot : log.listSnapshots()) {
      Path file = RatisLogFiles.checksumFile(snapshot);
      if (Files.exists(file) && !RatisLogFiles.hasWellFormedChecksum(snapshot)) {
        throw new DamagedLogException(file, "expected the checksum of a snapshot");
      }
    }
  }

  /** Checks that the entries continue the snapshot, and returns whether one names the voters. */
  private boolean checkSegments() throws IOException {
    List<LogSegmentFile> segments = log.listSegments();
    if (segments.isEmpty()) {
      return false;
    }
    long afterSnapshot = log.lastSnapshotIndex() + 1;
    long next = Math.min(afterSnapshot, segments.get(0).firstIndex());
    boolean hasVotersEntry = false;
    for (LogSegmentFile segment : segments) {
      requireIndex(segment, segment.firstIndex(), next);
      for (LogEntryProto entry : new LogSegmentReader(segment.file()).readIntactEntries()) {
        requireIndex(segment, entry.getIndex(), next);
        hasVotersEntry |= entry.hasConfigurationEntry();
        next++;
      }
      if (segment.lastIndex().isPresent()) {
        requireIndex(segment, next - 1, segment.lastIndex().getAsLong());
      } else if (next < afterSnapshot || !segment.equals(segments.get(segments.size() - 1))) {
        throw new DamagedLogException(
            segment.file(), "the open segment ends before the snapshot or another segment");
      }
    }
    return hasVotersEntry;
  }

  private static void requireIndex(LogSegmentFile segment, long found, long expected)
      throws DamagedLogException {
    if (found != expected) {
      throw new DamagedLogException(
          segment.file(), "found entry `%d`, expected entry %d".formatted(found, expected));
    }
  }

  private void checkVoters(boolean dependsOnFile) throws IOException {
    boolean isValid =
        new VotersFile(log).read().filter(LogEntryProto::hasConfigurationEntry).isPresent();
    boolean isNeeded = dependsOnFile && log.lastSnapshotIndex() > InitialSnapshot.INDEX;
    if (!isValid && (isNeeded || Files.exists(log.votersFile()))) {
      throw new DamagedLogException(log.votersFile(), "the voters are missing or invalid");
    }
  }
}
