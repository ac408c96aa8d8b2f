package dev.drover.cli.status;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Describes the content of some files, so that any later change can be detected. */
final class FileContents {
  private static final int MAX_FILE_BYTES = 1 << 20;

  private FileContents() {}

  /**
   * Returns a text that differs if any byte of a file does, or if a file is created or deleted.
   *
   * @throws IOException if a file is unreadable or too long, or cannot be read twice
   */
  static String describe(List<String> files) throws IOException {
    StringBuilder description = new StringBuilder();
    for (String name : files) {
      File file = new File(name);
      if (file.exists()) {
        String content = new String(read(file, MAX_FILE_BYTES), StandardCharsets.ISO_8859_1);
        description.append(content.length()).append(':').append(content);
      }
      description.append(';');
    }
    return description.toString();
  }

  /** Reads a regular file. A stream needs fewer classes than a channel. */
  static byte[] read(File file, int maxBytes) throws IOException {
    if (!file.isFile() || file.length() > maxBytes) {
      throw new IOException(file + ": expected a regular file of at most " + maxBytes + " bytes");
    }
    try (InputStream in = new FileInputStream(file)) {
      return in.readNBytes(maxBytes);
    }
  }
}
