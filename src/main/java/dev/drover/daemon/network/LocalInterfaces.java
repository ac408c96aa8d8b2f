package dev.drover.daemon.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Asks the kernel for its routes and interfaces. */
public final class LocalInterfaces implements NetworkInterfaces {
  private static final int ANY_PORT = 9;

  private final Executor lookups;

  /**
   * Java finds only interfaces with an address, and a network manager may remove that together with
   * the carrier. A search also lists all interfaces of the machine.
   */
  private final Map<String, NetworkInterface> known = new HashMap<>();

  /**
   * Creates an instance.
   *
   * @param lookups runs the searches for routes, which may have to resolve a name
   */
  public LocalInterfaces(Executor lookups) {
    this.lookups = lookups;
  }

  @Override
  public CompletableFuture<Optional<Exit>> findInterfaceTo(String host) {
    return CompletableFuture.supplyAsync(() -> findRoute(host), lookups);
  }

  /** Connecting a datagram socket only chooses its source address. No packet is sent. */
  private static Optional<Exit> findRoute(String host) {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(InetAddress.getByName(host), ANY_PORT);
      InetAddress source = socket.getLocalAddress();
      return Optional.ofNullable(NetworkInterface.getByInetAddress(source))
          .map(found -> new Exit(found.getName(), source.getHostAddress()));
    } catch (IOException | UncheckedIOException noRoute) {
      return Optional.empty();
    }
  }

  @Override
  public Carrier carrierOf(String name) {
    try {
      NetworkInterface found = find(name);
      if (found == null) {
        return Carrier.UNKNOWN;
      }
      // This requires IFF_RUNNING, which Linux clears when the carrier is lost.
      return found.isUp() ? Carrier.PRESENT : Carrier.MISSING;
    } catch (SocketException removed) {
      known.remove(name);
      return Carrier.UNKNOWN;
    }
  }

  private @Nullable NetworkInterface find(String name) throws SocketException {
    if (!known.containsKey(name)) {
      NetworkInterface found = NetworkInterface.getByName(name);
      if (found != null && !found.isLoopback()) {
        known.put(name, found);
      }
    }
    return known.get(name);
  }
}
