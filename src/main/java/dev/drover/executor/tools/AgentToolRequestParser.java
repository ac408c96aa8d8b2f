package dev.drover.executor.tools;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Parses and checks the request of an agent's tool, which consists of lines {@code KEY=VALUE}. */
public final class AgentToolRequestParser {
  /** Longer requests are rejected. */
  static final int MAX_BYTES = 16 * 1024;

  private static final int MAX_NAME_LENGTH = 255;

  /** A note becomes a part of a version. */
  private static final int MAX_NOTE_LENGTH = 190;

  private static final Set<String> KEYS =
      Set.of(
          "do",
          "scope",
          "node",
          "resource",
          "name",
          "value",
          "default",
          "dampening",
          "format",
          "private",
          "version",
          "note",
          "latest");

  private AgentToolRequestParser() {}

  /**
   * Returns the values of a request by their keys.
   *
   * @throws IllegalArgumentException if the request is invalid; the message is for people
   */
  static Map<String, String> parse(byte[] bytes) {
    if (bytes.length > MAX_BYTES) {
      throw new IllegalArgumentException("the request is longer than " + MAX_BYTES + " bytes");
    }
    Map<String, String> fields = new LinkedHashMap<>();
    for (String line : decode(bytes).split("\n")) {
      int separator = line.indexOf('=');
      String key = line.substring(0, Math.max(separator, 0));
      if (!KEYS.contains(key) || fields.put(key, line.substring(separator + 1)) != null) {
        throw new IllegalArgumentException(
            "invalid request: expected lines KEY=VALUE with different known keys");
      }
    }
    check(fields);
    return fields;
  }

  /**
   * Checks the values of a request.
   *
   * @throws IllegalArgumentException if a name or value is too long or contains invalid characters;
   *     the message is for people
   */
  public static void check(Map<String, String> fields) {
    for (String key : List.of("node", "resource", "name", "version")) {
      String name = fields.get(key);
      if (name != null && !name.matches("[!-~]{1," + MAX_NAME_LENGTH + "}")) {
        throw new IllegalArgumentException(
            "invalid %s: expected 1 to %d printable ASCII characters without spaces"
                .formatted(key, MAX_NAME_LENGTH));
      }
    }
    if (!fields.getOrDefault("note", "").matches("[!-~&&[^\\[\\]]]{0," + MAX_NOTE_LENGTH + "}")) {
      throw new IllegalArgumentException(
          "invalid note: expected at most %d printable ASCII characters without spaces and brackets"
              .formatted(MAX_NOTE_LENGTH));
    }
    String value = fields.getOrDefault("value", "");
    if (value.length() > MAX_BYTES || value.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException(
          "invalid value: expected one line of at most %d characters".formatted(MAX_BYTES));
    }
  }

  private static String decode(byte[] bytes) {
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      if (text.chars().noneMatch(each -> Character.isISOControl(each) && each != '\n')) {
        return text;
      }
    } catch (CharacterCodingException e) {
      // Reported below.
    }
    throw new IllegalArgumentException(
        "invalid request: expected UTF-8 text without control characters");
  }
}
