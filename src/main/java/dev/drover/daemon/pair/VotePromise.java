package dev.drover.daemon.pair;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.protocol.ClusterMessage.VoteMessage;
import dev.drover.protocol.MessageCodec;
import dev.drover.raft.log.LogIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.Nullable;

/**
 * Stores that this member has given up its vote in a log, and so must not continue alone with it.
 * The file is in memory, because the disk may have failed. It need not survive a reboot: a member
 * that has had no contact with the other one since its boot does not continue alone either.
 * Thread-safe.
 */
public final class VotePromise {
  /** The number of the grant if its file is unreadable. It then counts for every log. */
  static final long UNKNOWN_NUMBER = 0;

  private final Path file;
  private volatile @Nullable VoteMessage grant;
  private volatile boolean isUnreadable;

  /**
   * Reads the file of a node, in a directory that survives the daemon but not the machine's boot.
   */
  public VotePromise(Path runtimeFolder, Path dataFolder, DaemonLogger logger) {
    this.file = RuntimeFiles.of("vote", runtimeFolder, dataFolder);
    try {
      grant =
          Files.exists(file)
              ? MessageCodec.fromJson(Files.readAllBytes(file), VoteMessage.class)
              : null;
    } catch (IOException e) {
      isUnreadable = true;
      logger.warn("`%s` cannot be read: %s".formatted(file, e.getMessage()));
    }
  }

  /** Returns the grant that this member has sent for a log; null if it has its vote there. */
  @Nullable VoteMessage grantIn(String logId) {
    VoteMessage stored =
        isUnreadable ? new VoteMessage(VoteMessage.Step.GRANT, logId, UNKNOWN_NUMBER) : grant;
    return stored != null && stored.logId().equals(logId) ? stored : null;
  }

  /** Returns whether this member has given up its vote in a log. */
  public boolean isGivenFor(LogIdentity log) {
    return grantIn(log.id().toString()) != null;
  }

  void store(VoteMessage next) throws IOException {
    Files.createDirectories(file.resolveSibling("."));
    Path draft = file.resolveSibling(file.getFileName() + ".new");
    Files.move(Files.write(draft, MessageCodec.toJson(next)), file, StandardCopyOption.ATOMIC_MOVE);
    grant = next;
  }

  void delete() throws IOException {
    Files.deleteIfExists(file);
    grant = null;
    isUnreadable = false;
  }
}
