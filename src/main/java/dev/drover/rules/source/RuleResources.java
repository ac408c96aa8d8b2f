package dev.drover.rules.source;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Reads the tables about earlier releases that are packaged with this program. */
public final class RuleResources {
  private RuleResources() {}

  /** Returns the text of a resource by its path below {@code dev/drover/rules}. */
  public static String read(String name) {
    try (InputStream text =
        Objects.requireNonNull(
            RuleResources.class.getResourceAsStream("/dev/drover/rules/" + name), name)) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
