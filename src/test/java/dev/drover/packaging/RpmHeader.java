package dev.drover.packaging;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The header of an RPM file, which describes the package and all its files. */
final class RpmHeader {
  /** The fields that tests read, with their numbers in the file format. */
  enum Tag {
    RELEASE(1002),
    PRE(1023),
    POST(1024),
    PREUN(1025),
    POSTUN(1026),
    FILE_MODES(1030),
    FILE_DIGESTS(1035),
    FILE_LINK_TARGETS(1036),
    FILE_FLAGS(1037),
    FILE_USERS(1039),
    FILE_GROUPS(1040),
    REQUIRES(1049),
    DIRECTORY_INDEXES(1116),
    BASE_NAMES(1117),
    DIRECTORY_NAMES(1118),
    POSTTRANS(1152),
    RECOMMENDS(5046);

    private final int number;

    Tag(int number) {
      this.number = number;
    }
  }

  private record Field(int type, int offset, int count) {}

  private static final int LEAD_BYTES = 96;
  private static final int MAGIC_BYTES = 8;
  private static final int TYPE_INT16 = 3;

  private final Map<Integer, Field> fields = new HashMap<>();
  private final byte[] values;

  private RpmHeader(DataInputStream input) throws IOException {
    input.skipNBytes(MAGIC_BYTES);
    int fieldCount = input.readInt();
    int valueBytes = input.readInt();
    for (int i = 0; i < fieldCount; i++) {
      fields.put(input.readInt(), new Field(input.readInt(), input.readInt(), input.readInt()));
    }
    values = input.readNBytes(valueBytes);
  }

  static RpmHeader read(InputStream file) throws IOException {
    DataInputStream input = new DataInputStream(file);
    input.skipNBytes(LEAD_BYTES);
    // The signature has the format of a header, and is padded to a multiple of 8 bytes.
    RpmHeader signature = new RpmHeader(input);
    input.skipNBytes(Math.floorMod(-signature.values.length, 8));
    return new RpmHeader(input);
  }

  List<String> texts(Tag tag) {
    Field field = fields.get(tag.number);
    List<String> texts = new ArrayList<>();
    int start = field.offset();
    for (int end = start; texts.size() < field.count(); end++) {
      if (values[end] == 0) {
        texts.add(new String(values, start, end - start, StandardCharsets.UTF_8));
        start = end + 1;
      }
    }
    return texts;
  }

  List<Integer> numbers(Tag tag) {
    Field field = fields.get(tag.number);
    ByteBuffer buffer = ByteBuffer.wrap(values).position(field.offset());
    List<Integer> numbers = new ArrayList<>();
    while (numbers.size() < field.count()) {
      numbers.add(
          field.type() == TYPE_INT16 ? Short.toUnsignedInt(buffer.getShort()) : buffer.getInt());
    }
    return numbers;
  }

  /** Returns the paths without the leading slash, in the order of the other fields about files. */
  List<String> paths() {
    List<String> directories = texts(Tag.DIRECTORY_NAMES);
    List<Integer> indexes = numbers(Tag.DIRECTORY_INDEXES);
    List<String> paths = new ArrayList<>();
    for (String name : texts(Tag.BASE_NAMES)) {
      paths.add(directories.get(indexes.get(paths.size())).substring(1) + name);
    }
    return paths;
  }
}
