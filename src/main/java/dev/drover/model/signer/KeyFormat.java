package dev.drover.model.signer;

import dev.drover.model.config.BlockTimeFormat;
import dev.drover.model.config.CheckConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The way in which the clients of a blockchain report the key that they have loaded. */
public enum KeyFormat {
  ICON("hx\\p{XDigit}{40}", "`hx` and 40 hexadecimal digits", "/setting/address"),
  COMETBFT(
      "\\p{XDigit}{40}",
      "the 40 hexadecimal digits of `address` in priv_validator_key.json",
      "/result/validator_info/address");

  private final String pattern;
  private final String description;
  private final String pointer;

  KeyFormat(String pattern, String description, String pointer) {
    this.pattern = pattern;
    this.description = description;
    this.pointer = pointer;
  }

  /**
   * Returns the format of the client that a check asks; empty if it cannot be asked for its key.
   */
  static Optional<KeyFormat> of(CheckConfig check) {
    return check
        .blockTimeFormat()
        .filter(format -> check.settings().containsKey("http"))
        .flatMap(KeyFormat::of);
  }

  /** Returns the format of a chain; empty if its followers have no key. */
  private static Optional<KeyFormat> of(BlockTimeFormat chain) {
    return switch (chain) {
      case ICON -> Optional.of(ICON);
      case COMETBFT -> Optional.of(COMETBFT);
      case ETHEREUM -> Optional.empty();
    };
  }

  public boolean isAddress(String text) {
    return text.matches(pattern);
  }

  /** Describes the form of an address. */
  public String description() {
    return description;
  }

  /** Returns the request for the key, with the server, login and times of a check of the block. */
  CheckConfig toRequest(CheckConfig blockCheck) {
    Map<String, String> settings = new TreeMap<>(blockCheck.settings());
    settings.keySet().removeIf(key -> !isAboutRequest(key));
    settings.put("value", pointer);
    if (this == ICON) {
      settings.remove("post");
      settings.computeIfPresent(
          "http",
          (key, url) ->
              url.replaceFirst("^(\\w+://[^/?#]+(?:/.*(?=/api/v3))?).*", "$1/admin/system"));
    }
    return new CheckConfig("loaded-key", settings);
  }

  private static boolean isAboutRequest(String key) {
    return List.of("http", "interval", "timeout").contains(key)
        || CheckConfig.HTTP_KEYS.contains(key)
        || key.startsWith(CheckConfig.HEADER_PREFIX);
  }
}
