package dev.drover.raft.log;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Counts the entries of a log segment, and finds an entry that was not completely written.
 *
 * <p>Ratis writes the header {@code RaftLog1} first. Each entry has its length as a protobuf
 * varint, its bytes, and a big-endian CRC-32C of both. Preallocated zeros follow.
 */
public final class LogSegmentReader {
  private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
  private static final int CRC_BYTES = 4;

  /** More than any entry has, so that a larger length means damage. */
  private static final int MAX_ENTRY_BYTES = 16 << 20;

  private final Path file;
  private final ByteBuffer bytes;

  /**
   * The entries of a segment.
   *
   * @param entryCount number of complete entries
   * @param endPosition position after the last complete entry
   * @param hasTornEntry whether an incomplete entry follows
   */
  public record Result(long entryCount, int endPosition, boolean hasTornEntry) {}

  /** Checks whether an entry follows the header, without reading the whole file. */
  static boolean hasEntry(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] start = in.readNBytes(HEADER.length + 1);
      return start.length > HEADER.length && start[HEADER.length] != 0;
    }
  }

  public LogSegmentReader(Path file) throws IOException {
    this.file = file;
    // a segment has only a few megabytes
    this.bytes = ByteBuffer.wrap(Files.readAllBytes(file));
  }

  /**
   * Reads entries until the end or a maximum number.
   *
   * @throws DamagedLogException if the file has an error that an interrupted write does not explain
   */
  public Result read(long maxEntries) throws DamagedLogException {
    int headerBytes = Math.min(HEADER.length, bytes.capacity());
    byte[] start = new byte[headerBytes];
    bytes.get(0, start);
    if (headerBytes < HEADER.length || !Arrays.equals(start, HEADER)) {
      if (lastNonZeroPosition() >= headerBytes) {
        throw new DamagedLogException(file, 0, "expected the header of a log");
      }
      return new Result(0, 0, headerBytes > 0);
    }
    int position = headerBytes;
    for (long entries = 0; ; entries++) {
      if (entries == maxEntries || position == bytes.capacity()) {
        return new Result(entries, position, false);
      }
      if (bytes.get(position) == 0) {
        if (lastNonZeroPosition() > position) {
          throw new DamagedLogException(file, position, "an entry is missing before later ones");
        }
        return new Result(entries, position, false);
      }
      long end = endOfEntry(position);
      if (!isComplete(position, end)) {
        // an interrupted write leaves zeros at the end, a damaged entry does not
        if (lastNonZeroPosition() >= end - 1) {
          throw new DamagedLogException(file, position, "an entry does not match its checksum");
        }
        return new Result(entries, position, true);
      }
      position = (int) end;
    }
  }

  private long endOfEntry(int position) throws DamagedLogException {
    long length = 0;
    int current = position;
    for (int shift = 0; shift < 35; shift += 7) {
      int nextByte = current < bytes.capacity() ? bytes.get(current) : 0;
      current++;
      length |= (long) (nextByte & 0x7f) << shift;
      if (nextByte >= 0) {
        break;
      }
    }
    if (length > MAX_ENTRY_BYTES) {
      throw new DamagedLogException(file, position, "an entry of `" + length + "` bytes");
    }
    return current + length + CRC_BYTES;
  }

  private boolean isComplete(int position, long end) {
    if (end > bytes.capacity()) {
      return false;
    }
    CRC32C checksum = new CRC32C();
    int length = (int) (end - CRC_BYTES - position);
    checksum.update(bytes.slice(position, length));
    return (int) checksum.getValue() == bytes.getInt((int) end - CRC_BYTES);
  }

  private int lastNonZeroPosition() {
    int current = bytes.capacity() - 1;
    while (current >= 0 && bytes.get(current) == 0) {
      current--;
    }
    return current;
  }
}
