package dev.drover.cli.starter;

import dev.drover.model.config.ClientEndpoint;
import dev.drover.transport.peer.Address;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An IP address that moves with a service. */
record FloatingAddress(String ip, int prefixLength) {
  static final String OPTION = "--address";
  static final String LABEL = "IP/LENGTH";

  private static final Pattern FORM = Pattern.compile("([^/]+)/([1-9]\\d{0,2})");

  static FloatingAddress parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()
        || !Address.isIp(parts.group(1))
        || Integer.parseInt(parts.group(2)) > maxLength(text)) {
      throw OptionValues.invalid(
          OPTION,
          text,
          "an IP address with the prefix length of its network, such as 192.0.2.10/24");
    }
    return new FloatingAddress(parts.group(1), Integer.parseInt(parts.group(2)));
  }

  /** Whether the prefix contains no other address, as that of a routed address. */
  boolean isSingleHost() {
    return prefixLength == maxLength(ip);
  }

  private static int maxLength(String address) {
    return address.contains(":") ? 128 : 32;
  }

  /** Returns the address and a port, as a check names them. */
  String withPort(int port) {
    return ClientEndpoint.hostAndPort(ip, port);
  }

  /** Returns the URL of a page at this address. */
  String withPage(int port, String path) {
    return "http://" + withPort(port) + path;
  }

  void addTo(TemplateValues values) {
    values.put("ip", ip).put("prefix-length", String.valueOf(prefixLength));
  }
}
