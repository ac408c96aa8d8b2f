package dev.drover.executor;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * States how the kernel would execute a file. The offsets are those of {@code elf(5)}. Blocks if a
 * file system hangs.
 */
public sealed interface ProgramFormat {
  /** A file that only a shell would run. */
  Broken PLAIN_TEXT = new Broken("is neither a program nor a script that begins with `#!`");

  /** A script. The words of its first line begin with the interpreter. */
  record Script(List<String> firstLine) implements ProgramFormat {}

  /** A program whose libraries a loader must find. */
  record Linked(Path loader) implements ProgramFormat {}

  /** A file that the kernel would refuse. The reason is a predicate, such as {@code is empty}. */
  record Broken(String reason) implements ProgramFormat {}

  /** A static program, or a file of which nothing is known. */
  record Opaque() implements ProgramFormat {}

  /** Reads the beginning of a file. */
  static ProgramFormat of(Path program) {
    try (FileChannel file = FileChannel.open(program)) {
      return new Reader(file).read();
    } catch (IOException unreadable) {
      return new Opaque();
    }
  }

  /** Reads one file. */
  final class Reader {
    private static final int ELF_MAGIC = 0x7f454c46;
    private static final int MAX_FIRST_LINE = 256;
    private static final int MAX_PATH = 4096;
    private static final int LOADED_SEGMENT = 1;
    private static final int LOADER_SEGMENT = 3;
    private static final int CLASS = 4;
    private static final int BYTE_ORDER = 5;
    private static final int MACHINE = 18;

    /** The machines whose programs a processor runs, by Java's name of the processor. */
    private static final Map<String, List<Integer>> MACHINES =
        Map.of("amd64", List.of(62, 3), "aarch64", List.of(183, 40));

    private static final Path FURTHER_FORMATS = Path.of("/proc/sys/fs/binfmt_misc");

    private final FileChannel file;
    private ByteOrder order = ByteOrder.BIG_ENDIAN;
    private boolean isWide;

    private Reader(FileChannel file) {
      this.file = file;
    }

    private ProgramFormat read() throws IOException {
      if (file.size() == 0) {
        return new Broken("is empty");
      }
      ByteBuffer head = readAt(0, MAX_FIRST_LINE);
      String text = StandardCharsets.ISO_8859_1.decode(head.duplicate()).toString();
      if (text.startsWith("#!")) {
        return readScript(text.substring(2).split("\n", 2)[0]);
      }
      if (head.limit() < Integer.BYTES || head.getInt(0) != ELF_MAGIC) {
        return unlessRegistered(PLAIN_TEXT);
      }
      try {
        isWide = head.get(CLASS) == 2;
        order = head.get(BYTE_ORDER) == 2 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
        return readProgram(head.order(order));
      } catch (IndexOutOfBoundsException beyondTheEnd) {
        return new Broken("is incomplete");
      }
    }

    private static ProgramFormat readScript(String line) {
      if (line.matches("[ \t]*(\\S*/env[ \t]+)?[^ \t]+\r")) {
        return new Broken("has Windows line endings");
      }
      return line.isBlank() ? new Opaque() : new Script(List.of(line.strip().split("[ \t]+")));
    }

    private ProgramFormat readProgram(ByteBuffer head) throws IOException {
      List<Integer> machines = MACHINES.get(System.getProperty("os.arch"));
      if (machines != null && !machines.contains(Short.toUnsignedInt(head.getShort(MACHINE)))) {
        return unlessRegistered(new Broken("is made for another kind of processor"));
      }
      long table = readOffset(head, 28, 32);
      int entrySize = Short.toUnsignedInt(head.getShort(isWide ? 54 : 42));
      int entries = Short.toUnsignedInt(head.getShort(isWide ? 56 : 44));
      ProgramFormat format = new Opaque();
      for (int i = 0; i < entries; i++) {
        ByteBuffer entry = readAt(table + (long) i * entrySize, entrySize);
        long start = readOffset(entry, 4, 8);
        long size = readOffset(entry, 16, 32);
        if (entry.getInt(0) == LOADED_SEGMENT && size > 0 && start + size > file.size()) {
          return new Broken("is incomplete");
        }
        if (entry.getInt(0) == LOADER_SEGMENT && size > 1 && size <= MAX_PATH) {
          String path = StandardCharsets.UTF_8.decode(readAt(start, (int) size)).toString();
          format = new Linked(Path.of(path.split("\0", 2)[0]));
        }
      }
      return format;
    }

    private long readOffset(ByteBuffer bytes, int ifNarrow, int ifWide) {
      return isWide ? bytes.getLong(ifWide) : Integer.toUnsignedLong(bytes.getInt(ifNarrow));
    }

    private ByteBuffer readAt(long position, int length) throws IOException {
      ByteBuffer bytes = ByteBuffer.allocate(length).order(order);
      if (position >= 0) {
        file.read(bytes, position);
      }
      return bytes.flip();
    }

    /** The kernel runs other formats if a handler is registered, such as an emulator. */
    private static ProgramFormat unlessRegistered(Broken broken) {
      try (Stream<Path> entries = Files.list(FURTHER_FORMATS)) {
        // Python registers its compiled files on most machines.
        boolean hasHandler =
            entries.anyMatch(
                entry -> !entry.getFileName().toString().matches("register|status|python.*"));
        return hasHandler ? new Opaque() : broken;
      } catch (IOException notMounted) {
        return broken;
      }
    }
  }
}
