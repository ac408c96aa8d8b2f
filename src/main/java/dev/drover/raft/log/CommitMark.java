package dev.drover.raft.log;

import dev.drover.format.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalLong;

/**
 * The file with an index up to which a log was synced and committed.
 *
 * <p>A sector that a power cut has kept from the disk looks like one that the disk has lost. But no
 * crash takes an entry at or before this index. An outdated index is still true, so updates are not
 * synced.
 */
public final class CommitMark {
  static final String NAME = "commit-mark";

  /** The index is followed by its complement, so that other content is not taken for an index. */
  private static final int BYTES = 2 * Long.BYTES;

  private final Path file;

  public CommitMark(RatisLogFiles log) {
    this.file = log.currentFolder().resolve(NAME);
  }

  /**
   * Reads the index; empty if the file is invalid, or missing as in the log of an older release.
   */
  public OptionalLong read() throws IOException {
    try {
      ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
      return bytes.capacity() == BYTES && bytes.getLong(0) == ~bytes.getLong(Long.BYTES)
          ? OptionalLong.of(bytes.getLong(0))
          : OptionalLong.empty();
    } catch (NoSuchFileException e) {
      return OptionalLong.empty();
    }
  }

  /** Stores an index, unless the file has a later one. */
  public void advanceTo(long index) throws IOException {
    byte[] content = ByteBuffer.allocate(BYTES).putLong(index).putLong(~index).array();
    OptionalLong stored = read();
    if (stored.isEmpty()) {
      DurableFiles.write(file, content);
    } else if (stored.getAsLong() < index) {
      Files.write(file, content, StandardOpenOption.WRITE);
    }
  }
}
