package dev.drover.daemon.network;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Port: reads the network interfaces of this machine. It sends nothing to any address. */
public interface NetworkInterfaces {
  /** The state of an interface's cable. */
  enum Carrier {
    PRESENT,
    MISSING,
    /** The interface does not exist, or is the loopback. */
    UNKNOWN
  }

  /** The interface by which packets leave, and the address of this machine that they come from. */
  record Exit(String interfaceName, String sourceAddress) {}

  /** Finds the interface that has a host's address, or leads to it. Never fails. */
  CompletableFuture<Optional<Exit>> findInterfaceTo(String host);

  /** Returns the present state of an interface, without blocking. Called on one thread only. */
  Carrier carrierOf(String name);
}
