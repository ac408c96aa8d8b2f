package dev.drover.transport;

import dev.drover.format.DaemonThreads;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Follows the address of a host name, and keeps the last one while the name cannot be resolved. */
public final class HostLookup {
  /** Has at most one thread for each instance. */
  private static final Executor THREADS =
      Executors.newCachedThreadPool(DaemonThreads.named("host-lookup"));

  private final Supplier<InetSocketAddress> resolver;
  private final AtomicBoolean isLookingUp = new AtomicBoolean();
  private volatile InetSocketAddress address;

  /**
   * Creates an instance that begins with a known address.
   *
   * @param resolver returns the present address, which is unresolved if there is none; may block
   */
  public HostLookup(InetSocketAddress known, Supplier<InetSocketAddress> resolver) {
    this.address = known;
    this.resolver = resolver;
  }

  /** Returns the last known address, and looks it up again for the next attempt. Never blocks. */
  public InetSocketAddress getAndRefresh() {
    if (isLookingUp.compareAndSet(false, true)) {
      THREADS.execute(this::lookUp);
    }
    return address;
  }

  private void lookUp() {
    try {
      InetSocketAddress found = resolver.get();
      if (!found.isUnresolved()) {
        address = found;
      }
    } finally {
      isLookingUp.set(false);
    }
  }
}
