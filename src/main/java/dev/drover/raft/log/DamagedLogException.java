package dev.drover.raft.log;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Thrown when the log on disk is not what was written. The member moves the log away and joins with
 * an empty one, see {@link DamagedLogs}.
 */
public final class DamagedLogException extends IOException {
  private static final long serialVersionUID = 1;

  DamagedLogException(Path file, long position, String problem) {
    this(file, "at byte `" + position + "`: " + problem);
  }

  public DamagedLogException(Path file, String problem) {
    super(file + ": " + problem + "; the disk may be failing");
  }
}
