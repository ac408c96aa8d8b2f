package dev.drover.raft.log;

import dev.drover.format.DurableFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;

/**
 * Counts the entries of a log segment, and finds an entry that was not completely written.
 *
 * <p>Ratis writes the header {@code RaftLog1} first. Each entry has its length as a protobuf
 * varint, its bytes, and a big-endian CRC-32C of both. Preallocated zeros follow.
 */
public final class LogSegmentReader {
  private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
  private static final int CRC_BYTES = 4;
  private static final int MAX_LENGTH_BYTES = 5;

  /** More than any entry has, so that a larger length means damage. */
  private static final int MAX_ENTRY_BYTES = 16 << 20;

  /** A disk stores this many bytes at once, and the sectors of one write in any order. */
  private static final int SECTOR_BYTES = 512;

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
        boolean hasRemains = lastNonZeroPosition() > position;
        if (hasRemains && !hasUnwrittenSector(position, position + 1L)) {
          throw new DamagedLogException(file, position, "an entry is missing before later ones");
        }
        return new Result(entries, position, hasRemains);
      }
      long length = lengthAt(position);
      if (length > MAX_ENTRY_BYTES) {
        throw new DamagedLogException(file, position, "an entry of `" + length + "` bytes");
      }
      long end = endOfEntry(position);
      if (!isComplete(position, end)) {
        // an interrupted write leaves zeros at the end, a damaged entry does not
        boolean lacksEnd = lastNonZeroPosition() < end - 1 && !hasEntryAfter(position);
        if (!lacksEnd && !hasUnwrittenSector(position, end)) {
          throw new DamagedLogException(file, position, "an entry does not match its checksum");
        }
        return new Result(entries, position, true);
      }
      position = (int) end;
    }
  }

  /** Reads the entries before the first one that is incomplete or damaged. */
  List<LogEntryProto> readIntactEntries() {
    if (bytes.capacity() < HEADER.length
        || !bytes.slice(0, HEADER.length).equals(ByteBuffer.wrap(HEADER))) {
      return List.of();
    }
    List<LogEntryProto> entries = new ArrayList<>();
    int position = HEADER.length;
    for (LogEntryProto entry = entryAt(position); entry != null; entry = entryAt(position)) {
      entries.add(entry);
      position = (int) endOfEntry(position);
    }
    return List.copyOf(entries);
  }

  /**
   * Writes the entries that follow from an index without a gap as a segment of another log. Damage
   * before that index does not matter.
   *
   * @return the last copied entry
   */
  Optional<LogEntryProto> copyFrom(long firstIndex, RatisLogFiles target) throws IOException {
    ByteArrayOutputStream copy = new ByteArrayOutputStream();
    copy.writeBytes(HEADER);
    LogEntryProto last = null;
    int limit = lastNonZeroPosition();
    int position = HEADER.length;
    while (position < limit) {
      LogEntryProto entry = entryAt(position);
      int end = entry == null ? position + 1 : (int) endOfEntry(position);
      if (entry != null && entry.getIndex() == (last == null ? firstIndex : last.getIndex() + 1)) {
        copy.write(bytes.array(), position, end - position);
        last = entry;
      }
      position = end;
    }
    if (last != null) {
      DurableFiles.write(target.closedSegment(firstIndex, last.getIndex()), copy.toByteArray());
    }
    return Optional.ofNullable(last);
  }

  private @Nullable LogEntryProto entryAt(int position) {
    try {
      return isEntry(position)
          ? LogEntryProto.parseFrom(bytes.slice(startOfContent(position), (int) lengthAt(position)))
          : null;
    } catch (InvalidProtocolBufferException e) {
      return null;
    }
  }

  /** Checks whether a sector of an entry still has the preallocated zeros. */
  private boolean hasUnwrittenSector(int position, long end) {
    int start = position;
    while (start < Math.min(end, bytes.capacity())) {
      int sectorEnd = Math.min((start / SECTOR_BYTES + 1) * SECTOR_BYTES, bytes.capacity());
      if (IntStream.range(start, sectorEnd).allMatch(each -> bytes.get(each) == 0)) {
        return true;
      }
      start = sectorEnd;
    }
    return false;
  }

  /** Checks whether a complete entry begins anywhere behind a position. */
  boolean hasEntryAfter(int position) {
    return IntStream.range(position + 1, lastNonZeroPosition()).anyMatch(this::isEntry);
  }

  private boolean isEntry(int position) {
    return lengthAt(position) > 0 && isComplete(position, endOfEntry(position));
  }

  private long endOfEntry(int position) {
    return startOfContent(position) + lengthAt(position) + CRC_BYTES;
  }

  private int startOfContent(int position) {
    int lengthBytes = 1;
    while (lengthBytes < MAX_LENGTH_BYTES && byteAt(position + lengthBytes - 1) < 0) {
      lengthBytes++;
    }
    return position + lengthBytes;
  }

  private long lengthAt(int position) {
    long length = 0;
    for (int current = startOfContent(position) - 1; current >= position; current--) {
      length = (length << 7) | (byteAt(current) & 0x7f);
    }
    return length;
  }

  private byte byteAt(int position) {
    return position < bytes.capacity() ? bytes.get(position) : 0;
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
