package dev.drover.daemon.core;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Writes a file to the data directory, syncs it and deletes it, on a thread of its own. */
public final class DiskProbe {
  /** The log grows by 1 MB at a time. */
  private static final int RESERVE_BYTES = 2 << 20;

  private final Path dataFolder;
  private final Executor thread;

  public DiskProbe(Path dataFolder, Executor thread) {
    this.dataFolder = dataFolder;
    this.thread = thread;
  }

  /** Completes when the file was synced, or with the error. */
  public CompletableFuture<Void> run() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    thread.execute(() -> {
      try {
        write();
        done.complete(null);
      } catch (IOException | RuntimeException e) {
        done.completeExceptionally(e);
      }
    });
    return done;
  }

  private void write() throws IOException {
    // The usable space omits what is reserved for the superuser, so only a write can tell.
    boolean isNearlyFull = dataFolder.toFile().getUsableSpace() < RESERVE_BYTES;
    ByteBuffer bytes = ByteBuffer.allocate(isNearlyFull ? RESERVE_BYTES : 1);
    try (FileChannel file =
        FileChannel.open(dataFolder.resolve("disk-probe"), CREATE, WRITE, DELETE_ON_CLOSE)) {
      while (bytes.hasRemaining()) {
        file.write(bytes);
      }
      file.force(true);
    }
  }
}
