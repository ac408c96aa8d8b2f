package dev.drover.rules.compiler;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;

/**
 * Holds the classes of compiled rules.
 *
 * @param modelClasses the names of the classes that describe the rules to Drools
 * @param classes the bytes of each class by its binary name
 * @param ruleNames the names of the rules in each compiled part, by the key of the part
 */
public record CompiledRules(
    List<String> modelClasses, Map<String, byte[]> classes, Map<String, List<String>> ruleNames) {
  public static final CompiledRules NONE = new CompiledRules(List.of(), Map.of(), Map.of());

  private static final int MAX_COUNT = 1_000_000;

  /** Encodes the rules, with a checksum at the beginning. */
  public byte[] toBytes() throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(body);
    writeLines(out, List.copyOf(ruleNames.keySet()));
    for (List<String> names : ruleNames.values()) {
      writeLines(out, names);
    }
    writeLines(out, modelClasses);
    out.writeInt(classes.size());
    for (Map.Entry<String, byte[]> type : classes.entrySet()) {
      out.writeUTF(type.getKey());
      out.writeInt(type.getValue().length);
      out.write(type.getValue());
    }
    ByteArrayOutputStream whole = new ByteArrayOutputStream();
    new DataOutputStream(whole).writeLong(checksum(body.toByteArray()));
    body.writeTo(whole);
    return whole.toByteArray();
  }

  /**
   * Decodes the result of {@link #toBytes}.
   *
   * @throws IOException if the bytes are incomplete or damaged
   */
  public static CompiledRules fromBytes(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    long checksum = in.readLong();
    if (checksum != checksum(in.readAllBytes())) {
      throw new IOException("the checksum does not match");
    }
    in =
        new DataInputStream(new ByteArrayInputStream(bytes, Long.BYTES, bytes.length - Long.BYTES));
    Map<String, List<String>> ruleNames = new LinkedHashMap<>();
    for (String key : readLines(in)) {
      ruleNames.put(key, readLines(in));
    }
    List<String> models = readLines(in);
    Map<String, byte[]> classes = new LinkedHashMap<>();
    for (int left = readCount(in); left > 0; left--) {
      String name = in.readUTF();
      classes.put(name, in.readNBytes(in.readInt()));
    }
    return new CompiledRules(models, classes, ruleNames);
  }

  /** Reads only the keys of the parts from the result of {@link #toBytes}, without a check. */
  public static List<String> readKeys(InputStream bytes) throws IOException {
    DataInputStream in = new DataInputStream(bytes);
    in.skipNBytes(Long.BYTES);
    return readLines(in);
  }

  static void writeLines(DataOutputStream out, List<String> lines) throws IOException {
    out.writeInt(lines.size());
    for (String line : lines) {
      out.writeUTF(line);
    }
  }

  static List<String> readLines(DataInputStream in) throws IOException {
    List<String> lines = new ArrayList<>();
    for (int left = readCount(in); left > 0; left--) {
      lines.add(in.readUTF());
    }
    return lines;
  }

  private static int readCount(DataInputStream in) throws IOException {
    int count = in.readInt();
    if (count < 0 || count > MAX_COUNT) {
      throw new IOException("invalid number: " + count);
    }
    return count;
  }

  private static long checksum(byte[] bytes) {
    CRC32 crc = new CRC32();
    crc.update(bytes);
    return crc.getValue();
  }
}
