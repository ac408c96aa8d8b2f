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
import dev.drover.protocol.Capability;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the settings of health checks that an earlier release cannot read or run. */
enum NewCheckSettings {
  /** The settings that release 0.4.0 lacks. */
  DETAILS(Capability.CHECK_DETAILS),

  /** The settings that release 0.5.0 lacks. */
  BLOCK_TIMES(Capability.BLOCK_TIME);

  private static final Set<String> DETAIL_KEYS =
      Set.of(CheckConfig.HEADERS, "user", "password", "status", "ca-file", "server-name", "passes");

  private final Capability capability;

  NewCheckSettings(Capability capability) {
    this.capability = capability;
  }

  /** Returns what nodes need to know these settings. */
  Capability capability() {
    return capability;
  }

  private boolean hasKey(String key) {
    return switch (this) {
      case DETAILS -> DETAIL_KEYS.contains(key);
      case BLOCK_TIMES ->
          CheckConfig.BLOCK_TIME_KEYS.contains(key)
              || key.equals(CheckConfig.MAX_BEHIND)
              || key.equals(CheckConfig.AFFECTS);
    };
  }

  /** Describes the first such setting in a configuration. */
  Optional<String> findIn(Configuration configuration) {
    return CheckConfig.allIn(configuration)
        .filter(check -> CheckMistake.findAll(check).isEmpty())
        .flatMap(
            check ->
                findIn(check)
                    .map(found -> "%s in the check `%s`".formatted(found, check.name()))
                    .stream())
        .findFirst();
  }

  private Optional<String> findIn(CheckConfig check) {
    Optional<String> key =
        check.settings().keySet().stream().filter(this::hasKey).map("`%s`"::formatted).findFirst();
    if (this == DETAILS) {
      return findDetailInValues(check).or(() -> key);
    }
    return key.isEmpty() && check.isExamination() ? Optional.of("`role: Stopped`") : key;
  }

  private static Optional<String> findDetailInValues(CheckConfig check) {
    Map<String, String> settings = check.settings();
    if (!check.headers().isEmpty()) {
      return Optional.of("`headers`");
    } else if (settings.getOrDefault("token", "").startsWith(Secrets.FILE_PREFIX)) {
      return Optional.of("`secret-file:`");
    } else if (!settings.containsKey("command") && CheckEndpoint.of(check).host().contains("_")) {
      return Optional.of("a host name with an underscore");
    }
    return Optional.empty();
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
  Optional<String> findKeyIn(String name, String text) {
    if (ConfigurationTextReader.isCibName(name) || !text.contains("checks")) {
      return Optional.empty();
    }
    try {
      return CheckSections.findKeys(
              YamlTreeReader.parse(text, ProblemCollector.forStoredText(name)))
          .filter(this::hasKey)
          .findFirst();
    } catch (InputException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }
}
