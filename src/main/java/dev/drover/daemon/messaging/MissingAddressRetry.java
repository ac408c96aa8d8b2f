package dev.drover.daemon.messaging;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.executor.process.TaskTimer;
import dev.drover.transport.SocketAddresses;
import dev.drover.transport.peer.Address;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Tries again to listen at addresses that could not be used when the daemon started, such as that
 * of a network card that was configured later. The pauses between attempts grow.
 */
public final class MissingAddressRetry {
  /** Port: listens at an address. */
  @FunctionalInterface
  public interface Listener {
    /**
     * Listens at an address, and returns where.
     *
     * @throws IOException if the address cannot be used
     */
    InetSocketAddress listen(Address address) throws IOException;
  }

  static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  private final Listener listener;
  private final TaskTimer timer;
  private final Consumer<String> serviceStatus;
  private final DaemonLogger daemonLogger;
  private final Set<Address> missing = new LinkedHashSet<>();

  /**
   * Creates an instance without addresses.
   *
   * @param timer runs the attempts, one after the other
   * @param serviceStatus receives a line for {@code systemctl status} whenever it changes
   */
  public MissingAddressRetry(
      Listener listener,
      TaskTimer timer,
      Consumer<String> serviceStatus,
      DaemonLogger daemonLogger) {
    this.listener = listener;
    this.timer = timer;
    this.serviceStatus = serviceStatus;
    this.daemonLogger = daemonLogger;
  }

  /** Tries these addresses again until each of them can be used. */
  public void start(Set<Address> addresses) {
    missing.addAll(addresses);
    showMissing();
    addresses.forEach(address -> schedule(address, FIRST_PAUSE));
  }

  private void schedule(Address address, Duration pause) {
    timer.schedule(pause, () -> listen(address, pause));
  }

  private void listen(Address address, Duration pause) {
    try {
      daemonLogger.log(
          "listening at %s: this link works from now on"
              .formatted(SocketAddresses.format(listener.listen(address))));
      missing.remove(address);
      showMissing();
    } catch (IOException stillMissing) {
      Duration doubled = pause.multipliedBy(2);
      schedule(address, doubled.compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : doubled);
    }
  }

  private void showMissing() {
    serviceStatus.accept(
        missing.isEmpty()
            ? "All links work."
            : "Cannot listen at %s yet: other nodes use the remaining links."
                .formatted(
                    missing.stream().map(Address::toString).collect(Collectors.joining(", "))));
  }
}
