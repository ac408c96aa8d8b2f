package dev.drover.raft.log;

import dev.drover.format.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.MD5FileUtil;

/**
 * Writes the same empty snapshot on every member that creates a cluster, as if all had applied an
 * entry 0 of term 1.
 *
 * <p>Ratis rejects votes of members with an empty log if the candidate has entries, because they
 * may have lost theirs. Without the snapshot, a founding member that had received no entry yet
 * could neither vote nor lead with a witness. Both would have to wait for the third member.
 *
 * <p>A founding member may truthfully claim that it has lost nothing. A member that may have lost
 * its log never creates the cluster again. It joins instead, and has no vote until it has all
 * entries.
 */
public final class InitialSnapshot {
  private static final long TERM = 1;

  /** The index of the snapshot, at which there is never an entry for the state machine. */
  public static final long INDEX = 0;

  /** Nothing reads this content. */
  private static final String CONTENT = "nothing\n";

  private InitialSnapshot() {}

  /** Checks whether a snapshot file is this one. */
  public static boolean is(Path snapshot) {
    return snapshot.endsWith(SimpleStateMachineStorage.getSnapshotFileName(TERM, INDEX));
  }

  /** Writes the snapshot into an empty directory. */
  public static void write(RatisLogFiles log) throws IOException {
    Files.createDirectories(log.snapshotFolder());
    Path snapshot =
        log.snapshotFolder().resolve(SimpleStateMachineStorage.getSnapshotFileName(TERM, INDEX));
    DurableFiles.write(snapshot, CONTENT.getBytes(StandardCharsets.UTF_8));
    MD5FileUtil.computeAndSaveMd5ForFile(snapshot.toFile());
    new VoteFile(log).writeTerm(0);
  }
}
