package dev.drover.transport;

import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/** Formats socket addresses for messages. */
public final class SocketAddresses {
  private SocketAddresses() {}

  /** Returns {@code HOST:PORT}, with an IPv6 address in brackets. Looks up no name. */
  public static String format(@Nullable SocketAddress address) {
    if (!(address instanceof InetSocketAddress internet)) {
      return "an unknown address";
    }
    return NetUtil.toSocketAddressString(internet.getHostString(), internet.getPort());
  }

  /**
   * Replaces Java's notation {@code NAME/IP:PORT} of an address in a message by {@code IP:PORT}.
   */
  public static String reformatIn(String message, InetSocketAddress address) {
    String notation = address.toString();
    return message.replace(notation, notation.substring(notation.indexOf('/') + 1));
  }
}
