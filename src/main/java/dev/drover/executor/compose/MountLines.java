package dev.drover.executor.compose;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the line of a project that uses {@code ~}, {@code HOME} or {@code PWD} for a mount. */
record MountLines(List<Path> files) {
  private static final int MAX_BYTES = 1024 * 1024;

  private static final Pattern USE =
      Pattern.compile("^[^#]*([\\s\"'=\\[,-]~([/:\"'\\s]|$)|\\$\\{?(HOME|PWD)\\b)");

  private record Line(Path file, int number, boolean hasRest, boolean followsOwner) {}

  /**
   * Names the most likely line, but does not quote it, because it may contain a secret.
   *
   * @param owner the key below which the mount is declared
   * @param rest what follows the home or working directory in its path
   */
  String locate(String owner, String rest) {
    Pattern key = Pattern.compile("^[^#]*(?<![\\w.-])%s[\"']?:".formatted(Pattern.quote(owner)));
    List<Line> uses = new ArrayList<>();
    for (Path file : files) {
      List<String> lines = read(file);
      boolean followsOwner = false;
      for (int i = 0; i < lines.size(); i++) {
        String line = lines.get(i);
        followsOwner |= key.matcher(line).find();
        if (USE.matcher(line).find()) {
          uses.add(new Line(file, i + 1, line.contains(rest), followsOwner));
        }
      }
    }
    return uses.stream()
        .min(
            Comparator.comparing((Line line) -> !line.hasRest)
                .thenComparing(line -> !line.followsOwner))
        .map(line -> "%s, line %d".formatted(line.file, line.number))
        .orElse("in a file that the project includes");
  }

  private static List<String> read(Path file) {
    try (InputStream input = Files.newInputStream(file)) {
      return new String(input.readNBytes(MAX_BYTES), UTF_8).lines().toList();
    } catch (IOException missing) {
      return List.of();
    }
  }
}
