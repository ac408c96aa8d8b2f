package dev.drover.executor.signer;

import dev.drover.model.plan.ExaminationResult;
import java.io.File;
import java.nio.file.Path;

/**
 * The room that a client without privileges has in its data directory.
 *
 * @param size the bytes of the file system; 0 if they are unknown
 */
public record FreeSpace(Path directory, long size, long usable) {
  private static final long MEGABYTE = 1_000_000;

  /** With less, a write may just have failed, and the client may have removed what it began. */
  private static final long FULL = 16 * MEGABYTE;

  private static final long ENOUGH = 1000 * MEGABYTE;

  /** On a small file system, this part of its size is enough. */
  private static final long SMALL_DISK_DIVISOR = 20;

  /** Asks the file system, which may block. */
  public static FreeSpace in(Path directory) {
    File file = directory.toFile();
    return new FreeSpace(directory, file.getTotalSpace(), file.getUsableSpace());
  }

  /** Whether the client may have failed to record a vote; false if that is unknown. */
  public boolean isFull() {
    return size > 0 && usable < FULL;
  }

  /**
   * Fails before the directory is full. The reason has no present figure, because the cluster's
   * state records each new one.
   */
  public ExaminationResult examine() {
    if (size == 0) {
      return ExaminationResult.assumed("the size of %s is unknown".formatted(directory));
    }
    long needed = Math.max(FULL, Math.min(ENOUGH, size / SMALL_DISK_DIVISOR));
    return usable < needed
        ? ExaminationResult.failed(
            "less than %d MB are free in %s, and a client cannot record its votes on a full disk"
                .formatted(needed / MEGABYTE, directory))
        : ExaminationResult.PASSED;
  }
}
