package dev.drover.format.configuration;

import dev.drover.model.config.CheckConfig;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The server that an HTTP or TCP check connects to.
 *
 * @param host a name, or an IP address without brackets
 * @param authority the host and port as they are written
 * @param target the path and query of an HTTP request
 */
public record CheckEndpoint(
    Protocol protocol, String host, int port, String authority, String target) {
  /** What a check speaks. */
  public enum Protocol {
    TCP,
    HTTP,
    HTTPS
  }

  private static final int MAX_PORT = 65_535;

  /** {@link URI} finds no host in a name with an underscore. */
  private static final Pattern AUTHORITY =
      Pattern.compile("(?:\\[([^\\]]+)\\]|(\\w[\\w.-]*))(?::(\\d{1,9})?)?");

  /** Returns the endpoint of a valid HTTP or TCP check. */
  public static CheckEndpoint of(CheckConfig check) {
    String url = check.settings().get("http");
    return (url != null ? parseUrl(url) : parseAddress(check.settings().getOrDefault("tcp", "")))
        .orElseThrow();
  }

  /** Reads {@code HOST:PORT}; empty if the text is something else. */
  static Optional<CheckEndpoint> parseAddress(String text) {
    return parseUrl("http://" + text)
        .filter(url -> text.matches("[^/?#]+:\\d+"))
        .map(url -> new CheckEndpoint(Protocol.TCP, url.host, url.port, text, ""));
  }

  /** Reads an HTTP or HTTPS URL without a user; empty if the text is something else. */
  public static Optional<CheckEndpoint> parseUrl(String text) {
    return parseUri(text).filter(url -> text.matches("https?://.*")).flatMap(CheckEndpoint::ofUri);
  }

  private static Optional<CheckEndpoint> ofUri(URI url) {
    String authority = Objects.requireNonNullElse(url.getRawAuthority(), "");
    Matcher parts = AUTHORITY.matcher(authority);
    if (!parts.matches() || (url.getHost() == null && !authority.contains("_"))) {
      return Optional.empty();
    }
    Protocol protocol = url.getScheme().equals("https") ? Protocol.HTTPS : Protocol.HTTP;
    int defaultPort = protocol == Protocol.HTTPS ? 443 : 80;
    int port = parts.group(3) == null ? defaultPort : Integer.parseInt(parts.group(3));
    String host = parts.group(1) == null ? parts.group(2) : parts.group(1);
    String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
    String target = url.getRawQuery() == null ? path : path + "?" + url.getRawQuery();
    return port > MAX_PORT
        ? Optional.empty()
        : Optional.of(new CheckEndpoint(protocol, host, port, authority, target));
  }

  private static Optional<URI> parseUri(String text) {
    try {
      return Optional.of(new URI(text));
    } catch (URISyntaxException invalid) {
      return Optional.empty();
    }
  }
}
