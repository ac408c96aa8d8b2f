package dev.drover.executor.systemd;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the assertions in a unit's own files that let systemd start it despite its guard. */
final class GuardBypass {
  /** Of a unit's triggering assertions, systemd needs only one to be true. */
  private static final Pattern TRIGGERING = Pattern.compile("Assert\\w+\\s*=\\s*\\|.*");

  /** An empty assertion removes all earlier ones. */
  private static final Pattern RESET = Pattern.compile("Assert\\w+\\s*=");

  private static final long MAX_FILE_BYTES = 1 << 20;

  private GuardBypass() {}

  /** Describes such an assertion; empty if the unit has none. */
  static Optional<String> find(UnitProperties unit) throws IOException {
    List<String> files = new ArrayList<>(List.of(unit.value("FragmentPath")));
    files.addAll(unit.words("DropInPaths"));
    Optional<String> bypass = Optional.empty();
    boolean followsGuard = false;
    for (String file : files) {
      if (file.endsWith("/" + UnitGuards.FILE_NAME)) {
        followsGuard = true;
        continue;
      }
      for (String line : readForeignLines(Path.of(file))) {
        boolean resets = RESET.matcher(line).matches();
        if (TRIGGERING.matcher(line).matches() || (resets && followsGuard)) {
          bypass =
              Optional.of(
                  "`%s` in `%s` can let systemd start the unit despite its guard"
                      .formatted(line, file));
        } else if (resets) {
          bypass = Optional.empty();
        }
      }
    }
    return bypass;
  }

  private static List<String> readForeignLines(Path file) throws IOException {
    if (file.endsWith(UnitDropIns.EMPTY_START_FILE_NAME)) {
      return List.of();
    }
    try {
      if (!Files.isRegularFile(file) || Files.size(file) > MAX_FILE_BYTES) {
        return List.of();
      }
      return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
          .map(String::strip)
          .toList();
    } catch (NoSuchFileException removedMeanwhile) {
      return List.of();
    }
  }
}
