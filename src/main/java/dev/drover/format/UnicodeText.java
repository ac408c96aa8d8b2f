package dev.drover.format;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Turns the bytes of a user's file into text, in the encodings that the YAML library accepts. */
public final class UnicodeText {
  private UnicodeText() {}

  /**
   * Returns the text without its byte order mark.
   *
   * @throws CharacterCodingException if the bytes are no such text
   */
  public static String decode(byte[] bytes) throws IOException {
    StringWriter text = new StringWriter(bytes.length);
    try (Reader reader = new UnicodeReader(new ByteArrayInputStream(bytes))) {
      reader.transferTo(text);
    }
    return text.toString();
  }

  /** Returns the text with U+FFFD for each invalid byte, to guess a format or to find a mistake. */
  public static String decodeLeniently(byte[] bytes) throws IOException {
    try (UnicodeReader reader = new UnicodeReader(new ByteArrayInputStream(bytes))) {
      // The reader knows its encoding only after it has been asked for text.
      reader.read(new char[0]);
      return new String(bytes, reader.getEncoding()).replace("\uFEFF", "");
    }
  }
}
