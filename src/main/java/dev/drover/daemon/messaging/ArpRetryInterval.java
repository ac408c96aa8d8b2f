package dev.drover.daemon.messaging;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.transport.peer.Address;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Shortens Linux's ARP and neighbour discovery retry interval to the heartbeat interval.
 *
 * <p>Linux forgets the hardware addresses of its neighbours when a link loses its carrier, and then
 * asks for them once a second (RFC 826, RFC 4861). A short loss of the link would thus last a
 * second, which is the whole heartbeat timeout.
 */
public final class ArpRetryInterval {
  /**
   * Linux rounds the setting to ticks, so its value may be a little higher than what was written.
   */
  private static final long TICK_MILLIS = 10;

  private static final String RETRY_SETTING = "retrans_time_ms";

  private final Path settings;
  private final DaemonLogger daemonLogger;

  /**
   * Creates an instance that has changed nothing yet.
   *
   * @param settings the directory of the network settings: {@code /proc/sys/net}
   */
  public ArpRetryInterval(Path settings, DaemonLogger daemonLogger) {
    this.settings = settings;
    this.daemonLogger = daemonLogger;
  }

  /** Limits the retry interval of the network interface that has the given address. */
  public void limitTo(Duration interval, Address address) {
    if (!Files.isDirectory(settings)) {
      return;
    }
    try {
      InetAddress own = InetAddress.getByName(address.host());
      NetworkInterface device = NetworkInterface.getByInetAddress(own);
      if (device != null && !device.isLoopback()) {
        String family = own.getAddress().length == 4 ? "ipv4" : "ipv6";
        limitTo(interval, family, device.getName());
      }
    } catch (IOException e) {
      daemonLogger.warn(
          "the network interface of `%s` is unknown: %s".formatted(address, e.getMessage()));
    }
  }

  /**
   * Limits the retry interval of a network interface.
   *
   * @param family {@code ipv4} or {@code ipv6}
   */
  public void limitTo(Duration interval, String family, String device) {
    Path setting = settings.resolve(Path.of(family, "neigh", device, RETRY_SETTING));
    if (!Files.exists(setting)) {
      return;
    }
    String name = "net.%s.neigh.%s.%s".formatted(family, device, RETRY_SETTING);
    long maxMillis = interval.toMillis();
    try {
      String before = read(setting);
      if (Long.parseLong(before) > maxMillis + TICK_MILLIS) {
        Files.writeString(setting, Long.toString(maxMillis));
        daemonLogger.log(
            "`%s` was %s and is %d now, like the heartbeat interval"
                .formatted(name, before, maxMillis));
      }
    } catch (IOException | NumberFormatException e) {
      daemonLogger.warn(
          ("`%s` cannot be set to %d: %s. A short loss of the link may look like a machine that is"
                  + " down; hint: set it with `sysctl`")
              .formatted(name, maxMillis, e.getMessage()));
    }
  }

  /**
   * Reads a setting with a single call, because such files return nothing more afterwards: see
   * proc(5).
   */
  static String read(Path setting) throws IOException {
    try (InputStream in = Files.newInputStream(setting)) {
      byte[] buffer = new byte[64];
      int length = in.read(buffer);
      return new String(buffer, 0, Math.max(0, length), StandardCharsets.US_ASCII).strip();
    }
  }
}
