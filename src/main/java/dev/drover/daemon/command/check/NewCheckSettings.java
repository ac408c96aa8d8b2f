package dev.drover.daemon.command.check;

import dev.drover.change.ConfigurationTextReader;
import dev.drover.format.InputException;
import dev.drover.format.configuration.CheckEndpoint;
import dev.drover.format.configuration.CheckMistake;
import dev.drover.format.yaml.CheckSections;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.Secrets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the settings of health checks that release 0.4.0 cannot read or run. */
final class NewCheckSettings {
  private static final Set<String> KEYS =
      Set.of("user", "password", "status", "ca-file", "server-name", "passes");

  private NewCheckSettings() {}

  /** Describes the first such setting in a configuration. */
  static Optional<String> findIn(Configuration configuration) {
    return CheckConfig.in(configuration)
        .filter(check -> CheckMistake.findAll(check).isEmpty())
        .flatMap(
            check ->
                findIn(check)
                    .map(found -> "%s in the check `%s`".formatted(found, check.name()))
                    .stream())
        .findFirst();
  }

  private static Optional<String> findIn(CheckConfig check) {
    Map<String, String> settings = check.settings();
    if (!check.headers().isEmpty()) {
      return Optional.of("`headers`");
    } else if (settings.getOrDefault("token", "").startsWith(Secrets.FILE_PREFIX)) {
      return Optional.of("`secret-file:`");
    } else if (!settings.containsKey("command") && CheckEndpoint.of(check).host().contains("_")) {
      return Optional.of("a host name with an underscore");
    }
    return settings.keySet().stream()
        .filter(KEYS::contains)
        .map(key -> "`" + key + "`")
        .findFirst();
  }

  /** Whether a cluster file has a check whose {@code post} is a map or a list. */
  static boolean hasStructuredBody(String name, String text) {
    try {
      return !ConfigurationTextReader.isCibName(name)
          && text.contains("post")
          && CheckSections.hasStructuredBody(
              YamlTreeReader.parse(text, ProblemCollector.forStoredText(name)));
    } catch (InputException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  /** Returns the first new key of a check in a cluster file, even if it has no effect. */
  static Optional<String> findKeyIn(String name, String text) {
    if (ConfigurationTextReader.isCibName(name) || !text.contains("checks")) {
      return Optional.empty();
    }
    try {
      return CheckSections.findKeys(
              YamlTreeReader.parse(text, ProblemCollector.forStoredText(name)))
          .filter(key -> KEYS.contains(key) || key.equals(CheckConfig.HEADERS))
          .findFirst();
    } catch (InputException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }
}
