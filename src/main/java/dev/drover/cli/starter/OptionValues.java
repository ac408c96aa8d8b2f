package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import dev.drover.model.config.Secrets;
import dev.drover.transport.peer.PeerIdentity;
import java.net.URI;
import java.net.URISyntaxException;
import org.jspecify.annotations.Nullable;

/** Checks the values of options that several starters have. */
final class OptionValues {
  private static final int MAX_PORT = 65_535;

  private OptionValues() {}

  static UsageException invalid(String option, String value, String expected) {
    return new UsageException("found `%s %s`, expected %s".formatted(option, value, expected));
  }

  static String name(String option, String text) {
    if (!PeerIdentity.isValidName(text)) {
      throw invalid(option, text, "a name of " + PeerIdentity.NAME_RULE);
    }
    return text;
  }

  static String absolutePath(String option, String text) {
    if (!text.matches("/\\P{Cc}+")) {
      throw invalid(option, text, "an absolute path below `/`");
    }
    return text;
  }

  /** Checks the URL of a health check, if there is one. */
  static @Nullable String url(String option, @Nullable String text) {
    if (text == null) {
      return null;
    }
    if (!Secrets.NONE.maskText(text).equals(text)) {
      throw new UsageException(
          "found a secret in `%s`, expected a URL without one%nhint: afterwards, give the check a `password` or `token` with `secret-file:`"
              .formatted(option));
    }
    if (!isHttpUrl(text)) {
      throw invalid(option, text, "a URL such as http://127.0.0.1:8080/health");
    }
    return text;
  }

  private static boolean isHttpUrl(String text) {
    try {
      URI url = new URI(text);
      return text.matches("https?://.*") && url.getHost() != null && url.getPort() <= MAX_PORT;
    } catch (URISyntaxException malformed) {
      return false;
    }
  }

  /**
   * Returns the URL of a blockchain client. It is always on loopback, because a handover is safe
   * only with the blocks of the signer's own machine.
   */
  static String localUrl(String option, int port, String path) {
    if (port < 1 || port > MAX_PORT) {
      throw invalid(option, String.valueOf(port), "a port from 1 to " + MAX_PORT);
    }
    return "http://127.0.0.1:" + port + path;
  }
}
