package dev.drover.format.configuration;

import dev.drover.model.DurationParser;
import dev.drover.model.config.BlockTimeFormat;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An invalid setting of a health check. The key is empty if the whole check is concerned. */
public record CheckMistake(String key, String found, String expected) {
  /** Excludes the attributes by which a response could fence or empty a node. */
  private static final String ATTRIBUTE =
      "(?!(standby|maintenance|shutdown|terminate)$|fail-count-|last-failure-)\\w[\\w.-]{0,99}";

  private static final String SERVER_NAME = "[A-Za-z0-9][A-Za-z0-9.-]{0,252}";
  private static final List<String> TLS_KEYS = List.of("ca-file", "server-name");
  private static final List<String> LOGIN_KEYS = List.of("token", "user");
  private static final List<String> SLOT_KEYS = List.of("genesis-time", "slot-length");
  private static final List<String> MONITOR_KEYS =
      List.of(
          "startup",
          "attribute",
          "advances-within",
          "publish-interval",
          CheckConfig.BLOCK_TIME,
          CheckConfig.ON_FAIL);

  /** Handovers and the protections of signers rely on checks with these keys to fail. */
  private static final List<String> PROGRESS_KEYS =
      List.of("advances-within", CheckConfig.BLOCK_TIME);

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
    settings.forEach((key, value) -> {
      String expected = findUnmetExpectation(check, key, value);
      if (expected != null) {
        String found = key + ": " + Secrets.maskValue(check.option(key), value);
        mistakes.add(new CheckMistake(key, found, expected));
      }
    });
    return mistakes;
  }

  private static @Nullable String findUnmetExpectation(
      CheckConfig check, String key, String value) {
    if (value.startsWith(Secrets.FILE_PREFIX)
        && !Secrets.isFileReference(check.option(key), value)) {
      return "`secret-file:` before an absolute path, in `password`, `token` or a secret header";
    } else if (CheckConfig.HTTP_KEYS.contains(key) || key.startsWith(CheckConfig.HEADER_PREFIX)) {
      return findUnmetExpectationOfRequest(check, key, value);
    } else if (SLOT_KEYS.contains(key) && !readsSlot(check)) {
      return "that key only with `block-time: ethereum`";
    } else if (MONITOR_KEYS.contains(key) && check.isExamination()) {
      return "that key only without `affects` and `role: Stopped`";
    } else if (PROGRESS_KEYS.contains(key) && check.onlyReports()) {
      return "that key only without `on-fail`";
    }
    boolean isDuration = value.matches("\\d{1,6}(ms|s|sec|m|min|h|hr)?");
    return switch (key) {
      case "http" -> findUnmetExpectationOfUrl(value);
      case "tcp" -> CheckEndpoint.parseAddress(value).isPresent() ? null : "HOST:PORT";
      case "startup" -> isDuration ? null : DurationLimit.addTo("a duration such as 2min", value);
      case "interval", "timeout", "advances-within", "publish-interval", "slot-length" ->
          isDuration && DurationParser.parseMillisOrZero(value) >= 100
              ? null
              : DurationLimit.addTo("a duration of at least 100ms, such as 500ms or 2s", value);
      case "failures", "passes" ->
          value.matches("[1-9]\\d{0,3}") ? null : "an integer from 1 to 9999";
      case CheckConfig.MAX_BEHIND -> findUnmetExpectationOfLag(check, value);
      case "role" ->
          value.matches("Promoted|Unpromoted|Stopped") ? null : "Promoted, Unpromoted or Stopped";
      case CheckConfig.AFFECTS -> value.matches("readiness|status") ? null : "readiness or status";
      case CheckConfig.ON_FAIL ->
          check.onlyReports() ? null : "report; without this key, the monitor's `on-fail` applies";
      case "value" -> value.startsWith("/") ? null : "a JSON pointer such as /result/height";
      case "attribute" -> value.matches(ATTRIBUTE) ? null : "a name of your own, such as height";
      case "expect" -> check.readsBlockTime() ? "that key only without `block-time`" : null;
      case CheckConfig.BLOCK_TIME -> findUnmetExpectationOfBlockTime(check);
      case "genesis-time" ->
          value.matches("\\d{1,10}") ? null : "seconds since 1970, such as 1606824023";
      default -> CheckConfig.KEYS.contains(key) ? null : "a setting of a check";
    };
  }

  private static @Nullable String findUnmetExpectationOfBlockTime(CheckConfig check) {
    if (check.blockTimeFormat().isEmpty()) {
      return "icon, cometbft or ethereum";
    }
    return readsSlot(check) && !check.settings().containsKey("genesis-time")
        ? "also `genesis-time`, which a beacon node reports at /eth/v1/beacon/genesis"
        : null;
  }

  private static @Nullable String findUnmetExpectationOfLag(CheckConfig check, String value) {
    if (check.attribute() == null || check.advancesWithin().isZero()) {
      return "that key only with `attribute` and `advances-within`";
    } else if (check.readsBlockTime()) {
      return value.matches("[1-9]\\d{0,5}(s|min|h)")
          ? null
          : "a duration in s, min or h, such as 2min";
    }
    return value.matches("[1-9]\\d{0,14}") ? null : "a positive integer, such as 100";
  }

  private static boolean readsSlot(CheckConfig check) {
    return check.blockTimeFormat().orElse(null) == BlockTimeFormat.ETHEREUM;
  }

  private static @Nullable String findUnmetExpectationOfRequest(
      CheckConfig check, String key, String value) {
    Map<String, String> settings = check.settings();
    String url = settings.get("http");
    if (url == null) {
      return "that key only with `http`";
    } else if (key.startsWith(CheckConfig.HEADER_PREFIX)) {
      return findUnmetExpectationOfHeader(key.substring(CheckConfig.HEADER_PREFIX.length()), value);
    } else if (TLS_KEYS.contains(key) && !url.startsWith("https:")) {
      return "that key only with a URL that begins with https://";
    } else if (LOGIN_KEYS.contains(key) && hasSeveralLogins(check)) {
      return "only one of `token`, `user` and the header `Authorization`";
    }
    return switch (key) {
      case "post" -> null;
      case "token" -> value.matches("[!-~]+") ? null : "one word";
      case "user" -> value.matches("[^:\\p{Cntrl}]+") ? null : "a name without a colon";
      case "password" -> settings.containsKey("user") ? null : "that key only with `user`";
      case "status" ->
          isStatusList(value) ? null : "statuses from 200 to 599, such as [200-299, 401]";
      case "ca-file" -> value.matches("/[^\\x00]+") ? null : "the absolute path of a PEM file";
      case "server-name" ->
          value.matches(SERVER_NAME) ? null : "a name in the certificate, such as www.example.com";
      default -> "a map of headers, such as {Accept: text/plain}";
    };
  }

  private static boolean hasSeveralLogins(CheckConfig check) {
    long keys = LOGIN_KEYS.stream().filter(check.settings()::containsKey).count();
    return keys > 1 || check.headers().containsKey("Authorization");
  }

  private static @Nullable String findUnmetExpectationOfHeader(String name, String value) {
    if (!name.matches("[\\w-]{1,100}")) {
      return "a header whose name has only letters, digits, `-` and `_`";
    } else if (name.matches("(?i)connection|content-length|transfer-encoding")) {
      return "another header, because Drover sets this one";
    }
    return value.matches("[!-~]([ -~]*[!-~])?") ? null : "one line of ASCII";
  }

  private static boolean isStatusList(String text) {
    return Stream.of(text.split(",", -1))
        .map(String::strip)
        .allMatch(range ->
            range.matches("[2-5]\\d\\d(-[2-5]\\d\\d)?")
                && range.substring(0, 3).compareTo(range.substring(range.length() - 3)) <= 0);
  }

  private static @Nullable String findUnmetExpectationOfUrl(String text) {
    if (CheckEndpoint.parseUrl(text).isPresent()) {
      return null;
    } else if (!text.matches("(?s)https?://.*")) {
      return "a URL that begins with http:// or https://";
    } else if (text.matches("https?://[^/]*@.*")) {
      return "a URL without a user; set `user` and `password` instead";
    }
    return CheckEndpoint.parseUrl(text.replaceFirst("(?s)(://[^/?#]*).*", "$1")).isEmpty()
        ? "a URL with a valid host, and a port of at most 65535"
        : "a URL in which spaces and other special characters are percent-encoded";
  }
}
