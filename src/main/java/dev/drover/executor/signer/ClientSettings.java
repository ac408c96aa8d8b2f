package dev.drover.executor.signer;

import dev.drover.executor.container.ProgramLaunch;
import dev.drover.model.signer.DatabaseLayout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the data directory of a blockchain's client from its options, variables and files. */
final class ClientSettings {
  private static final int MAX_FILE_BYTES = 1 << 20;
  private static final Pattern DB_DIR =
      Pattern.compile("(?m)^\\s*db_dir\\s*=\\s*[\"']([^\"'\\n]*)[\"']");

  private final ProgramLaunch launch;
  private final LaunchView view;

  ClientSettings(ProgramLaunch launch, LaunchView view) {
    this.launch = launch;
    this.view = view;
  }

  /** Returns the directory by the client's own path; empty unless the launch shows it. */
  Optional<Path> findDataDirectory(DatabaseLayout layout) {
    return switch (layout) {
      case ICON -> find("--node_dir", "GOLOOP_NODE_DIR").flatMap(ClientSettings::toPath);
      case COMETBFT -> findDbDir();
    };
  }

  /** The prefix of the variable is the name of the chain's program. */
  private Optional<Path> findDbDir() {
    Optional<Path> home = find("--home", "CMTHOME").flatMap(ClientSettings::toPath);
    return find("--db_dir", ".+_DB_DIR")
        .or(() -> home.flatMap(this::readDbDir))
        .flatMap(value ->
            value.startsWith("/")
                ? toPath(value)
                : home.filter(any -> value.matches("[\\w./-]+")).map(base -> base.resolve(value)));
  }

  private Optional<String> readDbDir(Path home) {
    if (!(view.locate(home.resolve("config/config.toml")) instanceof LaunchView.OnMachine file)) {
      return Optional.empty();
    }
    try {
      if (!Files.isRegularFile(file.path()) || Files.size(file.path()) > MAX_FILE_BYTES) {
        return Optional.empty();
      }
      String text = new String(Files.readAllBytes(file.path()), StandardCharsets.UTF_8);
      return DB_DIR.matcher(text).results().map(setting -> setting.group(1)).findFirst();
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /** Returns the value of an option, or else of a variable; an empty text if several differ. */
  private Optional<String> find(String option, String variablePattern) {
    List<String> values = valuesOf(option, launch.words());
    if (values.isEmpty()) {
      // The command may be one text, or the script of a shell.
      values = valuesOf(option, List.of(String.join(" ", launch.words()).split("\\s+", -1)));
    }
    if (values.isEmpty()) {
      values =
          launch.variables().entrySet().stream()
              .filter(variable -> variable.getKey().matches(variablePattern))
              .map(Map.Entry::getValue)
              .toList();
    }
    return values.stream().distinct().reduce((one, other) -> "");
  }

  private static List<String> valuesOf(String option, List<String> words) {
    List<String> values = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      if (word.startsWith(option + "=")) {
        values.add(word.substring(option.length() + 1));
      } else if (word.equals(option) && i + 1 < words.size()) {
        values.add(words.get(i + 1));
      }
    }
    return values;
  }

  private static Optional<Path> toPath(String value) {
    return Optional.of(value).filter(ProgramLaunch::isLiteralPath).map(Path::of);
  }
}
