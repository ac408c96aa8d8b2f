package dev.drover.model;

import java.util.Arrays;
import java.util.regex.Pattern;

/** Calculates with IPv4 addresses and netmasks. */
public final class Ipv4Subnet {
  private static final Pattern DOTTED =
      Pattern.compile("((25[0-5]|2[0-4][0-9]|[01]?[0-9]?[0-9])([.](?!$)|$)){4}");
  private static final Pattern PREFIX_LENGTH = Pattern.compile("[0-2]?[0-9]|3[0-2]");
  private static final long ALL_BITS = 0xffffffffL;

  private Ipv4Subnet() {}

  /**
   * Returns whether an address is the network or broadcast address of its subnet. A subnet of one
   * or two addresses has neither.
   *
   * @param netmask a prefix length or dotted mask; the result is false for any other text
   */
  public static boolean isReserved(String address, String netmask) {
    long hostBits = hostBits(netmask);
    if (hostBits <= 1 || !DOTTED.matcher(address).matches()) {
      return false;
    }
    long host = parse(address) & hostBits;
    return host == 0 || host == hostBits;
  }

  private static long hostBits(String netmask) {
    if (PREFIX_LENGTH.matcher(netmask).matches()) {
      return ALL_BITS >> Integer.parseInt(netmask);
    }
    return DOTTED.matcher(netmask).matches() ? ALL_BITS ^ parse(netmask) : 0;
  }

  private static long parse(String dotted) {
    return Arrays.stream(dotted.split("[.]", -1))
        .mapToLong(Long::parseLong)
        .reduce(0, (bits, octet) -> (bits << Byte.SIZE) | octet);
  }
}
