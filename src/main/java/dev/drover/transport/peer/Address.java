package dev.drover.transport.peer;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A host and port. Names are not resolved here.
 *
 * @param host a host name, which may contain underscores, or an IP address without brackets
 * @param port 1 to 65535
 */
public record Address(String host, int port) {
  private static final int MAX_PORT = 65_535;
  private static final Pattern BRACKETED = Pattern.compile("\\[([^\\[\\]]+)](?::(\\d{1,5}))?");
  private static final Pattern PLAIN = Pattern.compile("([^\\[\\]:]+)(?::(\\d{1,5}))?");

  private static final String NAME = "[A-Za-z0-9]([A-Za-z0-9._-]{0,252})";
  private static final String BYTE = "(25[0-5]|2[0-4]\\d|1?\\d?\\d)";
  private static final Pattern IPV4 = Pattern.compile(BYTE + "(\\." + BYTE + "){3}");
  private static final Pattern IPV6_CHARACTERS =
      Pattern.compile("[0-9A-Fa-f.]*:[0-9A-Fa-f.:]*:[0-9A-Fa-f.:]*");

  /**
   * Checks both values.
   *
   * @throws IllegalArgumentException if one is invalid
   */
  public Address {
    if (!isHost(host)) {
      throw new IllegalArgumentException("host `" + host + "`: expected a DNS name or IP address");
    }
    if (port < 1 || port > MAX_PORT) {
      throw new IllegalArgumentException("port `" + port + "`: expected 1 to " + MAX_PORT);
    }
  }

  /**
   * Parses {@code HOST} or {@code HOST:PORT}. An IPv6 address with a port must be in brackets.
   *
   * @param defaultPort used if the text has no port
   * @return empty if the text is invalid
   */
  public static Optional<Address> parse(String text, int defaultPort) {
    if (isIpv6(text)) {
      return Optional.of(new Address(text, defaultPort));
    }
    Matcher bracketed = BRACKETED.matcher(text);
    Matcher parts = bracketed.matches() ? bracketed : PLAIN.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String host = parts.group(1);
    int port = parts.group(2) == null ? defaultPort : Integer.parseInt(parts.group(2));
    boolean isValidHost = parts == bracketed ? isIpv6(host) : isHost(host);
    return isValidHost && port >= 1 && port <= MAX_PORT
        ? Optional.of(new Address(host, port))
        : Optional.empty();
  }

  /** Checks for a DNS name, or an IP address without brackets. */
  public static boolean isHost(String host) {
    // a text of only digits and dots is an IPv4 address, perhaps an invalid one
    return isIp(host) || (host.matches(NAME) && !host.matches("[\\d.]+"));
  }

  /**
   * Checks for an IP address without brackets, which {@link InetAddress} does not need to resolve.
   */
  public static boolean isIp(String host) {
    return IPV4.matcher(host).matches() || isIpv6(host);
  }

  private static boolean isIpv6(String host) {
    if (!IPV6_CHARACTERS.matcher(host).matches()) {
      return false;
    }
    try {
      // the brackets prevent name resolution
      InetAddress.getByName("[" + host + "]");
      return true;
    } catch (UnknownHostException malformed) {
      return false;
    }
  }

  /** Whether the host is, without asking a resolver, the machine that uses it. */
  public boolean isLoopback() {
    return host.matches("127\\..*|::1|localhost");
  }

  /** Returns the host as it is written before a port, with an IPv6 address in brackets. */
  public String bracketedHost() {
    return host.contains(":") ? "[" + host + "]" : host;
  }

  /** Returns the text that {@link #parse} reads. */
  @Override
  public String toString() {
    return bracketedHost() + ":" + port;
  }
}
