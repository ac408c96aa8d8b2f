package dev.drover.executor;

import dev.drover.model.config.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of an agent, with each {@code secret-file:PATH} replaced by the file's content.
 *
 * @param problem why a parameter is left out; null if none is
 */
public record SecretFiles(Map<String, String> parameters, @Nullable String problem) {
  private static final int MAX_BYTES = 16_384;

  /** Reads the files for one call. Nothing may store the result. */
  public static SecretFiles read(Map<String, String> configured) {
    return read(configured, Secrets::isFileReference);
  }

  /** Reads the files of those parameters whose name and value pass a test. */
  public static SecretFiles read(
      Map<String, String> configured, BiPredicate<String, String> isReference) {
    Map<String, String> parameters = new LinkedHashMap<>(configured);
    String problem = null;
    for (var parameter : configured.entrySet()) {
      String name = parameter.getKey();
      if (isReference.test(name, parameter.getValue())) {
        String path = parameter.getValue().substring(Secrets.FILE_PREFIX.length());
        if (parameters.compute(name, (key, reference) -> readLine(path)) == null) {
          problem =
              "cannot read `%s` from `%s`: expected a readable file with one line of at most %d bytes"
                  .formatted(name, path, MAX_BYTES);
        }
      }
    }
    return new SecretFiles(parameters, problem);
  }

  /** Whether the file of a reference contains a valid value. */
  public static boolean isReadable(String reference) {
    return reference.startsWith(Secrets.FILE_PREFIX)
        && readLine(reference.substring(Secrets.FILE_PREFIX.length())) != null;
  }

  private static @Nullable String readLine(String path) {
    try {
      Path file = Path.of(path);
      // A pipe or device could block the call beyond its timeout.
      boolean isPlain = Files.isRegularFile(file) && Files.size(file) <= MAX_BYTES;
      String line = isPlain ? Files.readString(file).replaceFirst("\r?\n\\z", "") : "";
      return line.matches("[^\r\n\0]+") ? line : null;
    } catch (IOException | InvalidPathException unreadable) {
      return null;
    }
  }
}
