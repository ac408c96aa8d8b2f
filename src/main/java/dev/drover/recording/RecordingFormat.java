package dev.drover.recording;

import dev.drover.format.CompressedInput;
import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.protocol.MessageCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/**
 * Writes and reads recordings, their rules and their lists. Each is a line with the version of the
 * format, and a line of JSON. A recording has its summary in a line between these, so that it can
 * be listed without parsing its state. The text may be compressed.
 */
public final class RecordingFormat {
  /** Increases when this release could not read the result correctly. */
  private static final int VERSION = 1;

  private static final Pattern FIRST_LINE = Pattern.compile("\\{\"droverRecording\":(\\d{1,9})}");
  private static final int MAX_BYTES = 64 << 20;
  private static final int MAX_SUMMARY_BYTES = 2 << 20;
  private static final int MAX_FIRST_LINE_BYTES = 40;

  /** Leaves room in a frame for Base64 and the rest of a response. */
  private static final int MAX_SENT_BYTES = 5 << 20;

  private RecordingFormat() {}

  /** Reads what follows the first line. */
  @FunctionalInterface
  private interface ContentReader<T> {
    T read(InputStream content) throws IOException;
  }

  /** Returns the text of a {@link Recording}, {@link RecordedRules} or a {@link RecordingList}. */
  public static byte[] encode(Record value) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    text.writeBytes(
        "{\"droverRecording\":%s}\n".formatted(VERSION).getBytes(StandardCharsets.UTF_8));
    List<Record> lines =
        value instanceof Recording recording ? List.of(recording.summary(), value) : List.of(value);
    for (Record line : lines) {
      text.writeBytes(MessageCodec.encodeRecorded(line));
      text.write('\n');
    }
    return text.toByteArray();
  }

  /**
   * Returns the compressed text of a value.
   *
   * @throws IOException if it is too large to be read again
   */
  public static byte[] compress(Record value) throws IOException {
    byte[] text = encode(value);
    if (text.length > MAX_BYTES) {
      throw new IOException("the text has more than 64 MB");
    }
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      out.write(text);
    }
    return compressed.toByteArray();
  }

  /**
   * Returns a value as the text of a response.
   *
   * @throws IOException if it is too large for one
   */
  public static String encodeBase64(Record value) throws IOException {
    byte[] compressed = compress(value);
    if (compressed.length > MAX_SENT_BYTES) {
      throw new IOException("the response is larger than 5 MB");
    }
    return Base64.getEncoder().encodeToString(compressed);
  }

  /** Reads the result of {@link #encodeBase64}. */
  public static <T extends Record> T decodeBase64(String text, String source, Class<T> type)
      throws IOException, InputException {
    InputStream bytes = new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII));
    return decode(Base64.getDecoder().wrap(bytes), source, type);
  }

  /**
   * Reads a value, and closes the stream.
   *
   * @param source the name of the input in messages
   * @throws InputException if it is damaged, or has a later format
   */
  public static <T extends Record> T decode(InputStream input, String source, Class<T> type)
      throws IOException, InputException {
    return read(
        input,
        source,
        content -> {
          if (type == Recording.class) {
            readLine(content, MAX_SUMMARY_BYTES);
          }
          T value = MessageCodec.decodeRecorded(content.readNBytes(MAX_BYTES), type);
          requireEnd(content);
          return value;
        });
  }

  /** Reads the summary of a recording, and checks that the rest is complete. */
  static RecordingSummary decodeSummary(InputStream input, String source)
      throws IOException, InputException {
    return read(
        input,
        source,
        content -> {
          RecordingSummary summary =
              MessageCodec.decodeRecorded(
                  readLine(content, MAX_SUMMARY_BYTES), RecordingSummary.class);
          // The state is not kept, because a daemon lists a thousand of them.
          byte[] buffer = new byte[8192];
          int last = -1;
          for (int size = 0, count = 0; count >= 0 && size <= MAX_BYTES; size += count) {
            count = content.read(buffer);
            last = count > 0 ? buffer[count - 1] : last;
          }
          requireEnd(content);
          if (last != '\n') {
            throw new EOFException();
          }
          return summary;
        });
  }

  private static <T> T read(InputStream input, String source, ContentReader<T> reader)
      throws IOException, InputException {
    try (input) {
      try (InputStream content = CompressedInput.unpack(input)) {
        checkVersion(
            new String(readLine(content, MAX_FIRST_LINE_BYTES), StandardCharsets.UTF_8), source);
        return reader.read(content);
      } catch (IOException damaged) {
        // The parser's message is left out, because it may quote a secret.
        boolean isTruncated =
            damaged instanceof EOFException || damaged.getCause() instanceof EOFException;
        throw new InputException(
            source,
            new Prose(isTruncated ? "a truncated file" : "damaged data"),
            "a complete recording");
      }
    }
  }

  private static void checkVersion(String firstLine, String source) throws InputException {
    Matcher version = FIRST_LINE.matcher(firstLine);
    if (!version.matches()) {
      throw new InputException(source, new Prose("another format"), "a recording of Drover");
    }
    if (Integer.parseInt(version.group(1)) > VERSION) {
      throw new InputException(
          source,
          new Prose("a recording of format `%s`".formatted(version.group(1))),
          "format " + VERSION,
          "read it with the release of Drover that wrote it, or a later one");
    }
  }

  private static byte[] readLine(InputStream content, int maxBytes) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = content.read(); next != '\n' && line.size() < maxBytes; next = content.read()) {
      if (next < 0) {
        throw new EOFException();
      }
      line.write(next);
    }
    return line.toByteArray();
  }

  private static void requireEnd(InputStream content) throws IOException {
    if (content.read() >= 0) {
      throw new IOException("too large");
    }
  }
}
