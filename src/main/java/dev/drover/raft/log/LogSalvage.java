package dev.drover.raft.log;

import dev.drover.format.DurableFiles;
import dev.drover.raft.log.RatisLogFiles.LogSegmentFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;

/**
 * Copies the readable part of a damaged log: its latest intact snapshot, and the entries that
 * follow without a gap. The copy may lack acknowledged entries, so it needs an operator's consent.
 */
public final class LogSalvage {
  private final RatisLogFiles damaged;
  private final RatisLogFiles copy;

  /** Judges the content of a snapshot that has lost its checksum. */
  private final Predicate<byte[]> isReadable;

  public LogSalvage(RatisLogFiles damaged, RatisLogFiles copy, Predicate<byte[]> isReadable) {
    this.damaged = damaged;
    this.copy = copy;
    this.isReadable = isReadable;
  }

  /** Writes the copy, which has no voters yet. The damaged log stays as it is. */
  public void run() throws IOException {
    InitialSnapshot.write(copy);
    long snapshotTerm = copySnapshot();
    long lastTerm = Math.max(snapshotTerm, copyEntries());
    new VoteFile(copy).writeTerm(Math.max(lastTerm, new VoteFile(damaged).readTerm().orElse(0L)));
  }

  /** Returns the term of the copied snapshot, or 0. */
  private long copySnapshot() throws IOException {
    for (Path snapshot : damaged.listSnapshots()) {
      if (!InitialSnapshot.is(snapshot) && isIntact(snapshot)) {
        Path target = copy.snapshotFolder().resolve(String.valueOf(snapshot.getFileName()));
        DurableFiles.copy(snapshot, target);
        RatisLogFiles.writeChecksum(target);
        return SimpleStateMachineStorage.getTermIndexFromSnapshotFile(target.toFile()).getTerm();
      }
    }
    return 0;
  }

  private boolean isIntact(Path snapshot) throws IOException {
    try {
      return RatisLogFiles.hasWellFormedChecksum(snapshot)
          ? RatisLogFiles.verifySnapshot(snapshot)
          : isReadable.test(Files.readAllBytes(snapshot));
    } catch (DamagedLogException e) {
      return false;
    }
  }

  /** Returns the term of the last copied entry, or 0. */
  private long copyEntries() throws IOException {
    long next = copy.lastSnapshotIndex() + 1;
    long term = 0;
    for (LogSegmentFile segment : damaged.listSegments()) {
      Optional<LogEntryProto> last = new LogSegmentReader(segment.file()).copyFrom(next, copy);
      if (last.isPresent()) {
        next = last.get().getIndex() + 1;
        term = last.get().getTerm();
      }
    }
    return term;
  }
}
