package dev.drover.daemon.network;

import dev.drover.daemon.network.NetworkInterfaces.Carrier;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Follows the interface that leads to one address. */
final class Route {
  private static final int CHECKS_PER_LOOKUP = 60;

  private final NetworkInterfaces interfaces;
  private final String host;
  private CompletableFuture<Optional<String>> lookup;
  private String interfaceName = "";
  private int checks;

  Route(NetworkInterfaces interfaces, String host) {
    this.interfaces = interfaces;
    this.host = host;
    this.lookup = interfaces.findInterfaceTo(host);
  }

  /** Returns the name of the interface; empty if it is unknown. */
  String interfaceName() {
    return interfaceName;
  }

  /** Returns the state of the interface, and looks for another one now and then. */
  Carrier check() {
    Carrier carrier = readCarrier();
    // Without a carrier the route may be gone, and a lookup would find another network.
    if (carrier == Carrier.MISSING || !lookup.isDone()) {
      return carrier;
    }
    String former = interfaceName;
    interfaceName = lookup.join().orElse("");
    if (++checks % CHECKS_PER_LOOKUP == 0) {
      lookup = interfaces.findInterfaceTo(host);
    }
    return interfaceName.equals(former) ? carrier : readCarrier();
  }

  private Carrier readCarrier() {
    return interfaceName.isEmpty() ? Carrier.UNKNOWN : interfaces.carrierOf(interfaceName);
  }
}
