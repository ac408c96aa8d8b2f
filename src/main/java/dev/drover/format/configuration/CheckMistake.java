package dev.drover.format.configuration;

import dev.drover.model.DurationParser;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Secrets;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An invalid setting of a health check. The key is empty if the whole check is concerned. */
public record CheckMistake(String key, String found, String expected) {
  /** Excludes the attributes by which a response could fence or empty a node. */
  private static final String ATTRIBUTE =
      "(?!(standby|maintenance|shutdown|terminate)$|fail-count-|last-failure-)\\w[\\w.-]{0,99}";

  /** Returns what is invalid. Only a check without mistakes can run. */
  public static List<CheckMistake> findAll(CheckConfig check) {
    Map<String, String> settings = check.settings();
    List<CheckMistake> mistakes = new ArrayList<>();
    if (CheckConfig.KINDS.stream().filter(settings::containsKey).count() != 1) {
      mistakes.add(
          new CheckMistake("", check.name(), "exactly one of `http`, `tcp` and `command`"));
    } else if (settings.containsKey("tcp") && check.readsResponse()) {
      mistakes.add(
          new CheckMistake("tcp", "tcp", "`http` or `command` if the check reads a value"));
    }
    settings.forEach(
        (key, value) -> {
          String expected = findUnmetExpectation(key, value, settings.containsKey("http"));
          if (expected != null) {
            mistakes.add(
                new CheckMistake(key, key + ": " + Secrets.maskValue(key, value), expected));
          }
        });
    return mistakes;
  }

  private static @Nullable String findUnmetExpectation(String key, String value, boolean isHttp) {
    boolean isDuration = value.matches("\\d{1,6}(ms|s|sec|m|min|h|hr)?");
    return switch (key) {
      case "http" ->
          isUrl(value) ? null : "a URL that begins with http:// or https:// and names no user";
      case "tcp" -> value.matches("[^/?#]+:\\d+") && isUrl("http://" + value) ? null : "HOST:PORT";
      case "post" -> isHttp ? null : "that key only with `http`";
      case "token" -> isHttp && value.matches("[!-~]+") ? null : "one word, and only with `http`";
      case "startup" -> isDuration ? null : "a duration such as 2min";
      case "interval", "timeout", "advances-within", "publish-interval" ->
          isDuration && DurationParser.parseMillisOrZero(value) >= 100
              ? null
              : "a duration of at least 100ms, such as 500ms or 2s";
      case "failures" -> value.matches("[1-9]\\d{0,3}") ? null : "an integer from 1 to 9999";
      case "role" -> value.matches("Promoted|Unpromoted") ? null : "Promoted or Unpromoted";
      case "value" -> value.startsWith("/") ? null : "a JSON pointer such as /result/height";
      case "attribute" -> value.matches(ATTRIBUTE) ? null : "a name of your own, such as height";
      default -> CheckConfig.KEYS.contains(key) ? null : "a setting of a check";
    };
  }

  private static boolean isUrl(String text) {
    try {
      URI url = new URI(text);
      return text.matches("https?://[^@/]+(/.*)?")
          && url.getHost() != null
          && url.getPort() <= 65_535;
    } catch (URISyntaxException invalid) {
      return false;
    }
  }
}
