package dev.drover.daemon.core;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Keeps a second daemon from a data directory. The kernel ends the lock with the process. */
public final class DataDirectoryLock implements Closeable {
  private static final String FILE_NAME = "daemon.lock";

  private final FileChannel channel;

  /**
   * Takes the lock.
   *
   * @throws IOException if another daemon has it
   */
  public DataDirectoryLock(Path directory) throws IOException {
    channel =
        FileChannel.open(
            directory.resolve(FILE_NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    boolean isLocked = false;
    try {
      isLocked = channel.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      // The other daemon is in this process.
    } finally {
      if (!isLocked) {
        channel.close();
      }
    }
    if (!isLocked) {
      throw new IOException(
          "another daemon is running with the data directory %s: stop it first"
              .formatted(directory));
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
