package dev.drover.format;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the text files that are packaged with the program. */
public final class PackagedText {
  private PackagedText() {}

  /** Returns a file by its absolute name, or by its name in the package of a class. */
  public static String read(Class<?> owner, String name) {
    try (InputStream text = owner.getResourceAsStream(name)) {
      if (text == null) {
        throw new IllegalStateException("`" + name + "` is missing from the program");
      }
      return new String(text.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns a table whose lines have a key, a tab and a value. */
  public static Map<String, String> readPairs(Class<?> owner, String name) {
    return read(owner, name)
        .lines()
        .map(line -> line.split("\t", 2))
        .collect(Collectors.toUnmodifiableMap(row -> row[0], row -> row[1]));
  }
}
