package dev.drover.daemon.network;

import dev.drover.daemon.membership.HostProbe;
import dev.drover.daemon.network.NetworkInterfaces.Carrier;
import dev.drover.transport.peer.Address;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Keeps probing one {@code reach} address. */
final class ReachAddress {
  /** Ends before the next check. */
  private static final Duration TIMEOUT = Duration.ofMillis(400);

  private record Probe(Instant startedAt, CompletableFuture<HostProbe.Result> result) {}

  private final HostProbe hostProbe;
  private final Address address;
  private final Route route;
  private @Nullable Probe probe;

  /** When the last probe that was answered began; null if there was none. */
  private @Nullable Instant answeredAt;

  private boolean isSilent;
  private boolean lacksCarrier;

  ReachAddress(HostProbe hostProbe, NetworkInterfaces interfaces, Address address) {
    this.hostProbe = hostProbe;
    this.address = address;
    this.route = new Route(interfaces, address.host());
  }

  /** Reads the carrier, and the result of the last probe. */
  void check() {
    lacksCarrier = route.check() == Carrier.MISSING;
    if (probe == null) {
      return;
    }
    isSilent = probe.result().getNow(HostProbe.Result.NO_ANSWER) == HostProbe.Result.NO_ANSWER;
    if (!isSilent) {
      answeredAt = probe.startedAt();
    }
    if (probe.result().isDone()) {
      probe = null;
    }
  }

  /** Begins a probe, unless one is running. */
  void probe(Instant now) {
    if (probe == null) {
      probe = new Probe(now, hostProbe.probe(address, TIMEOUT));
    }
  }

  /** An address that has never answered may be wrong, and proves nothing. */
  boolean hasEverAnswered() {
    return answeredAt != null;
  }

  /** Whether a probe that began at a time or later was answered. */
  boolean hasAnsweredSince(Instant time) {
    return answeredAt != null && !answeredAt.isBefore(time);
  }

  boolean fails() {
    return isSilent || lacksCarrier;
  }

  /** Returns the interface that leads to the address if it has no carrier; otherwise empty. */
  String interfaceWithoutCarrier() {
    return lacksCarrier ? route.interfaceName() : "";
  }
}
