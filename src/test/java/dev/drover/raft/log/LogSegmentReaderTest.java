package dev.drover.raft.log;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an interrupted write is distinguished from damage. */
class LogSegmentReaderTest {
  private static final byte[] HEADER = "RaftLog1".getBytes(US_ASCII);
  private static final byte[] PREALLOCATED = new byte[512];
  private static final byte[] ONE = encodeEntry("one");
  private static final byte[] TWO = encodeEntry("a longer one, so that there is something to tear");

  @TempDir Path root;

  @Test
  void countsEntriesUpToPreallocatedSpace() throws Exception {
    int end = HEADER.length + ONE.length + TWO.length;
    assertEquals(new LogSegmentReader.Result(2, end, false), read(HEADER, ONE, TWO, PREALLOCATED));
    assertEquals(new LogSegmentReader.Result(2, end, false), read(HEADER, ONE, TWO));
    assertEquals(new LogSegmentReader.Result(0, HEADER.length, false), read(HEADER, PREALLOCATED));
  }

  @Test
  void findsTornEntry() throws Exception {
    int place = HEADER.length + ONE.length;
    for (int length = 1; length < TWO.length - 4; length++) {
      byte[] part = Arrays.copyOf(TWO, length);
      LogSegmentReader.Result torn = new LogSegmentReader.Result(1, place, true);
      assertEquals(torn, read(HEADER, ONE, part, PREALLOCATED), "at " + length);
      assertEquals(torn, read(HEADER, ONE, part), "at " + length);
    }
  }

  @Test
  void treatsTornHeaderAsEmptyLog() throws Exception {
    assertEquals(new LogSegmentReader.Result(0, 0, true), read(Arrays.copyOf(HEADER, 3)));
    assertEquals(new LogSegmentReader.Result(0, 0, false), read(new byte[0]));
  }

  @Test
  void reportsWrongChecksumAsDamage() {
    byte[] corrupted = TWO.clone();
    corrupted[5] ^= 1;
    assertDamaged("an entry does not match its checksum", HEADER, ONE, corrupted, PREALLOCATED);
    assertDamaged("an entry does not match its checksum", HEADER, corrupted, ONE, PREALLOCATED);
  }

  @Test
  void reportsEntryAfterTornEntryAsDamage() {
    byte[] zeros = new byte[TWO.length];
    assertDamaged("an entry is missing before later ones", HEADER, ONE, zeros, ONE);
    byte[] part = Arrays.copyOf(Arrays.copyOf(TWO, 9), TWO.length);
    assertDamaged("an entry does not match its checksum", HEADER, part, ONE, PREALLOCATED);
  }

  @Test
  void reportsUnknownFormatAsDamage() {
    assertDamaged("expected the header of a log", "something else".getBytes(US_ASCII));
    byte[] huge = {-1, -1, -1, 127, 1};
    assertDamaged("an entry of `268435455` bytes", HEADER, huge);
  }

  @Test
  void findsWriteOfSeveralEntriesWhicheverSectorsItHasLost() throws Exception {
    int sectors = 5;
    int synced = HEADER.length + ONE.length;
    ByteBuffer written = ByteBuffer.allocate(sectors * 512).put(HEADER).put(ONE);
    while (written.remaining() >= TWO.length) {
      written.put(TWO);
    }
    for (int lost = 1; lost < 1 << sectors; lost++) {
      byte[] stored = written.array().clone();
      for (int sector = 0; sector < sectors; sector++) {
        if ((lost & (1 << sector)) != 0) {
          Arrays.fill(stored, Math.max(synced, sector * 512), (sector + 1) * 512, (byte) 0);
        }
      }
      int intactBytes = Math.max(0, Integer.numberOfTrailingZeros(lost) * 512 - synced);
      assertEquals(1 + intactBytes / TWO.length, read(stored).entryCount(), "sectors " + lost);
    }
  }

  @Test
  void reportsLengthThatHidesLaterEntriesAsDamage() {
    byte[] longer = ONE.clone();
    longer[0] |= 0x40;
    assertDamaged("an entry does not match its checksum", HEADER, longer, ONE, PREALLOCATED);
  }

  private void assertDamaged(String problem, byte[]... parts) {
    DamagedLogException damaged = assertThrows(DamagedLogException.class, () -> read(parts));
    assertTrue(damaged.getMessage().contains(problem), damaged.getMessage());
  }

  private LogSegmentReader.Result read(byte[]... parts) throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      all.writeBytes(part);
    }
    return new LogSegmentReader(Files.write(root.resolve("segment"), all.toByteArray()))
        .read(Long.MAX_VALUE);
  }

  private static byte[] encodeEntry(String text) {
    byte[] body = text.getBytes(US_ASCII);
    CRC32C checksum = new CRC32C();
    checksum.update(body.length);
    checksum.update(body);
    return ByteBuffer.allocate(body.length + 5)
        .put((byte) body.length)
        .put(body)
        .putInt((int) checksum.getValue())
        .array();
  }
}
