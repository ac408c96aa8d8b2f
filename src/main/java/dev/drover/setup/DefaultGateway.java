package dev.drover.setup;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;

/** Reads the default gateway from the kernel's table of IPv4 routes. Nothing is sent to it. */
public final class DefaultGateway {
  public static final Path ROUTES = Path.of("/proc/net/route");

  private static final String ANY = "00000000";
  private static final int GATEWAY = 2;
  private static final int METRIC = 6;
  private static final int MASK = 7;

  private DefaultGateway() {}

  /** Returns the gateway that the kernel prefers; empty if there is none, or no such table. */
  public static Optional<String> find(Path routes) throws IOException {
    if (!Files.isReadable(routes)) {
      return Optional.empty();
    }
    Optional<String[]> preferred =
        Files.readAllLines(routes).stream()
            .map(line -> line.split("\\s+", -1))
            .filter(route -> route.length > MASK && route[MASK].equals(ANY))
            .filter(route -> !route[GATEWAY].equals(ANY))
            .min(Comparator.comparingLong(route -> Long.parseLong(route[METRIC])));
    return preferred.isEmpty()
        ? Optional.empty()
        : Optional.of(toAddress(preferred.get()[GATEWAY]));
  }

  /** The kernel prints the four bytes as one number of this machine. */
  private static String toAddress(String hexadecimal) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.nativeOrder());
    bytes.putInt(Integer.parseUnsignedInt(hexadecimal, 16));
    return InetAddress.getByAddress(bytes.array()).getHostAddress();
  }
}
