package dev.drover.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Reads samples of everything that the first release writes, with a value for each field, and
 * encodes them again. Every field must keep its name, because members of the first release read it.
 * New fields may be added.
 */
class FirstReleaseFormatTest {
  private static final Path SAMPLES = Path.of("src/test/resources/formats/version-1.txt");
  private static final ObjectMapper JSON = new ObjectMapper();

  static List<String> samples() throws IOException {
    return Files.readAllLines(SAMPLES);
  }

  @ParameterizedTest
  @MethodSource("samples")
  void everyFieldKeepsItsStoredName(String line) throws IOException {
    int start = line.indexOf('{');
    String[] kind = line.substring(0, start).strip().split(" ");
    JsonNode expected = JSON.readTree(line.substring(start));
    JsonNode actual = JSON.readTree(decodeAndEncode(kind, line.substring(start)));
    assertFalse(expected.isEmpty());
    assertContains(actual, expected, String.join(" ", kind));
  }

  private static String decodeAndEncode(String[] kind, String json) throws IOException {
    byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
    byte[] encoded =
        switch (kind[0]) {
          case "message" ->
              MessageCodec.encode(MessageCodec.decodeMessage(Integer.parseInt(kind[1]), bytes));
          case "entry" -> reencodeEntry(Byte.parseByte(kind[1]), bytes);
          case "reply" -> MessageCodec.encode(MessageCodec.decodeEntryResult(bytes));
          case "saved" -> MessageCodec.encode(MessageCodec.decodeSnapshot(bytes));
          default -> throw new IllegalArgumentException(kind[0]);
        };
    return new String(encoded, StandardCharsets.UTF_8);
  }

  /** Encodes a log entry, whose first byte is its type. */
  private static byte[] reencodeEntry(byte kind, byte[] json) throws IOException {
    byte[] bytes = new byte[json.length + 1];
    bytes[0] = kind;
    System.arraycopy(json, 0, bytes, 1, json.length);
    byte[] encoded = MessageCodec.encode(MessageCodec.decodeEntry(bytes));
    assertEquals(kind, encoded[0]);
    return Arrays.copyOfRange(encoded, 1, encoded.length);
  }

  private static void assertContains(JsonNode actual, JsonNode expected, String path) {
    assertTrue(actual != null, () -> path + ": expected a field");
    if (expected.isObject()) {
      expected
          .fieldNames()
          .forEachRemaining(
              name -> assertContains(actual.get(name), expected.get(name), path + "." + name));
    } else if (expected.isArray()) {
      assertEquals(expected.size(), actual.size(), path);
      for (int i = 0; i < expected.size(); i++) {
        assertContains(actual.get(i), expected.get(i), path + "[" + i + "]");
      }
    } else {
      assertEquals(expected, actual, path);
    }
  }
}
