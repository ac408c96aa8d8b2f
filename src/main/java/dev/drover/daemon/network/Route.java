package dev.drover.daemon.network;

import dev.drover.daemon.network.NetworkInterfaces.Carrier;
import dev.drover.daemon.network.NetworkInterfaces.Exit;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Follows the interface that leads to one address. */
final class Route {
  private static final int CHECKS_PER_LOOKUP = 60;
  private static final int MAX_SOURCES = 8;
  private static final Exit NO_EXIT = new Exit("", "");

  private final NetworkInterfaces interfaces;
  private final String host;

  /** The addresses that the interface has used. An operator may move them to another one. */
  private final Set<String> sourceAddresses = new HashSet<>();

  private CompletableFuture<Optional<Exit>> lookup;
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
    if (!lookup.isDone()) {
      return carrier;
    }
    String former = interfaceName;
    Exit exit = lookup.join().orElse(NO_EXIT);
    // Without a carrier the route may be gone, and a lookup would find another network.
    if (carrier != Carrier.MISSING || sourceAddresses.contains(exit.sourceAddress())) {
      follow(exit);
    }
    if (++checks % CHECKS_PER_LOOKUP == 0) {
      lookup = interfaces.findInterfaceTo(host);
    }
    return interfaceName.equals(former) ? carrier : readCarrier();
  }

  private void follow(Exit exit) {
    if (!exit.interfaceName().equals(interfaceName) || sourceAddresses.size() > MAX_SOURCES) {
      sourceAddresses.clear();
    }
    interfaceName = exit.interfaceName();
    sourceAddresses.add(exit.sourceAddress());
  }

  private Carrier readCarrier() {
    return interfaceName.isEmpty() ? Carrier.UNKNOWN : interfaces.carrierOf(interfaceName);
  }
}
