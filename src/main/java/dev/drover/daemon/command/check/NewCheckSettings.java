package dev.drover.daemon.command.check;

import dev.drover.change.ConfigurationTextReader;
import dev.drover.format.InputException;
import dev.drover.format.configuration.CheckMistake;
import dev.drover.format.yaml.CheckSections;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import java.util.Optional;

/** Finds the settings of health checks that release 0.5.0 cannot read or run. */
final class NewCheckSettings {
  private NewCheckSettings() {}

  private static boolean isNew(String key) {
    return CheckConfig.BLOCK_TIME_KEYS.contains(key)
        || key.equals(CheckConfig.MAX_BEHIND)
        || key.equals(CheckConfig.AFFECTS);
  }

  /** Describes the first such setting in a configuration. */
  static Optional<String> findIn(Configuration configuration) {
    return CheckConfig.allIn(configuration)
        .filter(check -> CheckMistake.findAll(check).isEmpty())
        .flatMap(
            check ->
                findIn(check)
                    .map(found -> "%s in the check `%s`".formatted(found, check.name()))
                    .stream())
        .findFirst();
  }

  private static Optional<String> findIn(CheckConfig check) {
    Optional<String> key =
        check.settings().keySet().stream()
            .filter(NewCheckSettings::isNew)
            .map("`%s`"::formatted)
            .findFirst();
    return key.isEmpty() && check.isExamination() ? Optional.of("`role: Stopped`") : key;
  }

  /** Returns the first new key of a check in a cluster file, even if it has no effect. */
  static Optional<String> findKeyIn(String name, String text) {
    if (ConfigurationTextReader.isCibName(name) || !text.contains("checks")) {
      return Optional.empty();
    }
    try {
      return CheckSections.findKeys(
              YamlTreeReader.parse(text, ProblemCollector.forStoredText(name)))
          .filter(NewCheckSettings::isNew)
          .findFirst();
    } catch (InputException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }
}
