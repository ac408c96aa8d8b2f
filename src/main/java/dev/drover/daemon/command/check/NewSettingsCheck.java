package dev.drover.daemon.command.check;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.configuration.OptionMistake;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.ConfigurationSettings.Setting;
import dev.drover.model.config.Secrets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rejects masked passwords and too many instances, unless the cluster has stored them already. */
public final class NewSettingsCheck {
  private static final int MAX_PROBLEMS = 30;

  private NewSettingsCheck() {}

  /**
   * Checks the settings that a file adds to the present configuration.
   *
   * @throws IllegalArgumentException if one is invalid
   */
  public static void check(String file, Configuration configuration, Configuration present) {
    Set<List<String>> stored = new HashSet<>();
    ConfigurationSettings.list(present).forEach(setting -> stored.add(key(setting)));
    List<InputProblem> problems =
        ConfigurationSettings.list(configuration).stream()
            .filter(setting -> !stored.contains(key(setting)))
            .flatMap(setting ->
                findProblem(file + ": " + setting.owner().name(), setting.name(), setting.value())
                    .stream())
            .limit(MAX_PROBLEMS)
            .toList();
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(new InputException(problems).getMessage());
    }
  }

  /**
   * Checks a value that a command sets.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  public static void check(String owner, String name, @Nullable String value) {
    if (value == null) {
      return;
    }
    Optional<InputProblem> problem = findProblem(owner.isEmpty() ? "options" : owner, name, value);
    if (problem.isPresent()) {
      throw new IllegalArgumentException(problem.get().toString());
    }
  }

  private static List<String> key(Setting setting) {
    return List.of(setting.owner().name(), setting.name(), setting.value());
  }

  private static Optional<InputProblem> findProblem(String place, String name, String value) {
    if (Secrets.isMasked(name, value)) {
      String found = "the mask `%s` in `%s`".formatted(Secrets.MASK, name);
      String expected =
          "the real value, which `drover config show` prints for the role `administer`";
      return Optional.of(new InputProblem(place, 0, 0, found, expected, null));
    }
    return OptionMistake.ofInstanceCount(name, value)
        .map(mistake -> new InputProblem(place, 0, 0, mistake.found(), mistake.expected(), null));
  }
}
